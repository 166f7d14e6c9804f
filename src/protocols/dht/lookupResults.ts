import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { DhtId } from './identifiers.ts'
import { sortIdsAscending } from './identifiers.ts'

/** A user's request to a node of a distributed hash table. */
export interface DhtOperation {
  readonly do: 'lookup' | 'get' | 'put'
  readonly key: DhtId
  readonly from: DhtId
}

/** The result of a user's operation. `owner` is null if the lookup failed. */
export interface DhtLookupResult {
  readonly owner: DhtId | null
  readonly path: readonly DhtId[]
  readonly value: string | null
  readonly skipped?: number
  readonly timeouts?: number
  readonly lastTimeouts?: number
}

export const FAILED_DHT_LOOKUP: DhtLookupResult = { owner: null, path: [], value: null }

/** Whether a result was correct, checked against the global state at the moment when it was returned. */
export interface DhtLookupVerdict {
  readonly ok: boolean
}

/** An operation with its result and verdict, as listed in a run's result. */
interface CheckedDhtLookup extends DhtOperation, DhtLookupVerdict, DhtLookupResult {
  readonly hops: number | null
}

export function toCheckedDhtLookup({ description, result, judgement }: UserOperation): CheckedDhtLookup {
  const question = description as DhtOperation
  const answer = result as DhtLookupResult | undefined
  const owner = answer?.owner ?? null
  const isFound = answer !== undefined && owner !== null
  const timeouts = (answer?.timeouts ?? 0) + (answer?.lastTimeouts ?? 0)
  return {
    ...question,
    owner,
    path: isFound ? pathIncludingOwner(owner, answer.path) : [question.from],
    hops: isFound ? countLookupHops(owner, answer) : null,
    // The key stays, so that a check can tell the field from a misspelled name.
    timeouts: timeouts > 0 ? timeouts : undefined,
    value: answer?.value ?? null,
    ok: (judgement as DhtLookupVerdict | undefined)?.ok ?? false,
  }
}

/** Returns the result of a run: all nodes in ascending order, and the users' operations. */
export function buildDhtRunResult<S>(world: World<S>, describeNode: (state: S) => object): Record<string, unknown> {
  const ids = sortIdsAscending(world.addresses as readonly DhtId[])
  return {
    nodes: ids.map((id) => ({ id, alive: isNodeUp(world, id), ...describeNode(world.state(id) as S) })),
    operations: world.operations.map(toCheckedDhtLookup),
  }
}

type LookupPath = Pick<DhtLookupResult, 'path' | 'skipped'>

/** Returns the path from the start node to the owner, including both. */
export function pathIncludingOwner(owner: DhtId, path: readonly DhtId[]): readonly DhtId[] {
  return path[path.length - 1] === owner ? path : [...path, owner]
}

/** Returns the number of hops, including the last hop to the owner. */
export function countLookupHops(owner: DhtId, { path, skipped }: LookupPath): number {
  // A very long path is truncated. `skipped` is then the number of nodes that were cut off, including the owner.
  return skipped === undefined ? pathIncludingOwner(owner, path).length - 1 : path.length - 1 + skipped
}

export function formatHopCount(hops: number): string {
  return formatCount(hops, 'hop')
}
