import { type HistoryEntry, type Linearizability, linearizability } from '../../engine/check/linearizability.ts'
import type { Operation } from '../../engine/kernel/world.ts'
import type { Asked, Outcome } from './state.ts'

/** Most steps leave the history as it is, and each is judged. */
let latest: { readonly text: string; readonly found: Linearizability } | undefined

/**
 * Judges what clients have asked and heard; the witness is of operations. An operation's `judgement` is how many had begun
 * when it returned, so that equal times do not blur what came first.
 */
export function historyOf(operations: readonly Operation[]): {
  readonly verdict: boolean | null
  readonly witness: readonly Operation[]
} {
  const entries = operations.flatMap(({ description, result, judgement }, call): HistoryEntry[] => {
    const asked = description as Asked
    const outcome = result as Outcome | undefined
    const end = outcome?.status === 'ok' ? (judgement as number) - 0.5 : null
    if (asked.do === 'put') return [{ ...asked, call, return: end }]
    return asked.do === 'get' && end !== null ? [{ ...asked, value: outcome?.value ?? null, call, return: end }] : []
  })
  const text = JSON.stringify(entries)
  if (latest?.text !== text) latest = { text, found: linearizability(entries) }
  const { verdict, witness } = latest.found
  return { verdict, witness: witness.map((i) => operations[entries[i]?.call as number] as Operation) }
}
