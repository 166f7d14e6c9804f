import type { LectureFile } from '../src/engine/lecture/lectureSchema.ts'
import { compareNumbers, createArray, distinctItems } from '../src/engine/text/collections.ts'

/** Matches "slide 3", "slides 4 and 5" and "slides 15 to 28", but not a description such as "after slide 60". */
export const NUMBERED_SLIDES = /^slides? \d+(?:(?:, | and | to )\d+)*$/

export const listSlideNumbers = (slides: string): number[] =>
  [...slides.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, first, last = first]) =>
    createArray(Number(last) - Number(first) + 1, (i) => Number(first) + i),
  )

/** Joins the `slides` of several stops, as in "slides 3–5, 9". Without numbers, the first description is enough. */
function joinSlides(references: readonly string[]): string {
  const numbered = references.filter((slides) => NUMBERED_SLIDES.test(slides))
  const numbers = distinctItems(numbered.flatMap(listSlideNumbers)).sort(compareNumbers)
  if (numbers.length === 0) return (references[0] ?? '').replace(/^the /, '')
  const ends = numbers.filter((number) => !numbers.includes(number + 1))
  const ranges = numbers
    .filter((number) => !numbers.includes(number - 1))
    .map((start, i) => distinctItems([start, ends[i]]).join('–'))
  return `${numbers.length === 1 ? 'slide' : 'slides'} ${ranges.join(', ')}`
}

/**
 * Returns a text such as "Lecture 1, slides 15–28" for each lesson that a lecture shows beside its slides. The key is
 * the name of a built-in scenario, or the path of a page, such as `chord/directory`.
 */
export function describeSlidesOfLessons(lectures: readonly LectureFile[]): Record<string, string> {
  const texts: Record<string, string> = {}
  for (const { title, sections } of lectures) {
    const references = new Map<string, string[]>()
    for (const { scenario, page, slides } of sections.flatMap(({ stops }) => stops)) {
      const lesson = scenario ?? page
      if (typeof lesson === 'string' && slides) references.set(lesson, [...(references.get(lesson) ?? []), slides])
    }
    for (const [lesson, slides] of references)
      texts[lesson] = [texts[lesson], `${title}, ${joinSlides(slides)}`].filter(Boolean).join('; ')
  }
  return texts
}
