import { describe, expect, test } from 'vitest'
import { findShareableLectureId } from '../../../src/app/lecture/routing/shareableLectureId.ts'
import { gradeTaskAnswer } from '../../../src/assignments/gradeTask.ts'
import { listAssignmentItems } from '../../../src/assignments/items.ts'
import { createModelTaskAnswer } from '../../../src/assignments/modelAnswers.ts'
import { createStudentCopy } from '../../../src/assignments/studentCopy.ts'
import { loadTaskSetup } from '../../../src/assignments/taskSetup.ts'
import { lectureToJsonValue } from '../../../src/engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../src/engine/lecture/lectureSchema.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import { decompressFromUrl } from '../../../src/store/url/urlCompression.ts'
import { CHAPTER_IDS, publicLecture, readLectureText } from '../../support/lectures.ts'
import { publicScenario, publicScenarioNames, publicText } from '../../support/scenarios.ts'

const loadScenario = async (source: string | Scenario) => (typeof source === 'string' ? publicScenario(source) : source)

/** `true` allows any value. An object names the allowed fields of an object, or of each item of a list. */
type Allowed = true | { readonly [field: string]: Allowed }

const fields = (names: string, nested: Record<string, Allowed> = {}): Allowed => ({
  ...Object.fromEntries(names.split(' ').map((name) => [name, true])),
  ...nested,
})

const GOAL = fields('says check ever')
const MOVE = fields('do times nodes')
const ALLOWED = fields('schema id title summary formulas', {
  assignment: fields('hints student_copy'),
  sections: fields('id title summary', {
    stops: fields('id title question slides page text practice', {
      scenario: fields('schema lab title seed network config actions without instead until_ms choices', {
        allowed: MOVE,
        goal: fields('says', { parts: GOAL }),
      }),
      beats: fields('id points at label claim body subjects show in_flight logical_time', {
        choices: fields('text'),
        task: fields('how moves may_target_all settings functions', { goals: GOAL, allowed: MOVE }),
      }),
    }),
  }),
})

/** Reading a file fills in empty defaults, such as `"check": []`. They tell a student nothing. */
const isEmpty = (value: unknown) => value === '' || (Array.isArray(value) && value.length === 0)

function findForbiddenFields(value: unknown, allowed: Allowed, path = ''): string[] {
  if (allowed === true || typeof value !== 'object' || value === null) return []
  if (Array.isArray(value)) return [...new Set(value.flatMap((item) => findForbiddenFields(item, allowed, path)))]
  return Object.entries(value).flatMap(([field, inner]) => {
    const rule = allowed[field]
    return rule ? findForbiddenFields(inner, rule, `${path}.${field}`) : isEmpty(inner) ? [] : `${path}.${field}`
  })
}

async function createCopy(sections: unknown, hints?: boolean) {
  const file = { schema: 'clusterscope-lecture/1', id: 'homework', title: 'Homework', assignment: { hints }, sections }
  const assignment = await readLectureText(JSON.stringify(file))
  const text = JSON.stringify(await createStudentCopy(assignment, { loadScenario }))
  return { assignment, text, copy: await readLectureText(text) }
}

describe.each(CHAPTER_IDS)('an assignment with all stops of %s', (id) => {
  const readSections = async () => (lectureToJsonValue(await publicLecture(id)) as { sections: unknown }).sections

  test('has only the allowed fields in the students’ file and link, and keeps its items', async () => {
    const { assignment, text, copy } = await createCopy(await readSections())
    expect(findForbiddenFields(lectureToJsonValue(assignment), ALLOWED)).toContain('.sections.stops.beats.answer')
    expect(findForbiddenFields(JSON.parse(text), ALLOWED)).toEqual([])
    const link = decompressFromUrl(findShareableLectureId(copy).replace('lecture/~', ''), LECTURE_LIMITS.characters)
    expect(link.ok && findForbiddenFields(link.value, ALLOWED)).toEqual([])
    const [original, copied] = [assignment, copy].map((lecture) =>
      listAssignmentItems(lecture).map(({ id, kind, points, keyStep }) => [id, kind, points, keyStep.at]),
    )
    expect(copied).toEqual(original)
    const answers = assignment.sections.flatMap(({ stops }) =>
      stops.flatMap(({ beats, optional }) => beats.filter(({ kind }) => kind === 'answer' || optional)),
    )
    for (const { claim } of answers) expect(text).not.toContain(JSON.stringify(claim))
  })

  test('gets only the hints of its tasks in addition, if the teacher wants hints', async () => {
    const { text } = await createCopy(await readSections(), true)
    expect(findForbiddenFields(JSON.parse(text), ALLOWED)).toEqual(['.sections.stops.beats.task.hints'])
  })
})

test.each(['chord', 'quorums', 'mesos', 'mapreduce'])(
  'the copy of assignment-%s accepts each sample solution',
  async (topic) => {
    const assignment = await publicLecture(`assignment-${topic}`)
    const copy = await readLectureText(JSON.stringify(await createStudentCopy(assignment, { loadScenario })))
    const [tasks = [], copiedTasks = []] = [assignment, copy].map((lecture) =>
      listAssignmentItems(lecture).filter(({ kind }) => kind === 'task'),
    )
    for (const [i, item] of tasks.entries()) {
      const answer = await createModelTaskAnswer(await loadTaskSetup(item, { loadScenario }))
      const verdict = await gradeTaskAnswer(await loadTaskSetup(copiedTasks[i], { loadScenario }), answer)
      expect(verdict, item.id).toMatchObject({ share: 1 })
    }
  },
)

test('a built-in challenge gives the copy its goals and allowed moves, but neither its name nor its solution', async () => {
  const name = publicScenarioNames.find((other) => JSON.parse(publicText(other)).solution) as string
  const stops = [{}, { task: {} }].map((extra, i) => ({
    title: `Stop ${i}`,
    scenario: name,
    beats: [{ at: 'start', claim: 'Solve it.', ...extra }],
  }))
  const { text, copy } = await createCopy([{ title: 'Challenge', stops }])
  expect(text).not.toContain(name)
  expect(findForbiddenFields(JSON.parse(text), ALLOWED)).toEqual([])
  const { goal, allowed } = publicScenario(name)
  expect(listAssignmentItems(copy)[0]?.keyStep.task).toEqual({ goals: goal?.parts, allowed })
})

test('the copy omits hidden inputs and optional stops', async () => {
  const task = { functions: ['map'], hidden_input: 'secret input' }
  const stops = [
    { title: 'Job', scenario: 'mapreduce-word-count', beats: [{ at: 'end', claim: 'Write map.', task }] },
    { title: 'secret stop', optional: true, text: true, beats: [{ claim: 'For teachers' }] },
  ]
  expect((await createCopy([{ title: 'Jobs', stops }])).text).not.toContain('secret')
})
