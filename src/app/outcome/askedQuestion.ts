import type { SuggestedLessonExperiment } from '../../labs/lesson.ts'
import { type AskedQuestion, questionTargetOf, useQuestionStore } from '../../store/session/askedQuestion.ts'
import { mainSession, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import { useView } from '../../store/view.ts'
import { navigateToPath } from '../routing/openPath.ts'

/** Runs a suggested experiment, and keeps its question on screen. */
export function trySuggestion(suggestion: SuggestedLessonExperiment): void {
  const { question, answer } = suggestion
  if ('path' in suggestion) {
    const target = suggestion.path.split('/')[2]
    useQuestionStore.setState({ asked: { question, answer, target, lessonPath: location.hash.slice(1) } })
    navigateToPath(suggestion.path)
    return
  }
  const timeOfLatestChange = () => entryToUndo(mainSession.getState().undoHistory)?.done_ms
  const before = timeOfLatestChange()
  suggestion.run()
  const target = timeOfLatestChange()
  if (target === before) return
  useQuestionStore.setState({ asked: { question, answer, measure: suggestion.measure, target } })
  // The conclusion depends on the question.
  mainSession.setState(({ opened }) => ({ opened: opened && { ...opened } }))
}

export const forgetAskedQuestion = (): void => useQuestionStore.setState({ asked: undefined })

/** Returns the question that the run or page on screen answers. */
export function useAskedQuestion(): AskedQuestion | undefined {
  const asked = useQuestionStore((state) => state.asked)
  const page = useView(({ page }) => (page?.kind === 'lab' ? page.id : undefined))
  const run = useSession(questionTargetOf)
  return asked?.target !== undefined && asked.target === (page ?? run) ? asked : undefined
}
