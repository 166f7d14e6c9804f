/** @module-tag slow */

import { beforeEach, expect, test } from 'vitest'
import {
  editKeyStep,
  finishTyping,
  startDraft,
  undoDraftEdit,
  useLectureEditor,
} from '../../../../src/app/lecture/editor/editorStore.ts'
import { createLectureDraft, draftToLecture } from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { findChosenChoice } from '../../../../src/assignments/choices.ts'
import { gradeQuestion } from '../../../../src/assignments/gradeQuestion.ts'
import { findSeedOfAnswer, getSeedOfProblem, listAssignmentItems } from '../../../../src/assignments/items.ts'
import { createStudentCopy } from '../../../../src/assignments/studentCopy.ts'
import { withKinds } from '../../../../src/loading/screenKinds.ts'

const choices = ['2 hops', '3 hops', '4 hops'].map((text, i) => ({ text, correct: i === 0, explanation: '' }))
const stops = [
  { title: 'Question', text: true, beats: [{ id: 'question', at: '', claim: 'How many?', check: [], choices }] },
  { title: 'Problem', practice: 'chord-fingers', beats: [{ id: 'problem', at: '', claim: 'Solve.', check: [] }] },
].map(withKinds)

const readAssignment = () => draftToLecture(useLectureEditor.getState().draft)
const readItem = (index: number) => listAssignmentItems(readAssignment())[index]
const grade = (answer: string) => {
  const { share, undecided } = gradeQuestion(readItem(0).keyStep, answer)
  return undecided ? 'undecided' : share
}
const editChoices = (change, field?: string) =>
  editKeyStep('question', { choices: change(readItem(0).keyStep.choices) }, field)

function retype(index: number, text: string) {
  for (let length = 0; length <= text.length; length++)
    editChoices((old) => old.with(index, { ...old[index], text: text.slice(0, length) }), 'field')
  finishTyping()
}

beforeEach(() => {
  localStorage.clear()
  const assignment = { schema: 'clusterscope-lecture/1', id: 'homework', title: 'Homework', assignment: {} }
  startDraft(createLectureDraft({ ...assignment, sections: [{ title: 'Section', stops }] }))
})

test('every finished wording of a choice keeps its points, and no half-typed wording is recorded', () => {
  retype(0, 'Two hops')
  retype(0, 'Exactly two hops')
  retype(1, 'Three hops')
  expect(['2 hops', 'Two hops', 'Exactly two hops', '3 hops', 'Two'].map(grade)).toEqual([1, 1, 1, 0, 'undecided'])
})

test('the old wording still counts if the typing passes through it', () => {
  retype(0, '2 hops at most')
  expect(grade('2 hops')).toBe(1)
})

test('a changed answer key regrades the earlier wordings', () => {
  retype(1, 'Three hops')
  editChoices((old) => old.map((choice, i) => ({ ...choice, correct: i === 1 })))
  expect(['2 hops', '3 hops'].map(grade)).toEqual([0, 1])
})

test('a wording that Undo takes back still counts, because students may have seen it', () => {
  editChoices((old) => old.slice(0, 2))
  retype(0, 'Two hops')
  undoDraftEdit()
  undoDraftEdit()
  expect(readItem(0).keyStep.choices.map(({ text }) => text)).toEqual(['2 hops', '3 hops', '4 hops'])
  expect(grade('Two hops')).toBe(1)
})

test('a wording that was typed into the wrong choice and undone keeps its meaning', () => {
  retype(0, 'Two hops')
  for (const mistake of ['2 hops', 'Two hops']) {
    retype(1, mistake)
    undoDraftEdit()
  }
  expect(grade('2 hops')).toBe(1)
})

test('an answer is undecided if its choice was removed, or took over the wording of another choice', () => {
  for (const [index, text] of ['3 hops', '4 hops', '5 hops'].entries()) retype(index, text)
  expect(['2 hops', '3 hops', '4 hops'].map(grade)).toEqual(['undecided', 1, 0])
  editChoices((old) => old.slice(0, 2))
  expect(grade('5 hops')).toBe('undecided')
})

test('the students’ copy recognizes an earlier wording without showing it, and has no earlier seed', async () => {
  retype(0, 'Two hops')
  editKeyStep('problem', { at: '4821' })
  editKeyStep('problem', { at: '' })
  const copy = await createStudentCopy(readAssignment(), {})
  expect(JSON.stringify(copy.sections)).not.toMatch(/2 hops|"4821"/)
  expect(findChosenChoice(withKinds(copy.sections[0].stops[0]).beats[0], '2 hops').text).toBe('Two hops')
})

test('after personal numbers are switched off, only the student’s own earlier problem still counts', () => {
  const [own, other] = ['ada', 'ben'].map((id) => getSeedOfProblem('homework', readItem(1), id))
  editKeyStep('problem', { at: '4821' })
  const seeds = [own, other, 4821].map((seed) => findSeedOfAnswer('homework', readItem(1), 'ada', { seed }))
  expect(seeds).toEqual([own, 4821, 4821])
})
