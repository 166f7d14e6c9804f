import outlines from 'virtual:searchable-lecture-outlines'
import type { LectureDocument, LectureScreen } from '../../engine/lecture/lecture.ts'
import { createArray } from '../../engine/text/collections.ts'
import { findTopicOfChapter } from '../../labs/topics.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { type AppCommand, defineCommand } from '../commands/appCommand.ts'
import { openLectureExport } from '../export/openLectureExport.ts'
import type { LectureOutline } from '../home/thumbnailData.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { useLecture } from './lectureStore.ts'
import { loadBuiltInLecture } from './loadLecture.ts'
import { openLectureAt } from './presentLecture.ts'

/** Calls `onLoad` with a built-in lecture. If that lecture is open, it keeps the stops that the user has ticked. */
function withLecture(id: string, onLoad: (lecture: LectureDocument) => void): void {
  const open = useLecture.getState()
  if (open.id === id && open.lecture !== undefined) onLoad(open.lecture)
  else loadBuiltInLecture(id).then(onLoad, () => showLoadErrorNotice('the lecture'))
}

/**
 * The palette commands for the built-in lectures: one to export each lecture, and one to open each stop. The user can
 * search for a stop by its title, question, section, slide numbers or scenario name. A chapter has one command to study
 * it instead, because its stops repeat the lessons that the palette already lists.
 */
export const lectureCommands: readonly AppCommand[] = outlines.flatMap(({ id, title, sections }) => [
  defineCommand('lectures', `slides-${id}`, {
    title: `${title} as slides, a handout or a web page`,
    keywords: 'PowerPoint pptx PDF HTML export download',
    run: () => withLecture(id, openLectureExport),
  }),
  ...(findTopicOfChapter(id) ? [createStudyCommand(id, title)] : createStopCommands(id, title, sections)),
])

function createStopCommands(id: string, title: string, sections: LectureOutline['sections']): AppCommand[] {
  return sections.flatMap((section, i) =>
    section.stops.map((stop, j) => {
      const name = typeof stop.scenario === 'string' ? stop.scenario : (stop.page?.split('/')[1] ?? '')
      const screen: LectureScreen = { section: i, stop: j, keyStep: 0 }
      return defineCommand('lectures', `${id}-${i}-${j}-${name}`, {
        title: `${title}: ${stop.question ?? stop.title}`,
        keywords: [formatSlideKeywords(stop.slides), section.title, stop.title, name, ...(stop.figures ?? [])].join(
          ' ',
        ),
        run: () => withLecture(id, (lecture) => openLectureAt(lecture, screen)),
      })
    }),
  )
}

function createStudyCommand(id: string, title: string): AppCommand {
  return defineCommand('lectures', `study-${id}`, {
    title: `Study the chapter “${title}”`,
    run: () => navigateToPath(`/${id}/study`),
  })
}

/** Lists every slide number, so that a search for "slide 20" also finds "slides 15 to 28". */
function formatSlideKeywords(slides = ''): string {
  // Numbers after a colon or in a formula are not slide numbers.
  const numbers = (slides.replace(/[:=].*/, '').match(/\d+/g) ?? []).map(Number)
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)]
  return createArray(Math.max(0, last - first + 1), (i) => `slide ${first + i}`).join(' ')
}
