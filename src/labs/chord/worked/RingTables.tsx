import type { ReactElement, ReactNode } from 'react'
import type { ChordExercise } from '../../../problems/chord/chordExercise.ts'
import { chipStyleOfExerciseNode } from '../../../problems/chord/solutionFigure.ts'
import type {
  ChordExerciseSolution,
  ChordLookupAnswer,
  ChordSolutionNodeRow,
} from '../../../problems/chord/solveExercise.ts'
import { formatEligibleFingerInterval } from '../../../protocols/chord/node/routing.ts'
import { type DhtNotation, formatKeyId, formatNodeId, writeInNotation } from '../../../protocols/dht/notation.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'
import { AllFingerTables } from '../fingers/AllFingerTables.tsx'
import styles from './RingTables.module.css'

export function WorkedRingTables({ tables: solution }: WorkedTablesProps<ChordExerciseSolution>): ReactElement {
  const { answer, exercise } = solution
  return (
    <>
      {answer.kind === 'lookup' && answer.hops.length > 0 && <LookupHopTable answer={answer} exercise={exercise} />}
      {(answer.kind !== 'lookup' || answer.fingerRule !== 'successor') && <ExerciseFingerTables solution={solution} />}
    </>
  )
}

/** The finger tables of all nodes, one node to a row, with the keys that each node owns. */
function ExerciseFingerTables({ solution }: { solution: ChordExerciseSolution }) {
  const { exercise, rows, answer } = solution
  const { notation } = exercise
  const hops = answer.kind === 'lookup' ? answer.hops : []
  return (
    <ExerciseSection
      title="All finger tables"
      subtitle={
        answer.kind === 'lookup'
          ? hops.length > 0 && 'with the entries that the lookup follows'
          : 'after stabilize() and fix_fingers() have run on every node'
      }
      explanation={explainTables(solution)}
    >
      <AllFingerTables
        columns="starts"
        bits={exercise.bits}
        firstFinger={exercise.firstFinger}
        formatNode={(id) => formatNodeId(id, notation)}
        // In an exercise about a failure, nodes also store replicas, but this column lists only owned keys.
        keysTitle={answer.kind === 'fail' ? 'Keys owned' : 'Keys stored'}
        rows={rows.map((row) => ({
          ...row,
          tone: chipStyleOfExerciseNode(solution, row.id),
          followed: hops.find(({ from }) => from === row.id)?.fingerIndex,
          keys: (
            <OwnedKeys row={row} notation={notation} movedKeys={answer.kind === 'lookup' ? [] : answer.movedKeys} />
          ),
        }))}
      />
    </ExerciseSection>
  )
}

interface OwnedKeysProps {
  readonly row: ChordSolutionNodeRow
  readonly movedKeys: readonly number[]
  readonly notation: DhtNotation | undefined
}

function OwnedKeys({ row: { keys }, movedKeys, notation }: OwnedKeysProps) {
  if (keys.length === 0) return <span className={styles.none}>none</span>
  return (
    <span className={styles.keys}>
      {keys.map((key) => (
        <span key={key} className={`${styles.key} ${movedKeys.includes(key) ? styles.moved : ''}`}>
          {formatKeyId(key, notation)}
          <span className="visually-hidden">{movedKeys.includes(key) ? ' (moved), ' : ', '}</span>
        </span>
      ))}
    </span>
  )
}

function explainTables({ exercise: { bits, firstFinger, notation }, answer }: ChordExerciseSolution): ReactNode {
  const formula = (
    <>
      Finger i of node n is the first node at or after its start, (n + 2<sup>{firstFinger === 0 ? 'i' : 'i−1'}</sup>)
      mod {2 ** bits}.
    </>
  )
  if (answer.kind === 'lookup') return formula
  const { kind, node, predecessor, oldOwner, newOwner, movedKeys } = answer
  return (
    <>
      {formula}
      <br />
      <b>
        An entry changes only if its start lies in ({predecessor}, {node}]
      </b>
      {writeInNotation(`, the range that node ${newOwner} takes over from node ${oldOwner}.`, notation)}
      {kind === 'fail' &&
        movedKeys.length > 0 &&
        ` The values on node ${formatNodeId(node, notation)} survive only if they have replicas.`}
    </>
  )
}

/** The hops of a lookup, each with its reason. */
function LookupHopTable({ answer, exercise }: { answer: ChordLookupAnswer; exercise: ChordExercise }) {
  const { firstFinger, notation } = exercise
  const { key, fingerRule, hops } = answer
  return (
    <ExerciseSection title="Lookup path" subtitle="including the last hop, to the key’s owner">
      <Table className={styles.hops} titles={['Hop', 'From', 'To', 'Reason']}>
        {hops.map(({ from, to, fingerIndex, isSuccessorOwner }, i) => (
          <tr key={from} data-hop={`${from} ${to}`}>
            <th scope="row">{i + 1}</th>
            <td>
              <NodeChip address={formatNodeId(from, notation)} />
            </td>
            <td>
              <NodeChip address={formatNodeId(to, notation)} />
            </td>
            <td>
              {writeInNotation(
                isSuccessorOwner
                  ? `Key ${key} lies in (${from}, ${to}], so the successor, node ${to}, owns the key.`
                  : fingerRule === 'successor'
                    ? `Key ${key} does not lie in (${from}, ${to}], so the lookup moves on to the successor.`
                    : `Finger ${fingerIndex + firstFinger} is the last finger of node ${from} that lies in ${formatEligibleFingerInterval(from, key, fingerRule)}.`,
                notation,
              )}
            </td>
          </tr>
        ))}
      </Table>
    </ExerciseSection>
  )
}
