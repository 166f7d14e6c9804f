import { expect, test } from 'vitest'
import { findStudyLinkOfProblemType } from '../../../src/app/practice/exam/StudyLink.tsx'
import { QUIZ_FORMATS } from '../../../src/problems/export/quizFormats.ts'
import { generateProblemVariants } from '../../../src/problems/export/variants.ts'
import { withoutProblemHints } from '../../../src/problems/hints.ts'
import {
  formatMockExamPath,
  generateMockExam,
  MOCK_EXAM_PATH,
  parseMockExamPlan,
  planMockExam,
} from '../../../src/problems/mockExam.ts'
import { PROBLEM_TYPES } from '../../../src/problems/problemTypes.ts'
import { createMadeUpType, MADE_UP_TYPES } from '../../support/madeUpProblems.ts'

const [a, b, added] = ['a', 'b', 'added'].map((id) => createMadeUpType(id, []))

// A class shares the link, so these problems must never change. Seeds 2n and 2n + 1 of a made-up type are one problem.
test('a link gives the same problems, without repeats, after a release adds a type', async () => {
  for (const known of [
    [a, b],
    [added, a, b],
  ]) {
    const plan = parseMockExamPlan('10/5/b/a', known)
    const problems = plan.ok ? await generateMockExam(plan.value) : []
    expect(problems.map(({ problem }) => problem.type + problem.seed)).toEqual(['b10', 'a10', 'b12', 'a12', 'b14'])
  }
})

test('an exam covers as many topics as it can, and its link names the same exam', () => {
  const topicCount = new Set(PROBLEM_TYPES.map(({ topic }) => topic)).size
  for (const length of [5, 10, 20]) {
    const plan = planMockExam(PROBLEM_TYPES, length, 4821)
    expect(new Set(plan.types.map(({ topic }) => topic)).size).toBe(Math.min(length, topicCount))
    const link = formatMockExamPath(plan).slice(MOCK_EXAM_PATH.length + 1)
    expect(parseMockExamPlan(link, PROBLEM_TYPES)).toEqual({ ok: true, value: plan })
  }
})

test.each(['1/5', '1/5/', '-1/5/a', '1/0/a', '1/21/a', '1/5/a/a', '1/5/c', '1/5/__proto__', `${'9'.repeat(20)}/5/a`])(
  'the link %s is refused',
  (link) => expect(parseMockExamPlan(link, [a, b]).ok).toBe(false),
)

test('every type links to its chapter, or else to a lesson', () => {
  const links = Object.fromEntries(PROBLEM_TYPES.map((type) => [type.id, findStudyLinkOfProblemType(type)?.href]))
  expect(Object.values(links)).not.toContain(undefined)
  expect(links).toMatchObject({
    'hdfs-placement': '#/chapter-hdfs/study',
    'mapreduce-shuffle': '#/chapter-mapreduce/study',
    'quorum-overlap': '#/chapter-quorums/study',
    'clocks-timestamps': '#/custom/custom-logical-clocks',
  })
})

test('the worksheet has no answers, and the answer key has no blanks', async () => {
  const groups = await generateProblemVariants({ types: MADE_UP_TYPES, count: 1, firstSeed: 1 })
  const files = [QUIZ_FORMATS.worksheet, QUIZ_FORMATS['answer-key'], QUIZ_FORMATS.html].map(({ write }) =>
    String(write(groups)),
  )
  expect(files.map((html) => [html.includes('<table>'), html.includes('Reason')])).toEqual([
    [true, false],
    [false, true],
    [true, true],
  ])
})

test('an exam omits the hints, and its review draws an unanswered problem', { tags: ['slow'] }, async () => {
  for (const { type, problems } of await generateProblemVariants({ types: PROBLEM_TYPES, count: 5, firstSeed: 1 })) {
    for (const problem of problems) {
      const { rules, prompt } = withoutProblemHints(problem)
      expect(problem.hints?.length, type.id).toBeGreaterThan(0)
      for (const hint of problem.hints) expect(rules + prompt, type.id).not.toContain(hint)
      expect(JSON.stringify(problem.draw([])), type.id).not.toMatch(/undefined|NaN/)
    }
  }
})
