import { showInfoNotice } from '../../../store/notices.ts'
import { getCurrentLink, replaceCurrentHistoryEntry } from '../../routing/links.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import { copyLectureLink } from '../lectureLink.ts'
import { findLectureStopOfScreen, leaveLecture, useLecture } from '../lectureStore.ts'
import { listStudyStops } from './studyStops.ts'

/** Returns the end of the URL that opens the current stop, such as `/study/7`. */
function formatStudiedStopSuffix(): string {
  const { lecture, screen } = useLecture.getState()
  if (lecture === undefined || screen === undefined) return ''
  const stop = findLectureStopOfScreen(lecture, screen)
  return `/study/${listStudyStops(lecture).findIndex((other) => other.stop === stop) + 1}`
}

export function copyLinkToStudiedStop(): void {
  const { lecture } = useLecture.getState()
  if (lecture !== undefined) copyLectureLink(lecture, formatStudiedStopSuffix())
}

/** The Back button returns to the current stop. */
export function openOverviewOfStudiedLecture(): void {
  const { id } = useLecture.getState()
  replaceCurrentHistoryEntry(`/${id}${formatStudiedStopSuffix()}`)
  navigateToPath(`/${id}`)
}

/** Leaves the lecture, so that the run or page on screen gets all its controls. The Back button returns to the stop. */
export function openStudiedStopInLab(): void {
  const path = `/${useLecture.getState().id}${formatStudiedStopSuffix()}`
  const link = getCurrentLink() ?? location.href
  history.replaceState(null, '', `#${path}`)
  history.pushState(null, '', link)
  leaveLecture()
  const action = { label: 'Back to the chapter', run: () => navigateToPath(path) }
  showInfoNotice('You can now use every control', [], { action, isPersistent: true, clearsOnNavigation: true })
}
