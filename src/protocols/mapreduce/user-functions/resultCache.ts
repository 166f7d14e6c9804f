// Retries, replays and the narration call a function with the same inputs again. They get the cached outcome.
import type { JobFunctionName } from '../text/failures.ts'
import { catchUserFunctionError, runFunctionInSandbox, UserFunctionError } from './sandbox.ts'

/** Results are kept as JSON, which takes a fraction of their memory and passes quickly between threads. */
type Outcome = { readonly json: string } | Pick<UserFunctionError, 'failure' | 'inputs'>

/** The cached results and failures of the user's functions, keyed by the function's name, source and inputs. */
export type UserFunctionOutcomes = ReadonlyMap<string, Outcome>

const MAX_CHARACTERS = 150_000_000

const outcomes = new Map<string, Outcome>()
/** The jobs whose outcomes are all in the cache. */
const completeJobs = new Set<string>()
let characters = 0

function clearIfFull(): void {
  if (characters <= MAX_CHARACTERS) return
  outcomes.clear()
  completeJobs.clear()
  characters = 0
}

function store(key: string, outcome: Outcome): void {
  if (outcomes.has(key)) return
  outcomes.set(key, outcome)
  characters += key.length + ('json' in outcome ? outcome.json.length : 0)
}

/** `runFunctionInSandbox` with a cache. Throws a `UserFunctionError`. */
export function runFunctionInSandboxCached(
  name: JobFunctionName,
  source: string,
  inputs: readonly unknown[],
): unknown[] {
  const key = `${name}\n${source}\n${JSON.stringify(inputs)}`
  const known = outcomes.get(key)
  if (known !== undefined) {
    if ('failure' in known) throw new UserFunctionError(known.failure, known.inputs)
    return JSON.parse(known.json) as unknown[]
  }
  const results = catchUserFunctionError(() => runFunctionInSandbox(name, source, inputs))
  clearIfFull()
  if (results instanceof UserFunctionError) {
    store(key, { failure: results.failure, inputs: results.inputs })
    throw results
  }
  store(key, { json: JSON.stringify(results) })
  return results
}

export const cachedFunctionOutcomes = (): UserFunctionOutcomes => outcomes

export const areJobFunctionResultsCached = (jobKey: string): boolean => completeJobs.has(jobKey)

/** Records that the cache has all outcomes of a job. `computed` adds the outcomes that a Web Worker has computed. */
export function markJobFunctionResultsCached(jobKey: string, computed: UserFunctionOutcomes = new Map()): void {
  if (computed.size > 0) clearIfFull()
  for (const [key, outcome] of computed) store(key, outcome)
  if (completeJobs.has(jobKey)) return
  completeJobs.add(jobKey)
  characters += jobKey.length
}
