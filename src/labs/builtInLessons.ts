import type { LabLessons, Lesson, LessonText } from './lesson.ts'
import { editConfigAndShowOutcome } from './showOutcome.ts'

/**
 * Completes the lessons from a lab's scenario files with the code that their suggestion buttons run.
 *
 * @param buttons by scenario name, the code for each suggestion that has neither `path` nor `rerun` in its file.
 */
export function createBuiltInLessons(
  texts: Readonly<Record<string, LessonText>>,
  buttons: Readonly<Record<string, () => void>> = {},
): LabLessons['byScenario'] {
  const lessons = Object.entries(texts).map(([name, lesson]) => {
    const { rerun, ...suggestion } = lesson.suggestion
    const run = rerun ? () => editConfigAndShowOutcome(rerun.setting, rerun.config) : buttons[name]
    return [name, { ...lesson, suggestion: { ...suggestion, run } } as Lesson]
  })
  return Object.fromEntries(lessons)
}
