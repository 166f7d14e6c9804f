import { readdirSync, readFileSync } from 'node:fs'
import { readLecture } from '../../src/loading/readLecture.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../src/page-models/resultCalculators.ts'
import { PROBLEM_TYPES } from '../../src/problems/problemTypes.ts'
import { publicScenarioNames, publicText } from './scenarios.ts'

const FOLDER = new URL('../../public/lectures/', import.meta.url)

/** The two lectures of the course. */
export const LECTURE_IDS = ['lecture-1', 'lecture-2']

const FILE_IDS = readdirSync(FOLDER)
  .filter((file) => file.endsWith('.json'))
  .map((file) => file.replace('.json', ''))

export const ASSIGNMENT_IDS = FILE_IDS.filter((id) => id.startsWith('assignment-'))

export const LECTURE_AND_CHAPTER_IDS = FILE_IDS.filter((id) => !ASSIGNMENT_IDS.includes(id))

export const CHAPTER_IDS = LECTURE_AND_CHAPTER_IDS.filter((id) => id.startsWith('chapter-'))

/** Reads a built-in lecture, with the key steps of every stop. */
export const publicLecture = (id: string) => readLectureText(readFileSync(new URL(`${id}.json`, FOLDER), 'utf8'))

export async function readLectureText(text: string) {
  const read = await readLecture(text, {
    scenarios: publicScenarioNames,
    pages: Object.keys(PAGE_RESULTS_CALCULATOR_LOADERS),
    problemTypes: PROBLEM_TYPES.map(({ id }) => id),
    loadKeySteps: async (name) => JSON.parse(publicText(name)).beats,
  })
  if (!read.ok) throw new Error(JSON.stringify(read.errors))
  return read.lecture
}
