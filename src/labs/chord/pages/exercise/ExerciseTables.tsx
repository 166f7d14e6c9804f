import { Fragment, type ReactNode } from 'react'
import { createArray } from '../../../../engine/text/collections.ts'
import type {
  ChordExerciseSolution,
  ChordLookupAnswer,
  ChordSolutionNodeRow,
  ExerciseFingerTableEntry,
} from '../../../../page-models/chord/ring-exercise/solveExercise.ts'
import { chipStyleOfExerciseNode } from '../../../../problems/chord/solutionFigure.ts'
import { formatEligibleFingerInterval } from '../../../../protocols/chord/node/routing.ts'
import { ExerciseSection } from '../../../../ui/exercise/ExercisePage.tsx'
import { NodeChip } from '../../../../ui/narration/NodeChip.tsx'
import { Table } from '../../../../ui/table/Table.tsx'
import styles from './ExerciseTables.module.css'

/** The finger tables of all nodes, one node to a row, with the keys that each node owns. */
export function ExerciseFingerTables({ solution }: { solution: ChordExerciseSolution }) {
  const { exercise, rows, answer } = solution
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
                <NodeChip address={row.id} tone={tone} />
              </th>
              {row.fingers.map((finger, i) => (
                <Fragment key={i}>
                  <td className={`${styles.first} ${styles.start}`}>
                    <span data-detail="column">{finger.start}</span>
                  </td>
                  <td className={styles.entry}>
                    <FingerEntry finger={finger} isFollowed={i === followed} />
                  </td>
                </Fragment>
              ))}
              <td className={styles.first} data-detail="column">
                <OwnedKeys row={row} movedKeys={answer.kind === 'lookup' ? [] : answer.movedKeys} />
              </td>
            </tr>
          )
        })}
      </Table>
    </ExerciseSection>
  )
}

function FingerEntry({ finger: { node, old }, isFollowed }: { finger: ExerciseFingerTableEntry; isFollowed: boolean }) {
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

function OwnedKeys({ row: { keys }, movedKeys }: { row: ChordSolutionNodeRow; movedKeys: readonly number[] }) {
  if (keys.length === 0) return <span className={styles.start}>none</span>
  return (
    <span className={styles.keys}>
      {keys.map((key) => (
        <span key={key} className={`${styles.key} ${movedKeys.includes(key) ? styles.moved : ''}`}>
          {key}
          <span className="visually-hidden">{movedKeys.includes(key) ? ' (moved), ' : ', '}</span>
        </span>
      ))}
    </span>
  )
}

function explainTables({ exercise: { bits, firstFinger }, answer }: ChordExerciseSolution): ReactNode {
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
      , the range that node {newOwner} takes over from node {oldOwner}.
      {kind === 'fail' && movedKeys.length > 0 && ` The values on node ${node} survive only if they have replicas.`}
    </>
  )
}

/** The hops of a lookup, each with its reason. */
export function LookupHopTable({ answer, firstFinger }: { answer: ChordLookupAnswer; firstFinger: number }) {
  const { key, fingerRule, hops } = answer
  return (
    <ExerciseSection title="Lookup path" subtitle="including the last hop, to the key’s owner">
      <Table className={styles.hops} titles={['Hop', 'From', 'To', 'Reason']}>
        {hops.map(({ from, to, fingerIndex, isSuccessorOwner }, i) => (
          <tr key={from} data-hop={`${from} ${to}`}>
            <th scope="row">{i + 1}</th>
            <td>
              <NodeChip address={from} />
            </td>
            <td>
              <NodeChip address={to} />
            </td>
            <td>
              {isSuccessorOwner
                ? `Key ${key} lies in (${from}, ${to}], so the successor, node ${to}, owns the key.`
                : `Finger ${fingerIndex + firstFinger} is the last finger of node ${from} that lies in ${formatEligibleFingerInterval(from, key, fingerRule)}.`}
            </td>
          </tr>
        ))}
      </Table>
    </ExerciseSection>
  )
}
