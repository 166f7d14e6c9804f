import { expect, it } from 'vitest'
import { gradeProblemAnswer } from '../../../src/assignments/gradeProblem.ts'
import { expectPercentage } from '../../../src/problems/problem.ts'
import { loadGenerator } from '../../property/problems/support.ts'

/** A file of 540 MB, in blocks of 128 MB with 3 replicas. */
const SEED = 453569
const RIGHT = ['5', '28', '1620', 'w4, w7, w8']

const gradeAnswer = async (answer: unknown) =>
  gradeProblemAnswer((await loadGenerator('hdfs-placement'))(SEED), answer, true)
const grade = (entries: string[]) => gradeAnswer({ seed: SEED, entries })

it('a unit and a calculation cost no points', async () => {
  expect(await grade(['5', '28 MiB', '3*540 = 1620', 'w4, w7, w8'])).toEqual({
    share: 1,
    answer: '5; 28; 1620; w4, w7, w8',
    reason: 'Correct.',
  })
})

it.each([
  [1, '28 GB', '“28 GB” cannot be read'],
  [2, 'three times the size of the whole file', '“three times the size of the whole file” cannot be read'],
  [3, 'w1, w1, w1', '“w1, w1, w1” cannot be read'],
  [0, `${'5'.padEnd(500)}0`, '501 characters'],
])('an unreadable entry %i is undecided, and the other entries count', async (index, entry, reason) => {
  expect(await grade(RIGHT.with(index, entry))).toMatchObject({
    share: 0.75,
    undecided: true,
    reason: expect.stringContaining(reason),
  })
})

it.each([[RIGHT.with(1, ' ')], [RIGHT.slice(0, 3)], [RIGHT.with(1, '100')]])('%j is decided', async (entries) => {
  const { share, undecided } = await grade(entries)
  expect([share, undecided]).toEqual([0.75, undefined])
})

it.each([
  '5',
  { entries: RIGHT },
  { seed: SEED, entries: [5] },
  { seed: SEED, entries: [...RIGHT, '1'] },
  { seed: 1, entries: RIGHT },
])('the answer %j is undecided', async (answer) =>
  expect(await gradeAnswer(answer)).toMatchObject({ share: 0, undecided: true }),
)

it('the feedback explains every wrong part', async () => {
  const problem = (await loadGenerator('chord-fingers'))(4821)
  const values = problem.parts.map(({ expected }, i) => Number(expected) + (i < 4 ? 1 : 0))
  const { reason } = gradeProblemAnswer(problem, { seed: 4821, entries: values.map(String) }, true)
  for (const [i, { label, expected, diagnose, explanation }] of problem.parts.entries()) {
    const feedback = `“${label}”, the correct answer is ${String(expected)}, not “${values[i]}”. ${diagnose(values[i]) ?? explanation}`
    expect(reason.includes(i < 4 ? feedback : `“${label}”`), label).toBe(i < 4)
  }
})

it.each([
  ['25', 1, undefined],
  ['0.25', 0, true],
  ['1/4 = 0.25', 0, true],
  ['0.25%', 0, undefined],
  ['0.5', 0, undefined],
])('for 25 percent, the entry %s earns %i, and only the right fraction is undecided', (entry, share, undecided) => {
  const problem = { seed: 1, parts: [{ label: 'Share (%)', explanation: '', ...expectPercentage(0.25) }] }
  const verdict = gradeProblemAnswer(problem, { seed: 1, entries: [entry] }, false)
  expect([verdict.share, verdict.undecided]).toEqual([share, undecided])
})
