// Finds the lesson behind a run. Every run page imports this file, so it loads all further code on demand.
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { SYSTEM_LESSONS } from '../../problems/systemLessons.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'

const isSystemLesson = (name: string | undefined): name is string =>
  name !== undefined && Object.hasOwn(SYSTEM_LESSONS, name)

/** Returns the name of the run's lesson, if that lesson can run on the user's system. */
export const findSystemLessonOfRun = (opened: RunWithoutCursor): string | undefined =>
  [opened.scenario.own_lesson?.name, builtInScenarioNameOf(opened)].find(isSystemLesson)

/** After a lesson on the user's system, returns the topic's next lesson that can run on that system. */
export function findNextSystemLesson({ own_lesson }: Scenario): string | undefined {
  const name = own_lesson?.name
  if (!isSystemLesson(name)) return undefined
  const lessons = Object.keys(SYSTEM_LESSONS).filter(
    (other) => SYSTEM_LESSONS[other]?.topic === SYSTEM_LESSONS[name]?.topic,
  )
  return lessons[lessons.indexOf(name) + 1]
}

export function runOwnLessonCommand(
  command: 'askForOwnNumbers' | 'continueOnSameSystem',
  name: string,
  scenario: Scenario,
): void {
  import('./ownLessonCommands.ts')
    .then((commands) => commands[command](name, scenario))
    .catch(() => showLoadErrorNotice('the lesson'))
}
