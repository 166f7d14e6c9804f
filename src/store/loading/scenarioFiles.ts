import { MAX_SCENARIO_CHARACTERS } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { assertScenarioFitsInBrowser } from '../../loading/pageLimits.ts'
import { type PreparedScenario, prepareScenario, type ScenarioEnvironment } from '../../loading/prepareScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { precomputeUserFunctionResults } from '../user-code/precompute.ts'
import { readResponseText } from './readResponseText.ts'

export type ScenarioLoadResult =
  | ({ readonly ok: true } & PreparedScenario)
  | { readonly ok: false; readonly lines: readonly string[]; readonly isCodeError?: boolean }

const texts = new Map<string, string>()

/** Calls `prepareScenario` with the page's files, clock and limits. The user's functions first run in a worker. */
export async function prepareScenarioInBrowser(
  written: Scenario,
  { isBuiltIn, beforeSimulation }: Pick<ScenarioEnvironment, 'isBuiltIn' | 'beforeSimulation'> = {},
): Promise<ScenarioLoadResult> {
  try {
    const prepared = await prepareScenario(written, {
      isBuiltIn,
      readFile: fetchTextFile,
      now: () => performance.now(),
      async beforeSimulation(scenario) {
        assertScenarioFitsInBrowser(getLoadedProtocol(scenario.lab), scenario)
        await beforeSimulation?.(scenario)
        const controller = new AbortController()
        await precomputeUserFunctionResults(scenario, controller)
        if (controller.signal.aborted) throw new Error('You canceled the run before its code finished.')
      },
    })
    return { ok: true, ...prepared }
  } catch (error) {
    return { ok: false, lines: [thrownErrorMessage(error)], isCodeError: error instanceof UserCodeError }
  }
}

/**
 * Fetches and caches a text file, given its path relative to the page. Throws an error with a user-facing message on
 * failure.
 */
export async function fetchTextFile(name: string): Promise<string> {
  const known = texts.get(name)
  if (known !== undefined) return known
  let response: Response
  try {
    response = await fetch(new URL(name, document.baseURI))
  } catch {
    throw new Error(`Could not load ${name}. Check your connection, then try again.`)
  }
  if (import.meta.env.IS_SINGLE_FILE && !response.ok)
    throw new Error(`This HTML file does not include ${name}, and it cannot load other files.`)
  if (!response.ok) throw new Error(`The server returned status ${response.status} for ${name}.`)
  const text = await readResponseText(response, MAX_SCENARIO_CHARACTERS)
  if (typeof text !== 'string') throw new Error(`${name} ${text.reason}.`)
  texts.set(name, text)
  return text
}
