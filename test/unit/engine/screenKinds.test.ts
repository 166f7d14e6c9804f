import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { createStudentCopy } from '../../../src/assignments/studentCopy.ts'
import { toScenarioKeyStep } from '../../../src/engine/lecture/keyStepSchema.ts'
import { lectureToJsonValue, serializeLecture } from '../../../src/engine/lecture/lecture.ts'
import { ASSIGNMENT_IDS, LECTURE_AND_CHAPTER_IDS, publicLecture, readLectureText } from '../../support/lectures.ts'

const choices = [
  { text: 'Yes', correct: true, explanation: 'Because.' },
  { text: 'No', explanation: 'It does.' },
]

/** The fields are in the order in which version 1.0 wrote them. */
const FILE = {
  schema: 'clusterscope-lecture/1',
  id: 'homework',
  title: 'Homework',
  assignment: {},
  sections: [
    {
      id: 'all',
      title: 'All',
      stops: [
        {
          id: 'text',
          title: 'Text',
          text: true,
          beats: [
            { at: '', claim: 'Read.', check: [] },
            { id: 'question', points: 2, at: '', claim: 'Does it?', check: [], choices },
            { at: '', claim: 'It does.', check: [], answer: true },
          ],
        },
        {
          id: 'page',
          title: 'Page',
          page: 'mesos/sharing',
          beats: [{ id: 'task', at: '', claim: 'Try.', check: [], task: { how: 'Drag.' } }],
        },
        {
          id: 'practice',
          title: 'Practice',
          practice: 'chord-lookup',
          beats: [{ id: 'problem', at: '7', claim: 'Solve.', check: [] }],
        },
      ],
    },
  ],
}

const lecture = await readLectureText(JSON.stringify(FILE))
const stopsOf = ({ sections }) => sections.flatMap(({ stops }) => stops)
const listParts = (file) => stopsOf(file).flatMap((stop) => [stop, ...(stop.beats ?? [])])

test('each stop and each screen gets its kind in place of the marks of the file', () => {
  const parts = listParts(lecture)
  expect(parts.map(({ kind }) => kind).join(' ')).toBe('text plain question answer page task practice problem')
  expect(parts.filter((part) => 'text' in part || 'answer' in part)).toEqual([])
})

test('a saved file has the same fields in the same order, so its links and hashes stay the same', () => {
  expect(serializeLecture(lecture)).toBe(`${JSON.stringify(FILE, null, 2)}\n`)
})

test('neither a students’ copy nor the key step of a scenario has a kind', async () => {
  const copy = await createStudentCopy(lecture, { loadScenario: () => Promise.reject() })
  expect(listParts(copy)).toHaveLength(7)
  expect(JSON.stringify(copy)).not.toContain('"kind"')
  expect(toScenarioKeyStep(stopsOf(lecture)[0].beats[1])).toEqual({ at: '', claim: 'Does it?', check: [] })
})

test.each([...LECTURE_AND_CHAPTER_IDS, ...ASSIGNMENT_IDS])('%s is saved with its own marks and no kind', async (id) => {
  const file = JSON.parse(readFileSync(new URL(`../../../public/lectures/${id}.json`, import.meta.url), 'utf8'))
  // A stop without key steps gets those of its scenario, so only the parts with a mark are compared.
  const listMarks = (value) =>
    listParts(value).flatMap(({ kind, text, answer, title, claim }) =>
      kind || text || answer ? { kind, text, answer, name: title ?? claim } : [],
    )
  expect(listMarks(lectureToJsonValue(await publicLecture(id)))).toEqual(listMarks(file))
})
