import { useEffect, useReducer } from 'react'
import type { InterleavingSummary } from '../../../engine/checker/interleavings.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { programSetupOf } from '../../../protocols/threads/code.ts'
import { threadInterleavingsOf } from '../../../protocols/threads/interleavings.ts'

/** With more interleavings than this, they are only counted, and one example of each result is offered. */
const MAX_LISTED = 24
/** This many states take a few seconds. The experiment has a higher limit. */
export const MAX_THREAD_STATES_TO_EXPLORE = 80_000
/** This many states are searched immediately, so that small programs finish before the first render. */
const INITIAL_STATES = 150
const SLICE_ms = 12

/** The finished results, keyed by the program's setup. */
const resultCache = new Map<string, InterleavingSummary>()

/** The stage and the pane on a phone share one search. */
let latest: { readonly key: string; readonly search: ReturnType<typeof threadInterleavingsOf> } | undefined

function searchOf(key: string, scenario: Scenario): ReturnType<typeof threadInterleavingsOf> {
  if (latest?.key === key) return latest.search
  const search = threadInterleavingsOf(scenario)
  latest = { key, search }
  if (search.search(INITIAL_STATES)) resultCache.set(key, search.all(MAX_LISTED))
  return search
}

/**
 * Counts all interleavings of a scenario's program in short time slices, while the component is mounted. Until the
 * result is ready, `states` reports the progress.
 */
export function useInterleavings(scenario: Scenario): {
  readonly all: InterleavingSummary | undefined
  readonly states: number
} {
  const key = JSON.stringify(programSetupOf(scenario))
  const [slice, next] = useReducer((count: number) => count + 1, 0)
  const search = resultCache.has(key) ? undefined : searchOf(key, scenario)
  const all = resultCache.get(key)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each slice asks for the next
  useEffect(() => {
    if (search === undefined || all !== undefined || search.states > MAX_THREAD_STATES_TO_EXPLORE) return
    const timer = setTimeout(() => {
      for (const end = performance.now() + SLICE_ms; performance.now() < end && !resultCache.has(key); )
        if (search.search(10)) resultCache.set(key, search.all(MAX_LISTED))
      next()
    })
    return () => clearTimeout(timer)
  }, [search, key, all, slice])
  return { all, states: search?.states ?? 0 }
}
