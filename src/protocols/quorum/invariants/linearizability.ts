import { createOperationChangePoller } from '../../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import {
  checkLinearizability,
  type KeyedRegisterOperation,
} from '../../../engine/linearizability/checkLinearizability.ts'
import { IncrementalLinearizabilityChecker } from '../../../engine/linearizability/growingHistory.ts'
import { linearizationPoints } from '../../../engine/linearizability/linearizationPoints.ts'
import { distinctItems, indexItemsBy } from '../../../engine/text/collections.ts'
import { getOrCompute } from '../../collections.ts'
import type { QuorumGetResult, QuorumRequest } from '../messages.ts'
import {
  didOperationSucceed,
  type QuorumOperationVerdict,
  quorumRequestOf,
  registerValueOfGetResult,
} from './checkOperation.ts'

/** The result of the linearizability check for a whole run. Becomes the `linearizable` field of the run's result. */
interface QuorumLinearizabilityVerdict {
  /** Whether the history is linearizable. Null if the search reached its limit on states before it could decide. */
  readonly verdict: boolean | null
  /**
   * For a linearizable history, a valid order of the operations for each key. Otherwise, the smallest set of operations
   * that has no valid order.
   */
  readonly witness: readonly WitnessOperation[]
}

interface WitnessOperation {
  readonly operation: UserOperation
  /** The operation's linearization point, in microseconds. Absent if the history is not linearizable. */
  readonly at_us?: number
}

/**
 * Converts an operation for the linearizability checker. A put that did not succeed gets no return time, because it may
 * still take effect. A get without a result is omitted.
 *
 * Operation ids replace timestamps, which can be equal. Operation 3 is called at time 3, and a return between the calls
 * of operations 5 and 6 has time 5.5.
 */
function toHistoryEntry(
  operation: UserOperation,
  operations: readonly UserOperation[],
): KeyedRegisterOperation | undefined {
  const { id, description, result, judgement } = operation
  const request = description as QuorumRequest
  const isOk = didOperationSucceed(operation)
  const end = isOk ? (judgement as QuorumOperationVerdict).invoked + 0.5 : null
  if (request.do === 'put') return { do: 'put', key: request.key, value: request.value, call: id, return: end }
  if (end === null) return undefined
  const value = registerValueOfGetResult((result as QuorumGetResult).copy, operations)
  return { do: 'get', key: request.key, value, call: id, return: end }
}

/** Checks whether the operations are linearizable, treating each key as a register. */
export function checkQuorumLinearizability(
  operations: readonly UserOperation[],
  bound?: number,
): QuorumLinearizabilityVerdict {
  const entries = operations.flatMap((operation) => toHistoryEntry(operation, operations) ?? [])
  const { verdict, witness } = checkLinearizability(entries, bound)
  const byId = indexItemsBy(operations, (operation) => operation.id)
  const found = witness.map((index) => byId.get(entries[index]?.call as number) as UserOperation)
  if (verdict !== true) return { verdict, witness: found.map((operation) => ({ operation })) }
  const points = new Map<number, number>()
  for (const ofKey of groupByKey(found).values()) {
    const at = linearizationPoints(
      ofKey.map((item) => ({
        call: item.invoked_us,
        return: didOperationSucceed(item) ? (item.returned_us as number) : null,
      })),
    )
    ofKey.forEach(({ id }, i) => {
      // Rounding down cannot move the point before the operation's call, because the call time is a whole number of
      // microseconds.
      points.set(id, Math.floor(at[i] as number))
    })
  }
  return { verdict, witness: found.map((operation) => ({ operation, at_us: points.get(operation.id) })) }
}

const groupByKey = (operations: readonly UserOperation[]) =>
  Map.groupBy(operations, (operation) => quorumRequestOf(operation).key)

const countReturned = (operations: readonly UserOperation[] = []): number =>
  operations.filter((operation) => operation.returned_us !== undefined).length

/** The cached result of the check for one key, with the clients whose operations cannot be linearized. */
interface KeyVerdict {
  /** The number of operations that had returned at the time of the check. */
  readonly returned: number
  readonly violators: readonly string[]
  /** Whether the linearizability search reached its limit on states before it could decide. */
  readonly isUndecided: boolean
}

/** The combined result of the linearizability check for all keys. */
export interface ClientsViolatingLinearizability {
  /** The clients involved in the smallest violation of each key. */
  readonly clients: readonly string[]
  /** Whether there may be more violations, because the search reached its bound for some key. */
  readonly isUndecided: boolean
}

