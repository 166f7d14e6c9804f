import { useDialogs } from '../dialogs.ts'
import type { Command } from '../keyCommands.ts'
import { giveFrom } from './giveFrom.ts'
import { lectures, type Stop } from './lectures.ts'

/** The stops of both lectures, found by their questions, chapters, slides and runs; and the slides of each. */
export const lectureCommands: readonly Command[] = lectures.flatMap((lecture) => [
  {
    id: `slides-${lecture.id}`,
    title: `${lecture.title} as PowerPoint slides`,
    group: 'lectures' as const,
    keys: [],
    keywords: 'pptx export download',
    run: () => useDialogs.getState().show(`slides:${lecture.id}`),
    enabled: () => true,
  },
  ...lecture.stops.map((stop, i) => ({
    id: `${lecture.id}-${i}-${stop.place.name}`,
    title: `${lecture.title}: ${stop.question}`,
    group: 'lectures' as const,
    keys: [],
    keywords: [slidesOf(stop), stop.chapter, stop.place.name, ...stop.rows].join(' '),
    run: () => void giveFrom(lecture, stop),
    enabled: () => true,
  })),
])

/** Every slide by its number: "slides 15 to 28" is found by "slide 20", too. */
function slidesOf({ slideRange }: Stop): string {
  if (slideRange === undefined) return ''
  const [first, last = first] = slideRange
  return Array.from({ length: last - first + 1 }, (_, i) => `slide ${first + i}`).join(' ')
}
