import type { UnvalidatedAction } from '../engine/scenario/scenario.ts'
import { keyStepsOfRun } from '../store/player/keySteps.ts'
import { jumpToStep } from '../store/player/player.ts'
import { getRunOfMainSession, mainSession } from '../store/session/session.ts'
import type { LabLessons, Lesson, SerializableLesson } from './lesson.ts'
import { editConfigAndShowLastStep } from './showOutcome.ts'

/**
 * Builds a lab's lessons from the texts in its scenario files. Each lesson suggests something to try, and this function
 * attaches the click handler of that suggestion's button.
 *
 * @param buttons the click handlers by scenario name. A handler is needed only if the suggestion defines no action of
 * its own (`path` or `rerun`).
 */
export function attachButtonHandlersToLessons(
  texts: Readonly<Record<string, SerializableLesson>>,
  buttons: Readonly<Record<string, () => void>> = {},
): LabLessons['byScenario'] {
  const lessons = Object.entries(texts).map(([name, lesson]) => {
    const { rerun, ...suggestion } = lesson.suggestion
    const run = rerun ? () => editConfigAndShowLastStep(rerun.setting, rerun.config) : buttons[name]
    return [name, { ...lesson, suggestion: run ? { ...suggestion, run } : suggestion } as Lesson]
  })
  return Object.fromEntries(lessons)
}

/**
 * Moves to a key step, and performs the action there. `at` names the key step, for example "becomeLeader(master 2)".
 * Does nothing if the run has no such key step.
 */
export function goToKeyStepAndPerformAction(at: string, action: UnvalidatedAction): void {
  const opened = getRunOfMainSession()
  const found = opened && keyStepsOfRun(opened).find(({ definition }) => definition.at === at)
  if (found === undefined) return
  jumpToStep(found.step)
  // The lesson's question is about this exact step and the whole script, also in a lecture.
  mainSession.getState().act(action)
}
