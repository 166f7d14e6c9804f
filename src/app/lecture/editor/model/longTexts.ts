import type { LectureDocument } from '../../../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../../engine/lecture/lectureSchema.ts'
import { SCENARIO_LIMITS } from '../../../../engine/scenario/schema.ts'
import { formatWithSeparators } from '../../../../engine/text/plural.ts'
import { MAX_HEADLINE_LENGTH } from './headlineMarkup.ts'

const { title } = LECTURE_LIMITS

/** The number of characters that a lecture file allows in each text field of the editor. */
export const LECTURE_TEXT_LIMITS = {
  lecture: { title, summary: 500 },
  section: { title, summary: 300 },
  stop: { title, question: title, slides: title },
  keyStep: { claim: MAX_HEADLINE_LENGTH, question: MAX_HEADLINE_LENGTH, notes: SCENARIO_LIMITS.text },
} as const

interface TextField {
  /** The position among all text fields of the lecture, including the empty fields. */
  readonly index: number
  readonly maxLength: number
  /** Names the field in an error message, such as "Section 2, stop 1, title". */
  readonly label: string
}

function mapTexts(lecture: LectureDocument, change: (text: string, field: TextField) => string): LectureDocument {
  let count = 0
  function mapFields<Item extends object>(item: Item, limits: Record<string, number>, place: string): Item {
    const changed = Object.entries(limits).flatMap(([name, maxLength]) => {
      const [text, index] = [(item as Record<string, unknown>)[name], count++]
      const label = `${place}, ${name === 'claim' ? 'headline' : name}`
      return typeof text === 'string' ? [[name, change(text, { index, maxLength, label })]] : []
    })
    return { ...item, ...Object.fromEntries(changed) }
  }
  const limits = LECTURE_TEXT_LIMITS
  return {
    ...mapFields(lecture, limits.lecture, 'Lecture'),
    sections: lecture.sections.map((section, i) => ({
      ...mapFields(section, limits.section, `Section ${i + 1}`),
      stops: section.stops.map((stop, j) => ({
        ...mapFields(stop, limits.stop, `Section ${i + 1}, stop ${j + 1}`),
        beats: stop.beats.map((keyStep, k) =>
          mapFields(keyStep, limits.keyStep, `Section ${i + 1}, stop ${j + 1}, key step ${k + 1}`),
        ),
      })),
    })),
  }
}

/**
 * Truncates every field that exceeds the length limit of lecture files. Also returns the full text of each such field,
 * and an error message for it.
 */
export function truncateOverlongFields(whole: LectureDocument): {
  lecture: LectureDocument
  longTexts: Record<number, string>
  errors: string[]
} {
  const longTexts: Record<number, string> = {}
  const errors: string[] = []
  const lecture = mapTexts(whole, (text, { index, maxLength, label }) => {
    if (text.length <= maxLength) return text
    longTexts[index] = text
    errors.push(
      `${label}: ${formatWithSeparators(text.length)} characters, but the limit is ${formatWithSeparators(maxLength)}.`,
    )
    return text.slice(0, maxLength)
  })
  return { lecture, longTexts, errors }
}

/** Reverses `truncateOverlongFields`. */
export const restoreOverlongFields = (lecture: LectureDocument, longTexts: Record<number, unknown>): LectureDocument =>
  mapTexts(lecture, (text, { index }) => {
    const long = longTexts[index]
    return typeof long === 'string' ? long : text
  })
