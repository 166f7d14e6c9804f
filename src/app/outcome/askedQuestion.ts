import { create } from 'zustand'
import type { SuggestedLessonExperiment } from '../../labs/lesson.ts'
import { mainSession, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import { useView } from '../../store/view.ts'
import { navigateToPath } from '../routing/openPath.ts'

/** The question of a "Try this" button. It stays on screen while the run or page that answers it is shown. */
interface AskedQuestion extends Pick<SuggestedLessonExperiment, 'question' | 'answer'> {
  /** The name of the scenario or page that the button opened, or the time of the change that it made. */
  readonly target: string | number | undefined
  /** The URL path of the lesson, if the button opened another one. */
  readonly lessonPath?: string
}

const useQuestionStore = create<{ readonly asked?: AskedQuestion }>()(() => ({}))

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
  if (target !== before) useQuestionStore.setState({ asked: { question, answer, target } })
}

export const forgetAskedQuestion = (): void => useQuestionStore.setState({ asked: undefined })

/** Returns the question that the run or page on screen answers. A further change by the user ends it. */
export function useAskedQuestion(): AskedQuestion | undefined {
  const asked = useQuestionStore((state) => state.asked)
  const page = useView(({ page }) => (page?.kind === 'lab' ? page.id : undefined))
  const run = useSession(({ opened, undoHistory }) => {
    const entry = entryToUndo(undoHistory)
    return entry && entry.after.branch === opened?.branch ? entry.done_ms : opened?.source.builtIn
  })
  return asked?.target !== undefined && asked.target === (page ?? run) ? asked : undefined
}
