import { sentenceToText } from '../../engine/record/stepNote.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { LabViews } from '../../labs/lab.ts'
import type { SuggestedLessonExperiment } from '../../labs/lesson.ts'
import { editConfigAndShowLastStep, editScenarioAndShowLastStep } from '../../labs/showOutcome.ts'
import { switchSteppingMode, usePlayer } from '../../store/player/player.ts'
import { analysisOf } from '../../store/session/conclusionOf.ts'
import { findContinuation } from '../../store/session/continueRun.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { performAction } from '../../store/session/performAction.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView } from '../../store/view.ts'

/** A suggestion that adds more steps than this plays only its key steps, or its answer would take minutes to arrive. */
const MAX_STEPS_PLAYED_SINGLY = 30

const play = (actions: readonly ScenarioAction[]) => () => {
  if (!performAction(actions)) return
  // The node of an earlier change may still be selected, and the figure would go on explaining that node.
  mainView.getState().select(undefined)
  const { length = 0, cursor = 0 } = getRunOfMainSession() ?? {}
  if (length - cursor > MAX_STEPS_PLAYED_SINGLY) switchSteppingMode('keySteps')
  usePlayer.getState().resume()
}

/** Returns one thing to try at the end of a run: letting it go on, the story's suggestion, or a repair. */
export function suggestNextChange(opened: LoadedRun, views: LabViews): SuggestedLessonExperiment | undefined {
  const continuation = findContinuation(opened)
  if (continuation !== undefined)
    return {
      question: 'What happens if the run goes on?',
      label: 'Continue',
      measure: undefined,
      run: play([continuation]),
    }
  const { next, valuesInConclusion } = analysisOf(opened) ?? {}
  const { suggested, stuck } = next ?? {}
  if (suggested !== undefined) {
    const { question, label, measure } = suggested
    if ('actions' in suggested) return { question, label, measure, run: play(suggested.actions) }
    if ('until_ms' in suggested) {
      const { until_ms } = suggested
      return {
        question,
        label,
        measure,
        run: () => editScenarioAndShowLastStep('the end time', (old) => ({ ...old, until_ms })),
      }
    }
    return { question, label, measure, run: () => editConfigAndShowLastStep('the settings', suggested.config) }
  }
  if (stuck === undefined) return undefined
  const question = `${sentenceToText(stuck.says).replace(/[.]?$/, '.')} Does the following change solve this problem?`
  // The remedy is about the failure that the conclusion tells.
  const measure = valuesInConclusion?.findLast(({ isBad }) => isBad)?.id
  const { remedy } = stuck
  return views.remedy?.(opened) ?? (remedy && { question, label: remedy.label, measure, run: play(remedy.actions) })
}
