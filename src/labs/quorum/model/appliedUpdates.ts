import type { Frame } from '../../../engine/record/frame.ts'
import { formatReplicaValue, type QuorumNodeName, type QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { haveSameVersions } from '../../../protocols/quorum/versions.ts'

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

function updatesOf(frame: Frame<unknown>): readonly Update[] {
  const { recording, cursor } = frame
  const index: Index = indices.get(recording) ?? { seen: 0, updates: [] }
  indices.set(recording, index)
  while (index.seen < cursor) {
    index.seen++
    const step = recording.step(index.seen)
    const after = step?.after as QuorumReplicaState | undefined
    const before = step?.before as QuorumReplicaState | undefined
    if (after?.role !== 'replica' || after.copies === before?.copies) continue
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
export function appliedValuesByReplica(
  frame: Frame<unknown>,
  key: string | undefined,
): ReadonlyMap<QuorumNodeName, readonly string[]> {
  const applied = new Map<QuorumNodeName, string[]>()
  for (const update of updatesOf(frame)) {
    if (update.step > frame.cursor) break
    if (update.key !== key) continue
    applied.set(update.node, [...(applied.get(update.node) ?? []), update.value])
  }
  return applied
}

/**
 * Returns the replicas that applied updates in a different order from most other replicas. Returns all of them if there
 * is no majority.
 */
export function replicasWithOtherUpdateOrder(
  applied: ReadonlyMap<QuorumNodeName, readonly string[]>,
): ReadonlySet<QuorumNodeName> {
  const all = [...applied]
  const conflicts = new Map(
    all.map(([name, mine]) => [name, all.filter(([, other]) => hasOppositeOrder(mine, other)).length]),
  )
  const maxConflicts = Math.max(0, ...conflicts.values())
  return new Set(
    maxConflicts === 0 ? [] : all.flatMap(([name]) => (conflicts.get(name) === maxConflicts ? [name] : [])),
  )
}

/** Whether two updates appear in both lists in opposite orders. */
function hasOppositeOrder(a: readonly string[], b: readonly string[]): boolean {
  const shared = a.filter((value) => b.includes(value))
  return shared.some((value, i) => i > 0 && b.indexOf(value) < b.indexOf(shared[i - 1] as string))
}
