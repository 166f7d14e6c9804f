import type { UserOperation } from '../../engine/kernel/world.ts'
import {
  checkLinearizability,
  type HistoryEntry,
  type LinearizabilityResult,
} from '../../engine/linearizability/checkLinearizability.ts'
import type { RaftClientRequest, RaftRequestOutcome } from './state.ts'

/** Caches the last result, because every step is checked and most steps do not change the history. */
let latest: { readonly text: string; readonly found: LinearizabilityResult } | undefined

/**
 * Checks whether the clients' operations are linearizable. The `witness` lists the operations that are the evidence for
 * the verdict.
 *
 * Timestamps can be equal, so they are not used to order calls and returns. Instead, each operation records how many
 * operations had started when it returned.
 */
export function checkRaftLinearizability(operations: readonly UserOperation[]): {
  readonly verdict: boolean | null
  readonly witness: readonly UserOperation[]
} {
  const entries = operations.flatMap(({ description, result, judgement }, call): HistoryEntry[] => {
    const asked = description as RaftClientRequest
    const outcome = result as RaftRequestOutcome | undefined
    const end = outcome?.status === 'ok' ? (judgement as number) - 0.5 : null
    if (asked.do === 'put') return [{ ...asked, call, return: end }]
    return asked.do === 'get' && end !== null ? [{ ...asked, value: outcome?.value ?? null, call, return: end }] : []
  })
  const text = JSON.stringify(entries)
  if (latest?.text !== text) latest = { text, found: checkLinearizability(entries) }
  const { verdict, witness } = latest.found
  return { verdict, witness: witness.map((i) => operations[entries[i]?.call as number] as UserOperation) }
}
