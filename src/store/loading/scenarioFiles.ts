import { MAX_SCENARIO_CHARACTERS } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { loadScenarioDependencies } from '../../loading/loadScenarioDependencies.ts'
import { assertScenarioFitsInBrowser } from '../../loading/pageLimits.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { upgradeExampleCode } from '../../upgrade/upgradeExampleCode.ts'
import { precomputeUserFunctionResults } from '../user-code/precompute.ts'
import { readResponseText } from './readResponseText.ts'

export type ScenarioLoadResult =
  | { readonly ok: true; readonly scenario: Scenario }
  | { readonly ok: false; readonly lines: readonly string[] }

const texts = new Map<string, string>()

/**
 * Loads the files that a scenario refers to, and precomputes the results of its user functions. Every file, link and
 * lecture passes through here before anything is simulated, so this function also applies the page's limits.
 */
export async function prepareScenarioInBrowser(scenario: Scenario): Promise<ScenarioLoadResult> {
  try {
    const prepared = await loadScenarioDependencies(await upgradeExampleCode(scenario), {
      readFile: fetchTextFile,
      now: () => performance.now(),
    })
    assertScenarioFitsInBrowser(getLoadedProtocol(prepared.lab), prepared)
    const controller = new AbortController()
    await precomputeUserFunctionResults(prepared, controller)
    if (controller.signal.aborted) return { ok: false, lines: ['You canceled the run before its code finished.'] }
    return { ok: true, scenario: prepared }
  } catch (error) {
    return { ok: false, lines: [thrownErrorMessage(error)] }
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
  if (text === undefined) throw new Error(`${name} is too large to load.`)
  texts.set(name, text)
  return text
}
