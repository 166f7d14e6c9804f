import { rollup, sum } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { haveSameVersions } from '../../../protocols/quorum/versions.ts'
import { asQuorumReplicaState } from './typedFrame.ts'

/** A change of a replica's value for a key. */
interface Update {
  readonly step: number
  readonly node: QuorumNodeName
  readonly key: string
  readonly value: string
}

/** The updates in the first `seen` steps of a recording. The index is extended as more steps are needed. */
interface Index {
  seen: number
  readonly updates: Update[]
}

const indices = new WeakMap<object, Index>()

function updatesOf({ recording, cursor }: Frame): readonly Update[] {
  const index = getOrCompute(indices, recording, () => ({ seen: 0, updates: [] }))
  while (index.seen < cursor) {
    index.seen++
    const step = recording.step(index.seen)
    const after = asQuorumReplicaState(step?.after)
    const before = asQuorumReplicaState(step?.before)
    if (after === undefined || after.copies === before?.copies) continue
    for (const [key, copy] of Object.entries(after.copies)) {
      if (before?.copies[key] === copy || haveSameVersions(before?.copies[key], copy)) continue
      index.updates.push({ step: index.seen, node: step?.node as QuorumNodeName, key, value: formatReplicaValue(copy) })
    }
  }
  return index.updates
}

/**
 * Returns the values that each replica has stored for a key up to this frame, in the order in which it applied them.
 */
export function getAppliedValuesPerReplica(
  frame: Frame,
  key: string | undefined,
): ReadonlyMap<QuorumNodeName, readonly string[]> {
  const updates = updatesOf(frame).filter((update) => update.step <= frame.cursor && update.key === key)
  return rollup(
    updates,
    (own) => own.map(({ value }) => value),
    ({ node }) => node,
  )
}

/**
 * Returns the replicas that applied updates in a different order from most other replicas. Returns all of them if there
 * is no majority.
 */
export function findReplicasWithDivergentOrder(
  applied: ReadonlyMap<QuorumNodeName, readonly string[]>,
): ReadonlySet<QuorumNodeName> {
  const countConflicts = (mine: readonly string[]) =>
    sum(applied.values(), (other) => Number(hasOppositeOrder(mine, other)))
  const maxConflicts = Math.max(1, ...Array.from(applied.values(), countConflicts))
  return new Set([...applied].flatMap(([name, mine]) => (countConflicts(mine) === maxConflicts ? name : [])))
}

/** Whether two updates appear in both lists in opposite orders. */
function hasOppositeOrder(a: readonly string[], b: readonly string[]): boolean {
  const shared = a.filter((value) => b.includes(value))
  return shared.some((value, i) => i > 0 && b.indexOf(value) < b.indexOf(shared[i - 1] as string))
}
