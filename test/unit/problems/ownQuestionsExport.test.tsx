import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import type { OwnQuizQuestion } from '../../../src/problems/export/ownQuestionHtml.ts'
import { formatOwnQuestionsForMoodle } from '../../../src/problems/export/ownQuestionsMoodle.ts'
import { createQtiPackageOfOwnQuestions } from '../../../src/problems/export/ownQuestionsQti.ts'
import { OWN_QUESTIONS } from '../../support/ownQuestions.ts'

const questions: OwnQuizQuestion[] = Object.entries(OWN_QUESTIONS).map(([name, question]) => ({
  name,
  points: 2,
  choices: [],
  ...question,
}))

const parseXml = (text: string) => new DOMParser().parseFromString(text, 'application/xml')

const listTexts = (parent: ParentNode, selector: string) =>
  [...parent.querySelectorAll(selector)].map(({ textContent }) => textContent)

const readMoodle = (some: readonly OwnQuizQuestion[]) =>
  [...parseXml(formatOwnQuestionsForMoodle('Sheet', some)).querySelectorAll('question')].slice(1)

test('Moodle gets a question of the matching type for each kind of answer', () => {
  const all = readMoodle(questions)
  const [hops, path, moved, name, , faults] = all
  expect(all.map((question) => question.getAttribute('type'))).toEqual([
    'numerical',
    'shortanswer',
    'shortanswer',
    'shortanswer',
    'essay',
    'multichoice',
  ])
  expect(listTexts(hops, 'defaultgrade, answer > *')).toEqual(['2', '5', '0.5'])
  expect(listTexts(path, 'answer > text')).toEqual(expect.arrayContaining(['2, 14, 2', '2 → 14 → 2']))
  expect(listTexts(moved, 'answer > text')).toContain('{6, 7}')
  expect(listTexts(name, 'answer > text')).toEqual(['finger table', 'routing table'])
  expect(listTexts(faults, 'single')).toEqual(['false'])
  expect([...faults.querySelectorAll('answer')].map((one) => one.getAttribute('fraction'))).toEqual([
    '50',
    '50',
    '-100',
  ])
})

test('the teacher’s text stays text, and a formula stays a formula', () => {
  const claim = 'Is <b>x</b> *below* $a<b$?'
  const entry = { kind: 'text', correct: ['a*b'] } as const
  const [question] = readMoodle([{ name: '<i>', points: 1, choices: [], claim, entry, hasFormulas: true }])
  expect(listTexts(question, 'name > text, questiontext > text, answer > text')).toEqual([
    '<i>',
    '<p>Is &lt;b&gt;x&lt;/b&gt; below \\(a&lt;b\\)?</p>',
    'a\\*b',
  ])
})

test('a QTI quiz has the range of a number, the exact selection, and no score for an essay', () => {
  const image = { src: 'data:image/png;base64,AQID', alt: 'A ring' }
  const files = unzipSync(
    createQtiPackageOfOwnQuestions('Sheet', questions.with(0, { ...questions[0], body: { image } })),
  )
  const read = (pattern: RegExp) => Object.entries(files).find(([path]) => pattern.test(path))?.[1] as Uint8Array
  const [hops, , , name, explain, faults] = parseXml(strFromU8(read(/\/clusterscope_\w+\.xml$/))).querySelectorAll(
    'item',
  )
  expect(listTexts(hops, 'vargte, varlte')).toEqual(['4.5', '5.5'])
  expect(listTexts(name, 'varequal')).toEqual(['finger table', 'routing table'])
  expect(listTexts(explain, 'setvar')).toEqual([])
  expect(listTexts(faults, 'and > varequal')).toEqual([expect.stringMatching(/_0$/), expect.stringMatching(/_1$/)])
  expect(listTexts(faults, 'and > not')).toEqual([expect.stringMatching(/_2$/)])
  expect([...read(/^images\/\w+\.png$/)]).toEqual([1, 2, 3])
  expect(strFromU8(read(/assessment_meta/))).toContain('<points_possible>12</points_possible>')
})
