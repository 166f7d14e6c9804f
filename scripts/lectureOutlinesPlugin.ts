import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import type { LectureFile } from '../src/engine/lecture/lectureSchema.ts'
import { estimateStudyMinutes } from '../src/engine/lecture/studyTime.ts'
import { withKinds } from '../src/loading/screenKinds.ts'
import { describeSlidesOfLessons } from './lessonSlides.ts'

const OUTLINES_ID = 'virtual:lecture-outlines'
const OMITTED_FIELDS = ['beats', 'question', 'slides', 'figures']
const LESSON_SLIDES_ID = 'virtual:lesson-slides'
const KEY_STEPS_ID = 'virtual:key-steps-of-stops'
const FOLDER = 'public/lectures'

export const readLectures = (): LectureFile[] =>
  readdirSync(FOLDER)
    .filter((file) => file.endsWith('.json'))
    .sort()
    .map((file) => JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')) as LectureFile)
    .filter(({ assignment }) => assignment === undefined)

/** Counts the key steps of the core, and the title screen of each section that has any. */
const countCoreScreens = ({ sections }: LectureFile): number =>
  sections
    .map(({ stops }) => stops.flatMap(({ optional, extended, beats = [] }) => (optional || extended ? [] : beats)))
    .reduce((count, { length }) => (length === 0 ? count : count + length + 1), 0)

/** A stop without key steps has those of its scenario. Lecture 1 would have to request 19 scenario files for them. */
function collectKeyStepsOfScenarios(): Record<string, unknown> {
  const names = readLectures()
    .flatMap(({ sections }) => sections.flatMap(({ stops }) => stops))
    .flatMap(({ scenario, beats }) => (typeof scenario === 'string' && beats === undefined ? scenario : []))
  return Object.fromEntries(
    names.map((name) => [name, JSON.parse(readFileSync(`public/scenarios/${name}.json`, 'utf8')).beats]),
  )
}

/** A Vite plugin that gives the pages the contents of the built-in lectures and chapters, without their screens. */
export function lectureOutlinesPlugin(): Plugin {
  return {
    name: 'lecture-outlines',
    resolveId: (id) => ([OUTLINES_ID, LESSON_SLIDES_ID, KEY_STEPS_ID].includes(id) ? `\0${id}` : undefined),
    load(id) {
      if (id === `\0${LESSON_SLIDES_ID}`)
        return `export default ${JSON.stringify(describeSlidesOfLessons(readLectures()))}`
      if (id === `\0${KEY_STEPS_ID}`) return `export default ${JSON.stringify(collectKeyStepsOfScenarios())}`
      if (id !== `\0${OUTLINES_ID}`) return undefined
      const outlines = readLectures().map((lecture) => ({
        ...lecture,
        coreScreenCount: countCoreScreens(lecture),
        minutes: estimateStudyMinutes(
          lecture.sections.flatMap(({ stops }) =>
            stops.map(({ beats = [], ...stop }) => withKinds({ ...stop, beats })),
          ),
        ),
      }))
      const isLarge = (key: string, value: unknown) =>
        OMITTED_FIELDS.includes(key) || (key === 'scenario' && typeof value === 'object')
      return `export default ${JSON.stringify(outlines, (key, value) => (isLarge(key, value) ? undefined : value))}`
    },
  }
}
