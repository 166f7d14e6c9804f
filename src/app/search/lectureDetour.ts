import { create } from 'zustand'
import { mainView } from '../../store/view.ts'
import { listenToWindow } from '../../ui/dom/listenToWindow.ts'
import { isInLecture, type LectureProgress, useLecture } from '../lecture/lectureStore.ts'
import { enterPresenterMode } from '../presenter/presenterMode.ts'
import { writeCurrentViewToUrl } from '../routing/links.ts'
import { navigateToPath } from '../routing/openPath.ts'

/** The screen that a lecturer has left to show a search result. Its path includes the lecturer's changes. */
interface LectureDetour extends Pick<LectureProgress, 'id' | 'lecture'> {
  readonly path: string
}

export const useLectureDetour = create<LectureDetour | undefined>()(() => undefined)

export const forgetLectureDetour = (): void => useLectureDetour.setState(undefined, true)

/** A second search during a detour still leads back to the first screen. */
export function rememberPresentedScreen(): void {
  if (useLectureDetour.getState() !== undefined || !mainView.getState().presenting || !isInLecture()) return
  writeCurrentViewToUrl()
  const { id, lecture } = useLecture.getState()
  const { hash } = location
  useLectureDetour.setState({ id, lecture, path: hash.slice(1) }, true)
  // The browser's Back button also ends the detour.
  const stopListening = listenToWindow({ hashchange: () => location.hash === hash && forgetLectureDetour() })
  const unsubscribe = useLectureDetour.subscribe(() => {
    stopListening()
    unsubscribe()
  })
}

export function returnFromLectureDetour(): void {
  const detour = useLectureDetour.getState()
  if (detour === undefined) return
  forgetLectureDetour()
  // The result may have opened another lecture, and the user's own lecture may be too long for its path.
  const { id, lecture, path } = detour
  if (useLecture.getState().lecture !== lecture)
    useLecture.setState({ id, lecture, screen: undefined, isActive: false })
  navigateToPath(path)
  if (!mainView.getState().presenting) enterPresenterMode()
}
