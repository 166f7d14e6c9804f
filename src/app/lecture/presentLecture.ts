import { type LectureDocument, type LectureScreen, listLectureScreens } from '../../engine/lecture/lecture.ts'
import { showErrorNotice } from '../../store/notices.ts'
import { mainView, setPresenterMode } from '../../store/view.ts'
import { enterPresenterMode } from '../presenter/presenterMode.ts'
import { addHistoryEntry } from '../routing/links.ts'
import { useQuestionStates } from './activity/questionState.ts'
import { countScreensBefore } from './lectureScreens.ts'
import { USER_LECTURE_ID, useLecture } from './lectureStore.ts'
import { findBuiltInLectureId } from './loadLecture.ts'
import { showScreenOfOpenLecture } from './showScreenOfOpenLecture.ts'
import { syncLectureWithPage } from './syncLectureWithPage.ts'
import { waitUntilScreenIsDrawn } from './waitUntilScreenIsDrawn.ts'

/** Makes a lecture the open lecture of this tab. */
function selectLecture(lecture: LectureDocument): void {
  syncLectureWithPage()
  if (useLecture.getState().lecture === lecture) return
  const { page } = mainView.getState()
  const overviewId = page?.kind === 'lecture' && page.lecture === lecture ? page.id : undefined
  useLecture.setState({
    id: overviewId ?? findBuiltInLectureId(lecture) ?? USER_LECTURE_ID,
    lecture,
    screen: undefined,
  })
}

/** Opens a screen of a lecture without switching to presenter mode. The Back button returns to the current page. */
export function openLectureAt(lecture: LectureDocument, screen: LectureScreen): void {
  selectLecture(lecture)
  useLecture.setState({ isStudying: false })
  addHistoryEntry()
  void showScreenOfOpenLecture(screen)
}

/** Starts presenter mode in this window, by default at the first screen of the lecture. */
export function presentLecture(lecture: LectureDocument, screen = listLectureScreens(lecture)[0]): void {
  if (screen === undefined) {
    showErrorNotice('This lecture has nothing to present', ['Include at least one step.'])
    return
  }
  // Another class must not see the votes of the previous one.
  if (countScreensBefore(lecture, screen) === 0) useQuestionStates.setState({}, true)
  openLectureAt(lecture, screen)
  enterPresenterMode()
}

/**
 * Shows one screen in presenter mode, without animation and without a history entry. Resolves to an error message if
 * the screen cannot be shown.
 */
export function jumpToLectureScreen(lecture: LectureDocument, screen: LectureScreen): Promise<string | undefined> {
  selectLecture(lecture)
  setPresenterMode(true)
  return showScreenOfOpenLecture(screen)
}

/** Like `jumpToLectureScreen`, but resolves when the screen is completely drawn, and rejects if it cannot be shown. */
export async function showLectureScreenAndWait(lecture: LectureDocument, screen: LectureScreen): Promise<void> {
  const problem = await jumpToLectureScreen(lecture, screen)
  if (problem !== undefined) throw new Error(problem)
  await waitUntilScreenIsDrawn(() => useLecture.getState().screen === screen)
}
