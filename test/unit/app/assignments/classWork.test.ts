import { expect, test } from 'vitest'
import { describeClassStatus, listClassRows } from '../../../../src/app/assignments/results/classStatus.ts'
import { appendFiles, CLASS_WORK_FORMATS } from '../../../../src/app/assignments/results/classWork.ts'
import {
  countReplacedDecisions,
  editAnswerDecision,
  mergeDecisions,
  removeLapsedDecisions,
} from '../../../../src/app/assignments/results/editDecisions.ts'
import { parsePoints } from '../../../../src/app/assignments/results/parsePoints.ts'
import type { AnswerGroup } from '../../../../src/assignments/answerGroups.ts'
import { createDecisions, decideCase } from '../../../../src/assignments/decisions.ts'
import { markClass, type TeacherInput } from '../../../../src/assignments/markClass.ts'
import { type ReceivedFile, receiveFile } from '../../../../src/assignments/receiveFiles.ts'
import { selectHandIns } from '../../../../src/assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../../src/engine/lecture/lecture.ts'
import { idsOfItems } from '../../../../src/engine/text/collections.ts'
import { type Roster, readRoster } from '../../../../src/loading/readRoster.ts'
import { formatHandIn } from '../../../support/grading.ts'

const receive = (name: string, student: string, a = 'x') =>
  receiveFile({ name, content: formatHandIn(student, { a }) }, 0, async () => {})

function mark(files: readonly ReceivedFile[], input?: TeacherInput) {
  const assignment = { id: 'homework', sections: [] } as unknown as LectureDocument
  return markClass(assignment, selectHandIns(files), new Map(files.map(({ fingerprint }) => [fingerprint, []])), input)
}

const CANVAS_LIST = '\uFEFFStudent,ID,SIS User ID,Section\r\nAda,31,s1,A\r\nBen,32,s2,A\r\nCy,33,s3,A\r\n'
const { value: roster } = readRoster(CANVAS_LIST) as { value: Roster }

test('stored files and a stored class list come back unchanged, and damaged ones are refused', async () => {
  const { files, classList, decisions } = CLASS_WORK_FORMATS
  const first = [...(await receive('ada_LATE_31_901_a.json', 's1')), ...(await receive('b.json', ''))]
  const all = appendFiles(appendFiles([], first), await receive('c.json', 's3'))
  expect(all.map(({ arrival }) => arrival)).toEqual([0, 0, 1])
  expect(files.parse(files.serialize(all))).toEqual(all)
  for (const list of [{ file: 'list.csv', roster }, undefined])
    expect(classList.parse(classList.serialize(list))).toEqual(list)
  expect(() => files.parse(files.serialize(all).replace('"student":"s1"', '"student":1'))).toThrow()
  for (const format of [files, classList, decisions]) expect(() => format.parse('{}')).toThrow()
})

test('the class list shows who is late, who is missing, and who typed another ID', async () => {
  const files = [...(await receive('cy_33_903_a.json', 's9')), ...(await receive('ada_LATE_31_901_a.json', 's1'))]
  const marks = mark(files, { roster })
  expect(listClassRows(marks).map(({ id, labels }) => `${id}: ${labels[0].text}`)).toEqual([
    's1: Late',
    's2: No hand-in',
    's3: Typed the ID s9',
  ])
  expect(describeClassStatus(marks)).toEqual({
    facts: '2 of 3 students have handed in.',
    task: '1 case needs your decision.',
  })
})

test('the class list shows a stored file that cannot be read, and a status that is not understood', async () => {
  const { files } = CLASS_WORK_FORMATS
  const content = '{"schema": "clusterscope-handin/1", "assignment": "homework", "student": "s2", "answ'
  const cutOff = files.parse(files.serialize(await receiveFile({ name: 'b.json', content }, 0, async () => {})))
  const list = readRoster(
    'ID,Naam,ID-nummer,Status,Cijfer,Maximum,Gewijzigd (cijfer)\nNr 1,Ada,s1,2 uren te laat,,9,-\nNr 2,Ben,s2,,,9,-',
  ) as { value: Roster }
  const marks = mark([...(await receive('a.json', 's1')), ...cutOff], { roster: list.value })
  expect(listClassRows(marks).map(({ labels }) => labels[0].text)).toEqual(['2 uren te laat', 'File cannot be read'])
})

test('neither of two hand-ins with one ID counts until one is chosen, and a third cancels the choice', async () => {
  const files = (await Promise.all([receive('x', 's1'), receive('y', 'S1', 'y'), receive('z', 's2')])).flat()
  const { students, cases } = mark(files)
  expect(idsOfItems(students)).toEqual(['s2'])
  const decisions = decideCase(createDecisions('homework'), cases[0], cases[0].options[1].counted)
  expect(idsOfItems(mark(files, { decisions }).students)).toEqual(['S1', 's2'])
  expect(idsOfItems(mark([...files, ...(await receive('w', ' s1', 'w'))], { decisions }).students)).toEqual(['s2'])
})

const NONE = createDecisions('homework')
const createGroup = (key: string, max = 2, score = 0) =>
  ({
    itemId: 'a',
    key,
    text: key,
    max,
    grade: { id: 'a', score, max, reason: '' },
    students: [],
  }) as unknown as AnswerGroup
const decide = (points: Record<string, number>) =>
  Object.entries(points).reduce(
    (all, [key, value]) => editAnswerDecision(all, createGroup(key), { points: value }),
    NONE,
  )

test('a comment does not bring back points that a corrected answer key has outranked', () => {
  const [commented] = editAnswerDecision(decide({ x: 1 }), createGroup('x', 2, 2), { comment: 'Right' }).answers
  expect([commented.points, commented.comment]).toEqual([undefined, 'Right'])
})

test('a comment keeps the share of the points, also after the item’s points have changed', () => {
  const commented = editAnswerDecision(decide({ x: 1 }), createGroup('x', 5), { comment: 'Why?' })
  expect(commented.answers).toMatchObject([{ points: 2.5, max: 5, comment: 'Why?' }])
  const [withoutPoints] = editAnswerDecision(commented, createGroup('x', 5), { points: undefined }).answers
  expect([withoutPoints.points, withoutPoints.comment]).toEqual([undefined, 'Why?'])
})

test('a file of decisions replaces only the decisions that it also makes', () => {
  const [own, added] = [decide({ x: 1, y: 1, z: 1 }), decide({ y: 1, z: 2 })]
  expect(mergeDecisions(own, added)).toEqual(decide({ x: 1, y: 1, z: 2 }))
  expect(countReplacedDecisions(own, added)).toBe(1)
})

test('deleting lapsed decisions keeps a decision that another tab has just made', () => {
  expect(removeLapsedDecisions(decide({ x: 1, y: 1, z: 2 }), decide({ x: 1, y: 1 }), decide({ y: 1 }))).toEqual(
    decide({ y: 1, z: 2 }),
  )
})

test('points are read with a decimal point or comma, and never guessed', () => {
  expect(['1.5', ' 1,5', '−2', '.5'].map(parsePoints)).toEqual([1.5, 1.5, -2, 0.5])
  for (const text of ['', '1,000', '1e2', '1 2', '-', '2x']) expect(parsePoints(text)).toBeUndefined()
})
