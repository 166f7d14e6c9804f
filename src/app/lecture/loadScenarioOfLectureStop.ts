import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import type { PreparedScenario } from '../../loading/prepareScenario.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { prepareScenarioInBrowser } from '../../store/loading/scenarioFiles.ts'

/**
 * The editor's preview runs automatically on the main thread, so a larger scenario would freeze the page during typing.
 */
const MAX_PREVIEW_NODES = 10_000

/** Prepares a stop's scenario. Throws an error with a message for the user. */
export async function prepareScenarioOfLectureStop(
  source: string | Scenario,
  { isPreview = false } = {},
): Promise<PreparedScenario> {
  const beforeSimulation = isPreview ? assertScenarioFitsInPreview : undefined
  const loaded = await (typeof source === 'string'
    ? loadBuiltInScenario(source)
    : prepareScenarioInBrowser(source, { beforeSimulation }))
  if (!loaded.ok) throw new Error(loaded.lines.join(' '))
  return loaded
}

export const loadScenarioOfLectureStop = async (
  ...parameters: Parameters<typeof prepareScenarioOfLectureStop>
): Promise<Scenario> => (await prepareScenarioOfLectureStop(...parameters)).scenario

function assertScenarioFitsInPreview(scenario: Scenario): void {
  const count = getLoadedProtocol(scenario.lab).format.nodeCount?.(scenario) ?? 0
  if (count <= MAX_PREVIEW_NODES) return
  const [found, limit] = [count, MAX_PREVIEW_NODES].map(formatWithSeparators)
  throw new RangeError(
    `The scenario has ${found} nodes, but a preview can show at most ${limit}. Present the lecture to see this step.`,
  )
}
