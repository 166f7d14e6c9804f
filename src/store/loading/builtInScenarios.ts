import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { MAX_SCENARIO_CHARACTERS } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { readScenario } from '../../loading/readScenario.ts'
import { areSameKeySteps } from '../../narration/story/editDescription.ts'
import { readResponseText } from './readResponseText.ts'
import { prepareScenarioInBrowser, type ScenarioLoadResult } from './scenarioFiles.ts'

const loaded = new Map<string, Scenario>()

/** Loads a built-in scenario by name. The URL is relative to the page, so the app can be served from any path. */
export async function loadBuiltInScenario(name: string): Promise<ScenarioLoadResult> {
  const known = loaded.get(name)
  if (known !== undefined) return { ok: true, scenario: known, conversions: [], strays: [] }
  const result = await load(new URL(`scenarios/${encodeURIComponent(name)}.json`, document.baseURI))
  if (result.ok) loaded.set(name, result.scenario)
  return result
}

/** Returns a built-in scenario if it is already loaded. Used to find the original (`basedOn`) of an edited scenario. */
export const getCachedBuiltInScenario = <Config>(name: string | undefined) =>
  name === undefined ? undefined : (loaded.get(name) as Scenario<Config> | undefined)

/** Whether an edited scenario still has the same key steps as the built-in scenario that it is based on. */
export const hasSameKeyStepsAsBuiltIn = ({ beats, basedOn }: Pick<Scenario, 'beats' | 'basedOn'>): boolean =>
  areSameKeySteps(beats, getCachedBuiltInScenario(basedOn)?.beats)

async function load(url: URL): Promise<ScenarioLoadResult> {
  let text: Awaited<ReturnType<typeof readResponseText>>
  try {
    const response = await fetch(url)
    if (!response.ok) {
      if (import.meta.env.IS_SINGLE_FILE) return failure('This HTML file does not include that scenario.')
      return failure(`The server returned status ${response.status} for ${url.pathname}.`, 'Reload the page.')
    }
    text = await readResponseText(response, MAX_SCENARIO_CHARACTERS)
  } catch {
    return failure('The server is not responding.', 'Check your connection, then try again.')
  }
  if (typeof text !== 'string') return failure(`${url.pathname} ${text.reason}.`)
  try {
    const parsed = await readScenario(text)
    if (!parsed.ok) return failure(...formatErrorLines(parsed.errors))
    return await prepareScenarioInBrowser(parsed.scenario, { isBuiltIn: true })
  } catch {
    return failure('Could not load the topic for this scenario.', 'Check your connection, then try again.')
  }
}

const failure = (...lines: readonly string[]): ScenarioLoadResult => ({ ok: false, lines })
