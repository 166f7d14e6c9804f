import { checkLinearizability, type HistoryEntry } from '../../engine/check/linearizability.ts'
import { linearizationPoints } from '../../engine/check/linearizationPoints.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { type Judgement, registerValue, returnedOk } from './judgement.ts'
import type { Asked, GetResult } from './messages.ts'

/** The result of the linearizability check for a whole run. Becomes the `linearizable` field of the run's result. */
export interface HistoryVerdict {
  /** Null if the search reached its bound without a decision. */
  readonly verdict: boolean | null
  /**
   * For a linearizable history, a valid order of the operations for each key. Otherwise, the smallest set of operations
   * that has no valid order.
   */
  readonly witness: readonly Witness[]
}

export interface Witness {
  readonly operation: UserOperation
  /** The operation's linearization point, in microseconds. Absent if the history is not linearizable. */
  readonly at_us?: number
}

/**
 * Converts an operation for the linearizability checker. A put that did not return ok may still have taken effect, and
 * a get without a result is omitted. Times are positions in the order of all invocations, so that equal timestamps do
 * not hide which event came first.
 */
function historyEntry(operation: UserOperation, operations: readonly UserOperation[]): HistoryEntry | undefined {
  const { id, description, result, judgement } = operation
  const asked = description as Asked
  const isOk = returnedOk(operation)
  const end = isOk ? (judgement as Judgement).invoked + 0.5 : null
  if (asked.do === 'put') return { do: 'put', key: asked.key, value: asked.value, call: id, return: end }
  if (end === null) return undefined
  const value = registerValue((result as GetResult).copy, operations)
  return { do: 'get', key: asked.key, value, call: id, return: end }
}

/** Checks whether the operations are linearizable, treating each key as a register. */
export function historyOf(operations: readonly UserOperation[], bound?: number): HistoryVerdict {
  const judged = operations.flatMap((operation) => {
    const entry = historyEntry(operation, operations)
    return entry === undefined ? [] : [{ operation, entry }]
  })
  const { verdict, witness } = checkLinearizability(
    judged.map(({ entry }) => entry),
    bound,
  )
  const found = witness.map((index) => (judged[index] as (typeof judged)[number]).operation)
  if (verdict !== true) return { verdict, witness: found.map((operation) => ({ operation })) }
  const points = new Map<number, number>()
  for (const ofKey of byKey(found).values()) {
    const at = linearizationPoints(
      ofKey.map((one) => ({
        call: one.invoked_us,
        return: returnedOk(one) ? (one.returned_us as number) : null,
      })),
    )
    ofKey.forEach(({ id }, i) => {
      // Rounding down stays inside the interval, because both of its ends are whole microseconds.
      points.set(id, Math.floor(at[i] as number))
    })
  }
  return { verdict, witness: found.map((operation) => ({ operation, at_us: points.get(operation.id) })) }
}

function byKey(operations: readonly UserOperation[]): Map<string, UserOperation[]> {
  const groups = new Map<string, UserOperation[]>()
  for (const operation of operations) {
    const { key } = operation.description as Asked
    const group = groups.get(key)
    if (group === undefined) groups.set(key, [operation])
    else group.push(operation)
  }
  return groups
}

/** The cached result of the check for one key, with the clients whose operations cannot be linearized. */
interface Judged {
  /** The number of operations that had returned at the time of the check. */
  readonly returned: number
  readonly violators: readonly string[]
  /** Whether the search reached its bound without a decision. */
  readonly isUndecided: boolean
}

/** The combined result of the linearizability check for all keys. */
export interface Violators {
  /** The clients involved in the smallest violation of each key. */
  readonly clients: readonly string[]
  /** Whether there may be more violations, because the search reached its bound for some key. */
  readonly isUndecided: boolean
}

/**
 * The maximum number of search states per key for the check after each return. The check for the final result uses a
 * higher bound.
 */
export const LIVE_BOUND = 2_000

const verdicts = new WeakMap<World<unknown>, Map<string, Judged>>()

/**
 * Returns the clients involved in a linearizability violation at this point of a run. The verdict for a key is cached
 * until another operation on that key returns. A violation is cached permanently, because later operations cannot undo
 * it.
 */
export function violatorsOf(world: World<unknown>): Violators {
  // A run at full speed is checked only once, at its end, so the first check uses the same bound as the final result.
  const bound = verdicts.has(world) ? LIVE_BOUND : undefined
  const known = verdicts.get(world) ?? new Map<string, Judged>()
  verdicts.set(world, known)
  const clients = new Set<string>()
  let isUndecided = false
  for (const [key, operations] of byKey(world.operations)) {
    const returned = operations.filter((one) => one.returned_us !== undefined).length
    const before = known.get(key)
    // A put that has just started cannot explain an earlier read, so only a return can change the verdict.
    const isNews = before === undefined || (before.violators.length === 0 && before.returned !== returned)
    const judged = isNews ? judge(operations, returned, bound) : before
    if (isNews) known.set(key, judged)
    for (const client of judged.violators) clients.add(client)
    isUndecided ||= judged.isUndecided
  }
  return { clients: [...clients], isUndecided }
}

/**
 * Whether the most recent return on a key made its history non-linearizable. Valid only in a run that is checked at
 * every step, after `findLinearizabilityViolators`.
 */
export function breaksOrder(world: World<unknown>, key: string): boolean {
  const judged = verdicts.get(world)?.get(key)
  if (judged === undefined || judged.violators.length === 0) return false
  const returned = byKey(world.operations)
    .get(key)
    ?.filter((one) => one.returned_us !== undefined)
  return returned?.length === judged.returned
}

function judge(operations: readonly UserOperation[], returned: number, bound: number | undefined): Judged {
  const { verdict, witness } = historyOf(operations, bound)
  const clients = verdict === false ? witness.map(({ operation }) => String(operation.node)) : []
  return { returned, violators: [...new Set(clients)], isUndecided: verdict === null }
}
