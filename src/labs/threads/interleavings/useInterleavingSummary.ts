import { useEffect, useReducer } from 'react'
import type { InterleavingSummary } from '../../../engine/checker/interleavings.ts'
import { threadProgramSetupOf } from '../../../protocols/threads/code.ts'
import type { ThreadsScenario } from '../../../protocols/threads/config.ts'
import { threadInterleavingsOf } from '../../../protocols/threads/interleavings.ts'

/**
 * The maximum number of interleavings that are listed one by one. If there are more, the page shows only their number
 * and one example for each result.
 */
const MAX_LISTED = 24
/**
 * The search for interleavings stops after this many program states, which takes a few seconds. The Experiments page
 * has a higher limit.
 */
export const MAX_THREAD_STATES_TO_EXPLORE = 80_000
/** This many states are searched immediately, so that small programs finish before the first render. */
const INITIAL_STATES = 150
const SLICE_ms = 12

/** The finished results, keyed by the program's setup. */
const resultCache = new Map<string, InterleavingSummary>()

/**
 * The most recent search. It is stored outside the components, so that the stage and the sidebar pane do not each run
 * the same search.
 */
let latest: { readonly key: string; readonly search: InterleavingSearch } | undefined

type InterleavingSearch = ReturnType<typeof threadInterleavingsOf>

function searchOf(key: string, scenario: ThreadsScenario): InterleavingSearch {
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
export function useInterleavingSummary(scenario: ThreadsScenario): {
  readonly all: InterleavingSummary | undefined
  readonly states: number
} {
  const key = JSON.stringify(threadProgramSetupOf(scenario))
  const [slice, next] = useReducer((count: number) => count + 1, 0)
  const search = resultCache.has(key) ? undefined : searchOf(key, scenario)
  const all = resultCache.get(key)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each batch of results triggers the next batch
  useEffect(() => {
    if (search === undefined || all !== undefined || search.states > MAX_THREAD_STATES_TO_EXPLORE) return
    const timer = setTimeout(() => {
      for (const end = performance.now() + SLICE_ms; performance.now() < end && !resultCache.has(key);)
        if (search.search(10)) resultCache.set(key, search.all(MAX_LISTED))
      next()
    })
    return () => clearTimeout(timer)
  }, [search, key, all, slice])
  return { all, states: search?.states ?? 0 }
}
