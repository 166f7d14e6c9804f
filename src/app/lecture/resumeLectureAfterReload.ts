import { switchSteppingMode } from '../../store/player/player.ts'
import { getRunOfMainSession } from '../../store/session/session.ts'
import { mainView, setPresenterMode } from '../../store/view.ts'
import { readStoredLecture } from './lectureStorage.ts'
import { isInLecture, isRunFollowingLectureKeySteps, useLecture } from './lectureStore.ts'
import { showScreenOfOpenLecture } from './showScreenOfOpenLecture.ts'
import { syncLectureWithPage } from './syncLectureWithPage.ts'

/**
 * Continues the lecture after a reload. The URL holds the run or page, so `openUrl` shows the same step again, even in
 * a run that the lecturer has changed.
 */
export async function resumeLectureAfterReload(openUrl: () => Promise<void>): Promise<void> {
  const stored = await readStoredLecture()
  if (stored === undefined) return openUrl()
  const { presenting, ...progress } = stored
  syncLectureWithPage()
  useLecture.setState({ ...progress, isLoading: true })
  await openUrl()
  const { page } = mainView.getState()
  const shownSection = page?.kind === 'section' && {
    id: page.id,
    lecture: page.lecture,
    screen: page.screen,
  }
  useLecture.setState({ isLoading: false, ...(shownSection && { ...shownSection, isActive: true }) })
  if (!isInLecture()) return
  if (!location.hash.endsWith('/all-messages')) switchSteppingMode('keySteps')
  if (presenting) setPresenterMode(true)
  // The URL of a run is written with a delay, so the stored screen can be newer than the URL.
  const run = page === undefined ? getRunOfMainSession() : undefined
  if (run && stored.screen && isRunFollowingLectureKeySteps(run) && wasPageReloaded())
    await showScreenOfOpenLecture(stored.screen)
}

function wasPageReloaded(): boolean {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
  return navigation?.type === 'reload'
}
