import { sum } from 'd3-array'
import type { CSSProperties, ReactElement } from 'react'
import { listLegalQuorumSizes, type RequiredQuorumOverlaps } from '../../../experiments/quorum/voting.ts'
import { describeQuorumSizesVerdict, nameQuorumTotal } from '../../../problems/quorum/legalPairsProblem.ts'
import type { QuorumSystem } from '../../../problems/quorum/quorumSystem.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import { listQuorumSizesNearChosenSize } from '../actions/scenarioEdits.ts'
import { FRESH_READ_ASSUMPTIONS, MINORITY_WRITE_RISK } from '../model/stalenessText.ts'
import { type QuorumSizesChangeHandler, QuorumSizesGrid, type QuorumSizesGridCell } from '../panes/QuorumSizesGrid.tsx'
import styles from './QuorumTables.module.css'

/** A larger grid shows only this many rows and columns around the selected pair. */
const MAX_GRID_SIZE = 16

interface Props {
  readonly system: QuorumSystem
  readonly rule: RequiredQuorumOverlaps
  readonly onChoose: QuorumSizesChangeHandler
}

/** Shows all legal pairs of R and W as a grid and as a table. */
export function LegalPairsTables({ system, rule, onChoose }: Props): ReactElement {
  const { totalVotes: total, w, r } = system
  const letter = nameQuorumTotal(system)
  const rows = listLegalQuorumSizes(total, rule).filter(({ reads }) => reads.length > 0)
  const count = sum(rows, ({ reads }) => reads.length)
  const cellOf = (w: number, r: number): QuorumSizesGridCell => {
    const label = describeQuorumSizesVerdict({ ...system, w, r }, rule)
    const isLegal = label === 'legal'
    return { text: isLegal ? '✓' : '✕', label, risk: isLegal ? 0 : 0.15 }
  }
  const risk = r + w > total && 2 * w <= total ? `With such a small W, ${MINORITY_WRITE_RISK}. ` : ''
  return (
    <>
      <p className={styles.note}>
        {`The selected pair, R = ${r} and W = ${w}, is ${describeQuorumSizesVerdict(system, rule)}. ${risk}Select a cell to step through the worst case of another pair.`}
      </p>
      <div className={styles.pairs}>
        <div className={styles.grid} style={{ '--max-row-height': '40px' } as CSSProperties} data-detail="figure">
          <QuorumSizesGrid
            name="Legal pairs"
            sizes={{ n: total, w, r }}
            listSizes={(chosen) => listQuorumSizesNearChosenSize(chosen, total, MAX_GRID_SIZE)}
            cellOf={cellOf}
            onChoose={onChoose}
          />
          {total > MAX_GRID_SIZE && <p>The grid shows only the pairs near the selected pair.</p>}
        </div>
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
      </div>
    </>
  )
}
