import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { loadProtocol, scenarioFormats } from '../../narration/registry.ts'
import { showErrorNotice } from '../notices.ts'
import { linkToScenario } from './linkToScenario.ts'
import { type RunOrigin, rememberPageThatOpenedRun } from './runOrigin.ts'

/** The contents of a scenario file. It is validated like a file, so it may omit the fields that have defaults. */
type UnvalidatedExerciseScenario = { readonly lab: string } | Readonly<Record<string, unknown>>

/** Opens a problem, a lesson on the user's system, or an event of a live system as the user's own scenario. */
export async function openExerciseAsRun(
  createScenario: () => UnvalidatedExerciseScenario,
  origin: RunOrigin['kind'] | 'lesson' = 'problem',
): Promise<void> {
  const noun = origin === 'live' ? 'event' : origin
  const errorTitle = `Could not open this ${noun} as a run`
  try {
    const scenario = createScenario()
    await loadProtocol(String(scenario.lab))
    const checked = validateScenario(scenario, scenarioFormats)
    if (!checked.ok) return void showErrorNotice(errorTitle, formatErrorLines(checked.errors))
    const link = linkToScenario(checked.scenario)
    if (link === undefined) return void showErrorNotice(errorTitle, [`The ${noun} is too large for a link.`])
    if (origin !== 'lesson') rememberPageThatOpenedRun(origin, checked.scenario)
    // A link without a step number opens the run at its first key step.
    location.hash = link.replace(/\/0$/, '')
  } catch (error) {
    showErrorNotice(errorTitle, [thrownErrorMessage(error)])
  }
}
