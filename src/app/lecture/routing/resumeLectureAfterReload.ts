import { setPresenterMode } from '../../../store/view.ts'
import { restoreVotes } from '../activity/voteStorage.ts'
import { readStoredLecture } from '../lectureStorage.ts'
import { isInLecture, useLecture } from '../lectureStore.ts'
import { syncLectureWithPage } from '../syncLectureWithPage.ts'

/** Restores what the URL does not hold: the lecture with its notes and ticked stops, the votes, and presenter mode. */
export async function resumeLectureAfterReload(openUrl: () => Promise<void>): Promise<void> {
  const stored = await readStoredLecture()
  if (stored === undefined) return openUrl()
  const { presenting, ...position } = stored
  restoreVotes()
  syncLectureWithPage()
  useLecture.setState(position)
  // A presented screen may show an answer that self-study mode would hold back, so the mode comes first.
  if (presenting && /\/(?:study|screen)\//.test(location.hash)) setPresenterMode(true)
  await openUrl()
  if (!isInLecture()) setPresenterMode(false)
}
