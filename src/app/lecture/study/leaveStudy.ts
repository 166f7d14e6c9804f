import { showInfoNotice } from '../../../store/notices.ts'
import { addHistoryEntry, writeCurrentViewToUrl } from '../../routing/links.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { getPathFromUrl } from '../../routing/UrlWriter.ts'
import { leaveLecture, useLecture } from '../lectureStore.ts'
import { copyLinkToScreen } from '../routing/lectureLink.ts'

export function copyLinkToStudiedScreen(): void {
  const { lecture, screen } = useLecture.getState()
  if (lecture && screen) copyLinkToScreen(lecture, screen, true)
}

export const openOverviewOfStudiedLecture = (): void => navigateToPath(`/${useLecture.getState().id}`)

/** Leaves the lecture, so that the run or page on screen gets all its controls. The Back button returns to the screen. */
export function openStudiedStopInLab(): void {
  addHistoryEntry()
  const path = getPathFromUrl()
  leaveLecture()
  writeCurrentViewToUrl()
  const action = { label: 'Back to the chapter', run: () => navigateToPath(path) }
  showInfoNotice('You can now use every control', [], { action, isPersistent: true, clearsOnNavigation: true })
}
