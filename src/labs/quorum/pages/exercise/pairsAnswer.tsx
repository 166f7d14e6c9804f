import { sum } from 'd3-array'
import type { CSSProperties } from 'react'
import { formatCount } from '../../../../engine/text/plural.ts'
import {
  findViolatedQuorumCondition,
  listLegalQuorumSizes,
  type RequiredQuorumOverlaps,
} from '../../../../experiments/quorum/voting.ts'
import type { QuorumExerciseSystem } from '../../../../page-models/quorum/exercise/exerciseState.ts'
import { simulateWorstCaseQuorumOverlap } from '../../../../problems/quorum/exerciseRuns.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import { listQuorumSizesNearChosenSize } from '../../actions/scenarioEdits.ts'
import { FRESH_READ_ASSUMPTIONS, MINORITY_WRITE_RISK } from '../../model/stalenessText.ts'
import type { QuorumSizesChangeHandler } from '../../panes/QuorumSizesGrid.tsx'
import { QuorumSizesGrid, type QuorumSizesGridCell } from '../../panes/QuorumSizesGrid.tsx'
import type { QuorumExerciseAnswerProps } from './answer.ts'
import styles from './QuorumExercisePage.module.css'

/** A larger grid shows only this many rows and columns around the selected pair. */
const MAX_GRID_SIZE = 16

/** Shows all legal pairs of R and W as a grid and as a table. */
export function buildAnswerForLegalQuorumSizes(
  system: QuorumExerciseSystem,
  rule: RequiredQuorumOverlaps,
  onChoose: QuorumSizesChangeHandler,
): QuorumExerciseAnswerProps {
  const { totalVotes: total, votes, w, r } = system
  const letter = votes ? 'V' : 'N'
  const rows = listLegalQuorumSizes(total, rule).filter(({ reads }) => reads.length > 0)
  const count = sum(rows, ({ reads }) => reads.length)
  const describePair = (w: number, r: number): string => {
    const violated = findViolatedQuorumCondition(total, w, r, rule)
    if (violated === undefined) return 'legal'
    return `not legal, because ${violated === 'readWrite' ? `R + W ≤ ${letter}` : `W ≤ ${letter}/2`}`
  }
  const cellOf = (w: number, r: number): QuorumSizesGridCell => {
    const label = describePair(w, r)
    const isLegal = label === 'legal'
    return { text: isLegal ? '✓' : '✕', label, risk: isLegal ? 0 : 0.15 }
  }
  const subject = votes ? `a total of V = ${formatCount(total, 'vote')}` : `N = ${formatCount(total, 'replica')}`
  const condition = rule === 'both' ? `both R + W > ${letter} and W > ${letter}/2` : `R + W > ${letter}`
  const risk = r + w > total && 2 * w <= total ? `With such a small W, ${MINORITY_WRITE_RISK}. ` : ''
  return {
    question: 'Legal pairs',
    headline: `With ${subject}, *${formatCount(count, 'pair')}* (R, W) ${count === 1 ? 'satisfies' : 'satisfy'} ${condition}.`,
    note: `The selected pair, R = ${r} and W = ${w}, is ${describePair(w, r)}. ${risk}Select a cell to step through the worst case of another pair.`,
    scenario: () => simulateWorstCaseQuorumOverlap(system, rule).scenario,
    figure: (
      <div className={styles.grid} style={{ '--max-row-height': '40px' } as CSSProperties}>
        <QuorumSizesGrid
          name="Legal pairs"
          sizes={{ n: total, w, r }}
          listSizes={(chosen) => listQuorumSizesNearChosenSize(chosen, total, MAX_GRID_SIZE)}
          cellOf={cellOf}
          onChoose={onChoose}
        />
        {total > MAX_GRID_SIZE && <p>The grid shows only the pairs near the selected pair.</p>}
      </div>
    ),
    children: (
      <ExerciseSection
        title="All legal pairs"
        explanation={
          <>
            <b>R + W &gt; {letter}</b> makes every read quorum overlap every write quorum, so a read finds the latest
            completed write {FRESH_READ_ASSUMPTIONS}.{' '}
            {rule === 'both' ? (
              <>
                <b>W &gt; {letter}/2</b> makes any two write quorums overlap, so two writes cannot succeed on separate
                replicas. The live system requires only the first rule.
              </>
            ) : (
              `With W ≤ ${letter}/2, ${MINORITY_WRITE_RISK}.`
            )}
          </>
        }
      >
        <Table
          titles={['W', 'Legal values of R', 'Pairs']}
          rows={rows.map(({ w, reads }) => [
            w,
            reads.length > 8 ? `${reads[0]} to ${reads.at(-1)}` : reads.join(', '),
            reads.length,
          ])}
        >
          <tr>
            <th scope="row" colSpan={2}>
              Total
            </th>
            <td>
              <b>{count}</b>
            </td>
          </tr>
        </Table>
      </ExerciseSection>
    ),
  }
}
