import outlines from 'virtual:lecture-outlines'
import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { findTopicOfChapter } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { type AppCommand, defineCommand } from '../commands/appCommand.ts'
import { openLectureExport } from '../export/openLectureExport.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { useLecture } from './lectureStore.ts'
import { loadBuiltInLecture } from './loadLecture.ts'

/** Calls `onLoad` with a built-in lecture. If that lecture is open, it keeps the stops that the user has ticked. */
function withLecture(id: string, onLoad: (lecture: LectureDocument) => void): void {
  const open = useLecture.getState()
  if (open.id === id && open.lecture !== undefined) onLoad(open.lecture)
  else loadBuiltInLecture(id).then(onLoad, () => showLoadErrorNotice('the lecture'))
}

/** The commands that export each built-in lecture, and that start each chapter. The search index has their stops. */
export const lectureCommands: readonly AppCommand[] = outlines.flatMap(({ id, title }) => [
  defineCommand('lectures', `slides-${id}`, {
    title: `${title} as slides, a handout or a web page`,
    keywords: 'PowerPoint pptx PDF HTML export download',
    run: () => withLecture(id, openLectureExport),
  }),
  defineCommand('lectures', `open-${id}`, {
    title: findTopicOfChapter(id) ? `Study the chapter “${title}”` : `Open ${title}`,
    run: () => navigateToPath(findTopicOfChapter(id) ? `/${id}/study` : `/${id}`),
  }),
])
