import { expect, test } from 'vitest'
import { addStepToDraft } from '../../../../src/app/lecture/editor/model/addStop.ts'
import {
  chooseSelectionAfterRemoval,
  findAdjacentDropTarget,
  insertDraftSection,
  moveDraftItem,
  removeDraftItem,
  updateDraftKeyStep,
  updateDraftStop,
} from '../../../../src/app/lecture/editor/model/draftEdits.ts'
import {
  createDraftLectureStop,
  createDraftSection,
  createLectureDraft,
  draftToLecture,
  listDraftStops,
  listOriginalHeadlines,
} from '../../../../src/app/lecture/editor/model/lectureDraft.ts'
import { listLectureScreens } from '../../../../src/engine/lecture/lecture.ts'
import { idOf, outlineOf, SAMPLE_LECTURE, sampleDraft, sampleStop } from './sampleDraft.ts'

const draft = sampleDraft()
const id = (name: string) => idOf(draft, name)

test('a draft converts back to the same lecture', () => {
  expect(draftToLecture(draft)).toStrictEqual(SAMPLE_LECTURE)
})

test.each([
  ['a', 1, 'A b4 a123 B C c5'],
  ['b', 1, 'A a123 B b4 C c5'],
  ['c', -1, 'A a123 b4 B c5 C'],
  ['C', -1, 'A a123 b4 C c5 B'],
  ['A', 1, 'B A a123 b4 C c5'],
  ['1', 1, 'A a213 b4 B C c5'],
  ['3', -1, 'A a132 b4 B C c5'],
] as const)('moving %s by %i gives %s', (name, direction, expected) => {
  const target = findAdjacentDropTarget(draft, id(name), direction)
  expect(outlineOf(moveDraftItem(draft, id(name), target))).toBe(expected)
})

test.each([
  ['a', -1],
  ['c', 1],
  ['A', -1],
  ['3', 1],
  ['4', -1],
] as const)('%s cannot move by %i', (name, direction) => {
  expect(findAdjacentDropTarget(draft, id(name), direction)).toBeUndefined()
})

test.each([
  ['a', 'after', 'c', 'A b4 B C c5 a123'],
  ['c', 'before', 'A', 'A c5 a123 b4 B C'],
  ['1', 'after', '3', 'A a231 b4 B C c5'],
  ['1', 'after', '5', 'A a123 b4 B C c5'],
  ['a', 'after', '2', 'A a123 b4 B C c5'],
  ['A', 'after', 'b', 'A a123 b4 B C c5'],
  ['a', 'after', 'a', 'A a123 b4 B C c5'],
] as const)('dropping %s %s %s gives %s', (name, side, target, expected) => {
  expect(outlineOf(moveDraftItem(draft, id(name), { id: id(target), side }))).toBe(expected)
})

test.each([
  ['2', 'A a13 b4 B C c5', '3'],
  ['4', 'A a123 B C c5', 'a'],
  ['c', 'A a123 b4 B C', 'C'],
  ['A', 'B C c5', 'B'],
])('removing %s gives %s and selects %s', (name, expected, selected) => {
  expect(outlineOf(removeDraftItem(draft, id(name)))).toBe(expected)
  expect(chooseSelectionAfterRemoval(draft, id(name))).toBe(id(selected))
})

test('a new section follows the section of the selected key step', () => {
  const section = createDraftSection({ title: 'N', stops: [] })
  expect(outlineOf(insertDraftSection(draft, section, id('2')))).toBe('A a123 b4 N B C c5')
})

test.each([
  ['a', '2', 'A a1293 b4 B C c5'],
  ['n', '2', 'A a123 n9 b4 B C c5'],
  ['n', 'A', 'A a123 b4 n9 B C c5'],
])('a step of the run %s, added while %s is selected, gives %s', (run, selected, expected) => {
  expect(outlineOf(addStepToDraft(draft, createDraftLectureStop(sampleStop(run, '9')), id(selected)))).toBe(expected)
})

test('a lecture without sections gets one for its first step', () => {
  const added = addStepToDraft({ ...draft, sections: [] }, createDraftLectureStop(sampleStop('n', '9')), undefined)
  expect(listLectureScreens(added)).toHaveLength(2)
})

test('an unticked stop keeps its edits and its original headlines', () => {
  const edited = updateDraftStop(updateDraftKeyStep(draft, id('4'), { claim: 'x' }), id('b'), { optional: true })
  const reopened = createLectureDraft(draftToLecture(edited), listOriginalHeadlines(edited))
  expect(listLectureScreens(reopened)).toHaveLength(listLectureScreens(draft).length - 1)
  expect(listDraftStops(reopened)[1].beats).toMatchObject([{ claim: 'x', originalClaim: '4' }])
})
