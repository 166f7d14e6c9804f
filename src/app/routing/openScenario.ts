import type { Scenario } from '../../engine/scenario/scenario.ts'
import { UserCodeError } from '../../engine/scenario/userCodeError.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { setVisibleStackLayer } from '../../store/activeLayer.ts'
import { useClock } from '../../store/clock/clockState.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { stopPlayback } from '../../store/player/player.ts'
import type { ScenarioSource } from '../../store/session/openRun.ts'
import { type BranchAndStepToOpen, getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { mainView, showPageInMainView } from '../../store/view.ts'
import { finishNavigation } from './pendingNavigation.ts'

/**
 * Shows the warnings of the scenario that was just opened from a file or a link.
 *
 * @param source the JSON text of the file.
 */
export async function showScenarioWarnings(source?: string): Promise<void> {
  const tree = getRunOfMainSession()?.tree
  // The scenario is open and works even if this module cannot be loaded.
  const loaded = await import('./warningNotice.ts').catch(() => undefined)
  loaded?.showScenarioWarningNotice(tree, source)
}

/**
 * Opens a prepared scenario. If the scenario cannot be run, the current content stays on screen and an error is shown. If
 * `throwsErrors` is true, the error is thrown instead.
 *
 * @param onCodeError is called if the scenario's code throws an error before any step can be shown.
 * @returns whether the scenario can be run.
 */
export async function openScenario(
  scenario: Scenario,
  source: ScenarioSource,
  place?: BranchAndStepToOpen,
  onCodeError?: () => void,
  { throwsErrors = false } = {},
): Promise<boolean> {
  stopPlayback()
  try {
    // The previous run may have shown only one of its layers. The new run may not have that layer, so return to the
    // normal view.
    setVisibleStackLayer(undefined)
    useClock.setState({ isPaused: false, isStepping: false })
    const opening = mainSession.getState().open(scenario, source, place)
    // Clear the selected node, the word that the user followed through MapReduce, the logical time diagram and a
    // closed card of beliefs. They belong to the previous scenario.
    mainView.setState(({ toggles }) => {
      const { beliefs, ...others } = toggles
      return { logicalTime: undefined, toggles: beliefs === false ? others : toggles }
    })
    mainView.getState().select(undefined)
    mainView.getState().followWord(undefined)
    showPageInMainView(undefined)
    finishNavigation()
    await opening
    return true
  } catch (error) {
    if (error instanceof UserCodeError && getRunOfMainSession()?.scenario.config !== scenario.config) onCodeError?.()
    if (throwsErrors) throw error
    showErrorNotice(`Could not run ${scenario.title === '' ? 'this scenario' : `“${scenario.title}”`}`, [
      thrownErrorMessage(error),
    ])
    return false
  }
}
