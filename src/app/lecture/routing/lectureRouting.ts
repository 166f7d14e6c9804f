import type { LectureUrlHandlers } from '../../routing/UrlPathOpener.ts'
import { getLecturePlayer, LECTURE_POSITION_STORAGE_KEY, leaveLecture } from '../lectureStore.ts'

/** Connects lectures to the URL. Their code is loaded only when a lecture is needed. */
export const LECTURE_URL_HANDLERS: LectureUrlHandlers = {
  isLecturePath: (path) =>
    /^\/(?:lecture(?:-[12](?:-core)?)?|my-[^/]+|(?:chapter|assignment)-(?:chord|quorums|mesos|mapreduce|hdfs))(?:\/|$)/.test(
      path,
    ),
  openPath: (path, opening) =>
    import('./lectureRoute.ts').then(
      ({ openLecturePath }) => openLecturePath(path, opening),
      () => ({ title: 'Could not load the lecture', lines: ['Check your connection.'], canRetry: true }),
    ),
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
