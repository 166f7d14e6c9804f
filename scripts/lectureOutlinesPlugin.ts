import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import type { LectureFile } from '../src/engine/lecture/lectureSchema.ts'
import { estimateStudyMinutes } from '../src/engine/lecture/studyTime.ts'
import { withKinds } from '../src/loading/screenKinds.ts'
import { describeSlidesOfLessons } from './lessonSlides.ts'

/** The fields that each module leaves out. Only the palette's search reads a stop's question, slides and figures. */
const OMITTED_FIELDS = new Map([
  ['virtual:lecture-outlines', ['beats', 'question', 'slides', 'figures']],
  ['virtual:searchable-lecture-outlines', ['beats']],
])
const LESSON_SLIDES_ID = 'virtual:lesson-slides'
const FOLDER = 'public/lectures'

const readLectures = (): LectureFile[] =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith('.json'))
    .sort()
    .map((file) => JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')) as LectureFile)
    .filter(({ assignment }) => assignment === undefined)

/** A Vite plugin that gives the pages the contents of the built-in lectures and chapters, without their screens. */
export function lectureOutlinesPlugin(): Plugin {
  return {
    name: 'lecture-outlines',
    resolveId: (id) => (OMITTED_FIELDS.has(id) || id === LESSON_SLIDES_ID ? `\0${id}` : undefined),
    load(id) {
      if (id === `\0${LESSON_SLIDES_ID}`)
        return `export default ${JSON.stringify(describeSlidesOfLessons(readLectures()))}`
      const omitted = id.startsWith('\0') ? OMITTED_FIELDS.get(id.slice(1)) : undefined
      if (omitted === undefined) return undefined
      const outlines = readLectures().map((lecture) => ({
        ...lecture,
        minutes: estimateStudyMinutes(
          lecture.sections.flatMap(({ stops }) =>
            stops.map(({ beats = [], ...stop }) => withKinds({ ...stop, beats })),
          ),
        ),
      }))
      const isLarge = (key: string, value: unknown) =>
        omitted.includes(key) || (key === 'scenario' && typeof value === 'object')
      return `export default ${JSON.stringify(outlines, (key, value) => (isLarge(key, value) ? undefined : value))}`
    },
  }
}
