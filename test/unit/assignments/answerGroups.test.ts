import { expect, test } from 'vitest'
import type { AnswerGroup } from '../../../src/assignments/answerGroups.ts'
import { createDecisions, decideAnswer } from '../../../src/assignments/decisions.ts'
import { markHandIns } from '../../../src/assignments/grade.ts'
import type { ClassMarks } from '../../../src/assignments/markClass.ts'
import { formatHandIn, LOADING } from '../../support/grading.ts'
import { readLectureText } from '../../support/lectures.ts'
import { formatOwnQuestions, OWN_QUESTIONS } from '../../support/ownQuestions.ts'

const assignment = await readLectureText(formatOwnQuestions(OWN_QUESTIONS, { id: 'homework', assignment: {} }))
const NONE = createDecisions('homework')
const TEXTS = ['the JobTracker', '“The Job Tracker”.', 'the jobtracker!', '(the JobTracker)']

function mark(item: string, answers: readonly string[], decisions = NONE): Promise<ClassMarks> {
  const files = answers.map((answer, i) => ({ name: `${i}.json`, content: formatHandIn(`s${i}`, { [item]: answer }) }))
  return markHandIns(assignment, files, { ...LOADING, decisions })
}

const listScores = ({ students }: ClassMarks) =>
  students.map(({ items, score }) => (items.some(({ undecided }) => undecided) ? 'undecided' : score))

async function decideFirstGroup(item: string, answers: readonly string[]): Promise<ClassMarks> {
  const [group] = (await mark(item, answers)).answers
  return mark(item, answers, decideAnswer(NONE, group as AnswerGroup, { points: 1 }))
}

const EARLIER_KEYS = {
  'the jobtracker': '1005ea806f9d3d0baf4debf38894ec1f',
  '“the job tracker”.': 'e15e53bb1f2cd38bef97dc0e6eaf3cd1',
  '2, 14': 'f6826bd97bc00b7c4f41fbb3dd713562',
}

/** Returns a decision as version 1.1 stored it. */
const createEarlierDecision = (item: string, text: keyof typeof EARLIER_KEYS, student: string, points: number) => ({
  item,
  answer: EARLIER_KEYS[text],
  text,
  students: [student],
  points,
  max: 1,
  automatic: 0,
})

test('one decision marks all spellings of an unmatched short text', async () => {
  expect(listScores(await decideFirstGroup('name', TEXTS))).toEqual([1, 1, 1, 'undecided'])
})

test('a decision on an ambiguous list does not mark one of its readings', async () => {
  const marks = await decideFirstGroup('path', ['2, 1,536', '2 , 1,536', '2, 1, 536'])
  expect(listScores(marks)).toEqual([1, 1, 0])
})

test('decisions of version 1.1 mark the same students as before', async () => {
  const answers = [
    createEarlierDecision('name', 'the jobtracker', 's0', 1),
    createEarlierDecision('name', '“the job tracker”.', 's1', 0.5),
  ]
  const texts = await mark('name', TEXTS, { ...NONE, answers })
  expect([listScores(texts), texts.lapsed]).toEqual([[1, 0.5, 'undecided', 'undecided'], []])
  const lists = await mark('path', ['2,14', '2, 14'], {
    ...NONE,
    answers: [createEarlierDecision('path', '2, 14', 's0', 0.5)],
  })
  expect([listScores(lists), lists.lapsed]).toEqual([[0.5, 0.5], []])
})
