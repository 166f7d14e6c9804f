import type { LectureUrlHandlers } from '../../routing/UrlPathOpener.ts'
import { LazyLecturePage } from '../../shell/lazyPages.ts'
import { getLecturePlayer, LECTURE_POSITION_STORAGE_KEY, leaveLecture } from '../lectureStore.ts'

/** Connects lectures to the URL. Their code is loaded only when a lecture is needed. */
export const LECTURE_URL_HANDLERS: LectureUrlHandlers = {
  isLecturePath: (path) =>
    /^\/(?:lecture(?:-[12](?:-core)?)?|my-[^/]+|(?:chapter|assignment)-(?:chord|quorums|mesos|mapreduce|hdfs))(?:\/|$)/.test(
      path,
    ),
  async openPath(path, opening) {
    const opened = import('./lectureRoute.ts').then(
      ({ openLecturePath }) => openLecturePath(path, opening),
      () => ({ title: 'Could not load the lecture', lines: ['Check your connection.'], canRetry: true }),
    )
    // The overview's code loads while the lecture is read. If it fails, rendering the page reports that.
    if (!/\/(?:screen|study)\b/.test(path)) await LazyLecturePage.preload().catch(() => undefined)
    return opened
  },
  formatPathOfView: (viewPath) => getLecturePlayer()?.formatPathOfView(viewPath) ?? viewPath,
  leave: leaveLecture,
  openFirstUrl: (openUrl) =>
    hasStoredLecture()
      ? import('./resumeLectureAfterReload.ts').then(
          ({ resumeLectureAfterReload }) => resumeLectureAfterReload(openUrl),
          openUrl,
        )
      : openUrl(),
}

function hasStoredLecture(): boolean {
  try {
    return sessionStorage.getItem(LECTURE_POSITION_STORAGE_KEY) !== null
  } catch {
    return false
  }
}
