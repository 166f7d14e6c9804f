import { type AppCommand, defineCommand } from '../commands/appCommand.ts'
import { createDialogOpener } from '../dialogs/dialogStore.ts'
import { type LectureItemSpec, lectures } from './lectures.ts'
import { startLectureAt } from './startLectureAt.ts'

/**
 * The palette commands for lectures: one to export each lecture, and one to open each item (run or page) in it. The
 * user can search for an item by its question, chapter, slide numbers or scenario name.
 */
export const lectureCommands: readonly AppCommand[] = lectures.flatMap((lecture) => [
  defineCommand('lectures', `slides-${lecture.id}`, {
    title: `${lecture.title} as PowerPoint slides`,
    keywords: 'pptx export download',
    run: createDialogOpener(`slides:${lecture.id}`),
  }),
  ...lecture.stops.map((stop, i) =>
    defineCommand('lectures', `${lecture.id}-${i}-${stop.place.name}`, {
      title: `${lecture.title}: ${stop.question}`,
      keywords: [formatSlideKeywords(stop), stop.chapter, stop.place.name, ...stop.rows].join(' '),
      run: () => void startLectureAt(lecture, stop),
    }),
  ),
])

/** Lists every slide number, so that a search for "slide 20" also finds "slides 15 to 28". */
function formatSlideKeywords({ slideRange }: LectureItemSpec): string {
  if (slideRange === undefined) return ''
  const [first, last] = slideRange
  return Array.from({ length: last - first + 1 }, (_, i) => `slide ${first + i}`).join(' ')
}
