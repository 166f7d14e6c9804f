import { readdirSync, readFileSync } from 'node:fs'
import type { Plugin } from 'vite'
import type { LectureDocument } from '../src/engine/lecture/lecture.ts'
import { estimateStudyMinutes } from '../src/engine/lecture/studyTime.ts'

const MODULE_ID = 'virtual:lecture-outlines'
const FOLDER = 'public/lectures'

/** A Vite plugin that gives the home page and the command palette the contents of the built-in lectures and chapters. */
export function lectureOutlinesPlugin(): Plugin {
  return {
    name: 'lecture-outlines',
    resolveId: (id) => (id === MODULE_ID ? `\0${id}` : undefined),
    load(id) {
      if (id !== `\0${MODULE_ID}`) return undefined
      const outlines = readdirSync(FOLDER)
        .filter((file) => file.endsWith('.json'))
        .sort()
        .map((file) => JSON.parse(readFileSync(`${FOLDER}/${file}`, 'utf8')) as LectureDocument)
        .filter(({ assignment }) => assignment === undefined)
        .map((lecture) => ({
          ...lecture,
          minutes: estimateStudyMinutes(lecture.sections.flatMap(({ stops }) => stops)),
        }))
      const isLarge = (key: string, value: unknown) =>
        key === 'beats' || (key === 'scenario' && typeof value === 'object')
      return `export default ${JSON.stringify(outlines, (key, value) => (isLarge(key, value) ? undefined : value))}`
    },
  }
}
