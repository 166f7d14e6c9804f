import { createOperationChangePoller } from '../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import {
  checkLinearizability,
  type KeyedRegisterOperation,
  type LinearizabilityResult,
} from '../../engine/linearizability/checkLinearizability.ts'
import { IncrementalLinearizabilityChecker } from '../../engine/linearizability/growingHistory.ts'
import { getOrCompute } from '../collections.ts'
import type { RaftClientRequest, RaftRequestOutcome } from './state.ts'

export interface RaftLinearizabilityResult {
  /** Whether the history is linearizable. Null if the search reached its limit on states before it could decide. */
  readonly verdict: boolean | null
  readonly witness: readonly UserOperation[]
}

const LINEARIZABLE: RaftLinearizabilityResult = { verdict: true, witness: [] }

/** Caches the last result, because the model checker checks many states that have the same history. */
let latest: { readonly text: string; readonly found: LinearizabilityResult } | undefined

/** @param call The number of operations that started before this operation. */
function toHistoryEntry(
  { description, result, judgement }: UserOperation,
  call: number,
): KeyedRegisterOperation | undefined {
  const asked = description as RaftClientRequest
  const outcome = result as RaftRequestOutcome | undefined
  const end = outcome?.status === 'ok' ? (judgement as number) - 0.5 : null
  if (asked.do === 'put') return { ...asked, call, return: end }
  return asked.do === 'get' && end !== null ? { ...asked, value: outcome?.value ?? null, call, return: end } : undefined
}

/**
 * Returns a faster version of `checkRaftLinearizability`, to call after each step of a run. It checks only the keys on
 * which an operation has just returned, and gives no witness for a linearizable history.
 */
export function trackRaftLinearizability(world: World): () => RaftLinearizabilityResult {
  const changes = createOperationChangePoller(world)
  const histories = new Map<string, IncrementalLinearizabilityChecker>()
  const doubtfulKeys = new Set<string>()
  const toEntry = (operation: UserOperation) => toHistoryEntry(operation, operation.id - 1)
  let result = LINEARIZABLE
  return () => {
    const changed = changes()
    const changedKeys = new Set<string>()
    for (const operation of changed) {
      const asked = operation.description as RaftClientRequest
      if (asked.do === 'change') continue
      const history = getOrCompute(histories, asked.key, () => new IncrementalLinearizabilityChecker(toEntry))
      history.update(operation)
      if (operation.returned_us !== undefined) changedKeys.add(asked.key)
    }
    for (const key of changedKeys) {
      const history = histories.get(key) as IncrementalLinearizabilityChecker
      const checkAll = () => checkLinearizability(history.operations.flatMap((one) => toEntry(one) ?? [])).verdict
      if (history.check(checkAll)) doubtfulKeys.delete(key)
      else doubtfulKeys.add(key)
    }
    if (changed.length > 0) result = doubtfulKeys.size === 0 ? LINEARIZABLE : checkRaftLinearizability(world.operations)
    return result
  }
}

/**
 * Checks whether the clients' operations are linearizable. The `witness` lists the operations that are the evidence for
 * the verdict.
 *
 * Timestamps can be equal, so they are not used to order calls and returns. Instead, each operation records how many
 * operations had started when it returned.
 */
export function checkRaftLinearizability(operations: readonly UserOperation[]): RaftLinearizabilityResult {
  const entries = operations.flatMap((operation, call) => toHistoryEntry(operation, call) ?? [])
  const text = JSON.stringify(entries)
  if (latest?.text !== text) latest = { text, found: checkLinearizability(entries) }
  const { verdict, witness } = latest.found
  return { verdict, witness: witness.map((i) => operations[entries[i]?.call as number] as UserOperation) }
}
