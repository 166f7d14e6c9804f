import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../../engine/scenario/parse.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { loadProtocol, scenarioFormats } from '../../narration/registry.ts'
import { showErrorNotice } from '../notices.ts'
import { linkToScenario } from './linkToScenario.ts'
import { rememberPageThatOpenedRun } from './runOrigin.ts'

/** The contents of a scenario file. It is validated like a file, so it may omit the fields that have defaults. */
export type UnvalidatedExerciseScenario = { readonly lab: string } | Readonly<Record<string, unknown>>

const ERROR_TITLE = 'Could not open this exercise as a run'

/** Opens an exercise as the user's own scenario. */
export async function openExerciseAsRun(createScenario: () => UnvalidatedExerciseScenario): Promise<void> {
  try {
    const scenario = createScenario()
    await loadProtocol(String(scenario.lab))
    const checked = validateScenario(scenario, scenarioFormats)
    if (!checked.ok) return void showErrorNotice(ERROR_TITLE, formatErrorLines(checked.errors))
    const link = linkToScenario(checked.scenario)
    if (link === undefined) return void showErrorNotice(ERROR_TITLE, ['The exercise is too large for a link.'])
    rememberPageThatOpenedRun('exercise', checked.scenario)
    // A link without a step number opens the run at its first key step.
    location.hash = link.replace(/\/0$/, '')
  } catch (error) {
    showErrorNotice(ERROR_TITLE, [thrownErrorMessage(error)])
  }
}
