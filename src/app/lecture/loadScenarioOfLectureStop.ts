import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { prepareScenarioInBrowser } from '../../store/loading/scenarioFiles.ts'

/**
 * The editor's preview runs automatically on the main thread, so a larger scenario would freeze the page during typing.
 */
const MAX_PREVIEW_NODES = 10_000

/** Loads a stop's scenario and the files that it refers to. Throws an error with a message for the user. */
export async function loadScenarioOfLectureStop(
  source: string | Scenario,
  { isPreview = false } = {},
): Promise<Scenario> {
  const loaded = await (typeof source === 'string' ? loadBuiltInScenario(source) : prepareScenarioInBrowser(source))
  if (!loaded.ok) throw new Error(loaded.lines.join(' '))
  const { scenario } = loaded
  const count = getLoadedProtocol(scenario.lab).format.nodeCount?.(scenario) ?? 0
  if (!isPreview || count <= MAX_PREVIEW_NODES) return scenario
  const [found, limit] = [count, MAX_PREVIEW_NODES].map(formatWithSeparators)
  throw new RangeError(
    `The scenario has ${found} nodes, but a preview can show at most ${limit}. Present the lecture to see this stop.`,
  )
}
