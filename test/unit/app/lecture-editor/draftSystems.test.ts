/** @module-tag slow */
import { expect, test } from 'vitest'
import { listSystemsOfDraft } from '../../../../src/app/lecture/editor/draftSystems.ts'
import {
  createLectureDraft,
  draftToLecture,
  EMPTY_LECTURE,
} from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { createOwnRunStop } from '../../../../src/app/lecture/editor/ownRunStop.ts'
import type { ProblemUse } from '../../../../src/app/practice/own/ownProblemDraft.ts'
import { createStopOfProblem } from '../../../../src/app/practice/own/problemStops.ts'
import { serializeLecture } from '../../../../src/engine/lecture/lecture.ts'
import type { LectureStopWithOptionalId } from '../../../../src/engine/lecture/lectureIds.ts'
import type { Scenario } from '../../../../src/engine/scenario/scenario.ts'
import { findById } from '../../../../src/engine/text/collections.ts'
import { checkLectureClaims } from '../../../../src/page-models/checkLecture.ts'
import { fillFields, type ProblemFieldTexts, readForm, solveTypedProblem } from '../../../../src/problems/definition.ts'
import { EXERCISE_TYPES } from '../../../../src/problems/exerciseTypes.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../../../src/problems/systemLessons.ts'
import { readLectureText } from '../../../support/lectures.ts'

const RING = { m: '7', nodes: 'N10, N37, N41, N70, N93, N118', firstFinger: '1' }
const OTHER_RING = { m: '4', nodes: '2, 5, 9' }

async function createStop(typeId: string, use: ProblemUse, typed: ProblemFieldTexts) {
  const type = findById(EXERCISE_TYPES, typeId)
  const definition = await type.loadExercise()
  const values = fillFields(definition, typed)
  const { problem } = solveTypedProblem(definition, values)
  return use === 'run' && !problem.scenario ? [] : [await createStopOfProblem({ use, type, own: { values }, problem })]
}

const createDraft = (stops: LectureStopWithOptionalId[]) =>
  createLectureDraft({ ...EMPTY_LECTURE, sections: [{ title: 'Section', stops }] })

async function expectTrueHeadlines(stops: LectureStopWithOptionalId[]) {
  const lecture = await readLectureText(serializeLecture(draftToLecture(createDraft(stops))))
  expect(await checkLectureClaims(lecture, async (scenario) => scenario as Scenario)).toEqual([])
}

test.each(EXERCISE_TYPES)('$id can be added as a solution, a run and a question', async ({ id }) => {
  const stops = await Promise.all((['solution', 'run', 'question'] as const).map((use) => createStop(id, use, {})))
  await expectTrueHeadlines(stops.flat())
})

test.each(['chord-owner', 'chord-fingers', 'chord-lookup', 'chord-join', 'chord-join-fingers', 'chord-fail'])(
  'each kind of stop for %s gives the typed ring back',
  async (id) => {
    for (const use of ['solution', 'run', 'question'] as const) {
      const systems = await listSystemsOfDraft(createDraft(await createStop(id, use, RING)), undefined)
      expect(systems, use).toMatchObject([{ topic: 'chord', label: `Ring of ${RING.nodes}`, texts: RING }])
    }
  },
)

test.each(Object.keys(SYSTEM_LESSONS).filter((name) => SYSTEM_LESSONS[name].topic === 'chord'))(
  'a stop of the lesson %s gives the typed ring back',
  async (name) => {
    const form = await loadSystemLessonForm(SYSTEM_LESSONS[name])
    const texts = { ...RING, rule: 'atMostKey', keys: 'K20, K42, K100' }
    const stops = [await createOwnRunStop(readForm(form, fillFields(form, texts)).value)]
    await expectTrueHeadlines(stops)
    expect(await listSystemsOfDraft(createDraft(stops), undefined)).toMatchObject([{ texts }])
  },
)

test('each system is listed once, and the last one before the new stop is first', async () => {
  const draft = createDraft([
    ...(await createStop('chord-owner', 'question', RING)),
    ...(await createStop('chord-join', 'solution', { ...RING, nodes: RING.nodes.replaceAll(' ', '') })),
    ...(await createStop('chord-join', 'question', OTHER_RING)),
    {
      kind: 'page',
      title: 'Example',
      page: 'chord/exercise',
      beats: [{ kind: 'plain', at: '', claim: '', check: [] }],
    },
  ])
  const listBits = async (selected: string) => (await listSystemsOfDraft(draft, selected)).map(({ texts }) => texts.m)
  const [section] = draft.sections
  expect(await listBits(section.stops[1].id)).toEqual(['7', '4'])
  expect(await listBits(section.stops[3].id)).toEqual(['4', '7'])
  expect(await listBits(section.id)).toEqual(['4', '7'])
})

test('systems with the same description are told apart by their stops', async () => {
  const draft = createDraft([
    ...(await createStop('chord-owner', 'question', OTHER_RING)),
    ...(await createStop('chord-join', 'question', { ...OTHER_RING, m: '5' })),
  ])
  expect((await listSystemsOfDraft(draft, undefined)).map(({ label }) => label)).toEqual([
    'Ring of nodes 2, 5, 9, as in “Join”',
    'Ring of nodes 2, 5, 9, as in “Key ownership”',
  ])
})
