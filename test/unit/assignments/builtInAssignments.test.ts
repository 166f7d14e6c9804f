import { describe, expect, test } from 'vitest'
import {
  addAssignmentSections,
  createAssignmentDraft,
  toAssignmentSection,
} from '../../../src/app/assignments/teacher/assignmentDraft.ts'
import { BUILT_IN_ASSIGNMENTS } from '../../../src/app/assignments/teacher/builtInAssignments.ts'
import {
  listItemOffers,
  STANDALONE_CHAPTER_ITEMS,
  TOPICS_WITH_ITEMS,
} from '../../../src/app/assignments/teacher/itemOffers.ts'
import { updateDraftKeyStep, updateDraftStop } from '../../../src/app/lecture/editor/model/draftEdits.ts'
import { createLectureDraft, draftToLecture } from '../../../src/app/lecture/editor/model/lectureDraft.ts'
import { gradeHandIns } from '../../../src/assignments/grade.ts'
import { hasPersonalNumbers, listAssignmentItems } from '../../../src/assignments/items.ts'
import { createModelHandIn } from '../../../src/assignments/modelAnswers.ts'
import { findAssignmentProblems } from '../../../src/assignments/replayability.ts'
import { serializeHandIn } from '../../../src/engine/lecture/handIn.ts'
import { serializeLecture } from '../../../src/engine/lecture/lecture.ts'
import { serializeScenario } from '../../../src/engine/scenario/parse.ts'
import { idsOfItems } from '../../../src/engine/text/collections.ts'
import { loadScenarioFromText } from '../../../src/library/loadScenario.ts'
import { ASSIGNMENT_IDS, publicLecture, readLectureText } from '../../support/lectures.ts'
import { publicText } from '../../support/scenarios.ts'

const options = {
  loadScenario: (scenario) =>
    loadScenarioFromText(typeof scenario === 'string' ? publicText(scenario) : serializeScenario(scenario)),
}

const saveAndRead = (draft) => readLectureText(serializeLecture(draftToLecture(draft)))

async function expectFullMarksForModelAnswers(assignment) {
  expect(await findAssignmentProblems(assignment, options)).toEqual([])
  const content = serializeHandIn(await createModelHandIn(assignment, 's123', options))
  const { students } = await gradeHandIns(assignment, [{ name: 'model.json', content }], options)
  expect(students[0].items.filter(({ score, max }) => score < max)).toEqual([])
  expect(students[0].score).toBeGreaterThan(0)
}

describe('the built-in assignments', () => {
  test('the Teach page lists every file', () => {
    expect(idsOfItems(BUILT_IN_ASSIGNMENTS).toSorted()).toEqual(ASSIGNMENT_IDS.toSorted())
  })

  test.for(ASSIGNMENT_IDS)('%s has personal numbers, questions and at least two guided tasks', async (id) => {
    const items = listAssignmentItems(await publicLecture(id))
    const tasks = items.flatMap(({ keyStep }) => keyStep.task ?? [])
    expect(items.filter(hasPersonalNumbers).length).toBeGreaterThanOrEqual(2)
    expect(items.filter(({ kind }) => kind === 'question').length).toBeGreaterThanOrEqual(2)
    expect(tasks.length).toBeGreaterThanOrEqual(2)
    expect(tasks.filter(({ how, hints, goals }) => !how || !hints || !goals.every(({ misses }) => misses))).toEqual([])
  })

  test.for(ASSIGNMENT_IDS)('the model answers to %s earn full marks', async (id) => {
    await expectFullMarksForModelAnswers(await publicLecture(id))
  })

  test('functions that only print the expected output fail on the hidden input', async () => {
    const assignment = await publicLecture('assignment-mapreduce')
    const functions = {
      map: "(file, line) => { emit('cart', 3); emit('shop', 1) }",
      reduce: '(page, values) => { emit(page, values[0]) }',
    }
    const model = await createModelHandIn(assignment, 's123', options)
    const content = serializeHandIn({ ...model, answers: { 'task-count-server-errors': { functions } } })
    const { students } = await gradeHandIns(assignment, [{ name: 'constant.json', content }], options)
    expect(students[0].items.find(({ id }) => id === 'task-count-server-errors')).toMatchObject({
      score: 0,
      reason: expect.stringMatching(/input/),
    })
  })
})

describe('a new assignment', async () => {
  const offersByTopic = await Promise.all(TOPICS_WITH_ITEMS.map((topic) => listItemOffers(topic, publicLecture)))
  const problems = offersByTopic[0].filter(({ kind }) => kind === 'problem')
  const createDraft = (isPersonal = true) =>
    createAssignmentDraft('Homework', [toAssignmentSection('Quorums', problems, isPersonal)])

  test('every item that the dialog offers can be graded', { timeout: 60_000 }, async () => {
    const offers = offersByTopic.flat()
    const draft = createAssignmentDraft('Everything', [toAssignmentSection('All', offers, true)])
    expect(new Set(idsOfItems(offers)).size).toBe(offers.length)
    expect(idsOfItems(offers)).toEqual(expect.arrayContaining(Object.values(STANDALONE_CHAPTER_ITEMS).flat()))
    await expectFullMarksForModelAnswers(await saveAndRead(draft))
  })

  test('has its own ID, and keeps all IDs through edits and saving', async () => {
    const draft = createDraft()
    const [first] = listAssignmentItems(draft)
    const retyped = updateDraftStop({ ...draft, title: 'Week 3' }, first.stop.id, { practice: 'chord-join' })
    const edited = updateDraftKeyStep(retyped, first.id, { claim: 'Another headline', points: 7 })
    const reopened = await saveAndRead(createLectureDraft(await saveAndRead(edited)))
    expect(createDraft().id).not.toBe(draft.id)
    expect(reopened.id).toBe(draft.id)
    expect(idsOfItems(listAssignmentItems(reopened))).toEqual(idsOfItems(listAssignmentItems(draft)))
    expect(listAssignmentItems(reopened)[0].points).toBe(7)
  })

  test.for([true, false])('has personal numbers: %s', async (isPersonal) => {
    const items = listAssignmentItems(await saveAndRead(createDraft(isPersonal)))
    expect(items.map(hasPersonalNumbers)).toEqual(problems.map(() => isPersonal))
  })

  test('gets added items in the section of their topic', () => {
    const added = ['Chord', 'Quorums'].map((title) => toAssignmentSection(title, problems.slice(0, 1), true))
    const { sections } = addAssignmentSections(createDraft(), added)
    expect(sections.map(({ title, stops }) => [title, stops.length])).toEqual([
      ['Quorums', problems.length + 1],
      ['Chord', 1],
    ])
  })
})