/**
 * Limits the linearizability search that runs each time an operation returns, in search states per key. The check at
 * the end of the run has a higher limit.
 */
export const MAX_LINEARIZABILITY_STATES_PER_KEY = 2_000

const verdicts = new WeakMap<World, Map<string, KeyVerdict>>()

/**
 * Returns the clients involved in a linearizability violation at this point of a run. The verdict for a key is cached
 * until another operation on that key returns. A violation is cached permanently, because later operations cannot undo
 * it.
 */
export function findClientsViolatingLinearizability(world: World): ClientsViolatingLinearizability {
  // The first check of a run uses the higher default limit on states. The reason is that a run without a recording is
  // checked only once, at its end, and that check must agree with the run's final result.
  const bound = verdicts.has(world) ? MAX_LINEARIZABILITY_STATES_PER_KEY : undefined
  const known = getOrCompute(verdicts, world, () => new Map())
  for (const [key, operations] of groupByKey(world.operations)) {
    const returned = countReturned(operations)
    if (needsCheck(known.get(key), returned)) known.set(key, checkKey(operations, returned, bound))
  }
  return combineKeyVerdicts(known)
}

/**
 * Returns a faster version of `findClientsViolatingLinearizability`, to call after each step of a run. It reads only
 * the recent operations of the keys on which an operation has returned.
 */
export function trackQuorumLinearizability(world: World): () => ClientsViolatingLinearizability {
  let found = findClientsViolatingLinearizability(world)
  const known = verdicts.get(world) as Map<string, KeyVerdict>
  const changes = createOperationChangePoller(world)
  const histories = new Map<string, IncrementalLinearizabilityChecker>()
  return () => {
    const changedKeys = new Set<string>()
    for (const operation of changes()) {
      const { key } = quorumRequestOf(operation)
      const history = getOrCompute(histories, key, () => new IncrementalLinearizabilityChecker(toHistoryEntry))
      history.update(operation)
      changedKeys.add(key)
    }
    for (const key of changedKeys) {
      const history = histories.get(key) as IncrementalLinearizabilityChecker
      const { operations, returned } = history
      const before = known.get(key)
      if (!needsCheck(before, returned)) continue
      let checked: KeyVerdict = { returned, violators: [], isUndecided: false }
      history.check(() => {
        checked = checkKey(operations, returned, MAX_LINEARIZABILITY_STATES_PER_KEY)
        return checked.isUndecided ? null : checked.violators.length === 0
      }, MAX_LINEARIZABILITY_STATES_PER_KEY)
      known.set(key, checked)
      if (checked.violators.length > 0 || checked.isUndecided || before?.isUndecided) found = combineKeyVerdicts(known)
    }
    return found
  }
}

/** A key needs a new check only after another operation on it has returned, and only if it has no violation yet. */
function needsCheck(before: KeyVerdict | undefined, returned: number): boolean {
  return before === undefined || (before.violators.length === 0 && before.returned !== returned)
}

function combineKeyVerdicts(byKey: ReadonlyMap<string, KeyVerdict>): ClientsViolatingLinearizability {
  const all = [...byKey.values()]
  return {
    clients: distinctItems(all.flatMap(({ violators }) => violators)),
    isUndecided: all.some(({ isUndecided }) => isUndecided),
  }
}

/** The violations that are no longer new, because a later operation on the same key has returned since. */
const earlierViolations = new WeakSet<KeyVerdict>()

/**
 * Whether the most recent return on a key made its history non-linearizable. Valid only in a run that is checked at
 * every step, after that step's check.
 */
export function didLastResultBreakLinearizability(world: World, key: string): boolean {
  const checked = verdicts.get(world)?.get(key)
  if (checked === undefined || checked.violators.length === 0 || earlierViolations.has(checked)) return false
  if (countReturned(groupByKey(world.operations).get(key)) !== checked.returned) earlierViolations.add(checked)
  return !earlierViolations.has(checked)
}

function checkKey(operations: readonly UserOperation[], returned: number, bound: number | undefined): KeyVerdict {
  const { verdict, witness } = checkQuorumLinearizability(operations, bound)
  const clients = verdict === false ? witness.map(({ operation }) => String(operation.node)) : []
  return { returned, violators: distinctItems(clients), isUndecided: verdict === null }
}
