import { Fragment, type ReactElement, type ReactNode } from 'react'
import { createArray } from '../../../engine/text/collections.ts'
import type { ChordExercise } from '../../../problems/chord/chordExercise.ts'
import { chipStyleOfExerciseNode } from '../../../problems/chord/solutionFigure.ts'
import type {
  ChordExerciseSolution,
  ChordLookupAnswer,
  ChordSolutionNodeRow,
  ExerciseFingerTableEntry,
} from '../../../problems/chord/solveExercise.ts'
import { formatEligibleFingerInterval } from '../../../protocols/chord/node/routing.ts'
import { type DhtNotation, formatKeyId, formatNodeId, writeInNotation } from '../../../protocols/dht/notation.ts'
import { ExerciseSection } from '../../../ui/exercise/ExerciseSection.tsx'
import { NodeChip } from '../../../ui/narration/NodeChip.tsx'
import { Table } from '../../../ui/table/Table.tsx'
import type { WorkedTablesProps } from '../../lab.ts'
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
  const numbers = createArray(exercise.bits, (i) => i + exercise.firstFinger)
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
      <Table
        className={styles.tables}
        data-key-object
        head={
          <>
            <tr>
              <th scope="col" rowSpan={2}>
                Node
              </th>
              {numbers.map((number) => (
                <th key={number} scope="colgroup" colSpan={2} className={styles.first}>
                  Finger {number}
                </th>
              ))}
              {/* In an exercise about a failure, nodes also store replicas, but this column lists only owned keys. */}
              <th scope="col" rowSpan={2} className={styles.first} data-detail="column">
                {answer.kind === 'fail' ? 'Keys owned' : 'Keys stored'}
              </th>
            </tr>
            <tr className={styles.subheadings} data-detail="column">
              {numbers.map((number) => (
                <Fragment key={number}>
                  <th scope="col" className={styles.first}>
                    start
                  </th>
                  <th scope="col">node</th>
                </Fragment>
              ))}
            </tr>
          </>
        }
      >
        {rows.map((row) => {
          const tone = chipStyleOfExerciseNode(solution, row.id)
          const followed = hops.find(({ from }) => from === row.id)?.fingerIndex
          const isInvolved =
            tone === 'joining' || followed !== undefined || row.fingers.some(({ old }) => old !== undefined)
          return (
            <tr
              key={row.id}
              className={tone === 'joining' ? styles.joining : undefined}
              data-table-of={row.id}
              data-detail={isInvolved ? undefined : 'row'}
            >
              <th scope="row">
                <NodeChip address={formatNodeId(row.id, notation)} tone={tone} />
              </th>
              {row.fingers.map((finger, i) => (
                <Fragment key={i}>
                  <td className={`${styles.first} ${styles.start}`}>
                    <span data-detail="column">{finger.start}</span>
                  </td>
                  <td className={styles.entry}>
                    <FingerEntry finger={finger} isFollowed={i === followed} notation={notation} />
                  </td>
                </Fragment>
              ))}
              <td className={styles.first} data-detail="column">
                <OwnedKeys row={row} notation={notation} movedKeys={answer.kind === 'lookup' ? [] : answer.movedKeys} />
              </td>
            </tr>
          )
        })}
      </Table>
    </ExerciseSection>
  )
}

interface InNotation {
  readonly notation: DhtNotation | undefined
}

function FingerEntry({
  finger,
  isFollowed,
  notation,
}: InNotation & { finger: ExerciseFingerTableEntry; isFollowed: boolean }) {
  const [node, old] = [finger.node, finger.old].map((id) => (id === undefined ? id : formatNodeId(id, notation)))
  if (isFollowed)
    return (
      <span className={styles.followed}>
        {node}
        <span className="visually-hidden">, followed by the lookup</span>
      </span>
    )
  if (old === undefined) return <>{node}</>
  return (
    <span className={styles.changed} data-changed-finger>
      <s>{old}</s> <span aria-hidden="true">→</span>
      <span className="visually-hidden">changes to</span> <b>{node}</b>
    </span>
  )
}

function OwnedKeys({
  row: { keys },
  movedKeys,
  notation,
}: InNotation & { row: ChordSolutionNodeRow; movedKeys: readonly number[] }) {
  if (keys.length === 0) return <span className={styles.start}>none</span>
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
