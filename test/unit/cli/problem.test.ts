import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, inject, onTestFinished, test } from 'vitest'
import { parseProblemRequest } from '../../../src/cli/problem.ts'
import { InputError } from '../../../src/library/inputError.ts'
import { QUIZ_FORMATS } from '../../../src/problems/export/quizFormats.ts'
import { generateProblemVariants } from '../../../src/problems/export/variants.ts'
import { PROBLEM_TYPES } from '../../../src/problems/problemTypes.ts'

function problem(args: string[], TZ = 'UTC') {
  const { status, stdout, stderr } = spawnSync(process.execPath, [inject('cli'), 'problem', ...args], {
    env: { ...process.env, TZ },
  })
  return { status, stdout, stderr: String(stderr) }
}

const jsonLinesOf = (args: string[]) =>
  String(problem(args).stdout)
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))

function createFolder() {
  const folder = mkdtempSync(join(tmpdir(), 'clusterscope-problem-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return folder
}

test('a zip is not written to a terminal', () => {
  expect(() => parseProblemRequest('all', { format: 'qti' }, true)).toThrow(InputError)
  expect(parseProblemRequest('all', { format: 'qti' }, false).output).toBe('-')
  expect(parseProblemRequest('all', { format: 'qti', output: 'quiz.zip' }, true).output).toBe('quiz.zip')
  expect(parseProblemRequest('all', { format: 'moodle' }, true).output).toBe('-')
})

test('a quiz gets a secret seed, and a worksheet gets the same seed as its answer key', () => {
  const seedOf = (options) => parseProblemRequest('all', options, false).firstSeed
  expect(Math.min(seedOf({ format: 'moodle' }), seedOf({ format: 'qti' }))).toBeGreaterThanOrEqual(1e9)
  expect(seedOf({ format: 'moodle', seed: '7' })).toBe(7)
  expect(seedOf({ format: 'worksheet' })).toBe(seedOf({ format: 'answer-key' }))
})

describe('problem', { tags: ['slow'] }, () => {
  test('lists the types', () => {
    expect(jsonLinesOf([]).map(({ type }) => type)).toEqual(PROBLEM_TYPES.map(({ id }) => id))
  })

  test('prints exactly the documented fields of the problem with the seed', async () => {
    const lines = jsonLinesOf(['all', '--seed', '0'])
    for (const [index, { id, load }] of PROBLEM_TYPES.entries()) {
      const { prompt, given, answer, scenario } = (await load())(0)
      expect(lines[index]).toEqual({ type: id, seed: 0, prompt, given, answer, scenario })
    }
  })

  test('--count prints one line for each different problem', () => {
    const lines = jsonLinesOf(['chord-fingers', '--seed', '7', '--count', '3'])
    expect(lines.map(({ seed }) => seed)).toEqual([7, 8, 9])
    expect(jsonLinesOf(['chord-fingers', '--seed', '9'])).toEqual([lines[2]])
  })

  test('without --seed, a quiz has problems that students cannot predict', () => {
    const exportQuiz = () => String(problem(['chord-fingers', '--format', 'moodle']).stdout)
    expect(exportQuiz()).not.toBe(exportQuiz())
  })

  let groups: Awaited<ReturnType<typeof generateProblemVariants>> | undefined
  test.each(Object.keys(QUIZ_FORMATS))(
    '--format %s writes the same bytes anywhere, in any time zone',
    async (format) => {
      groups ??= await generateProblemVariants({ types: PROBLEM_TYPES, count: 2, firstSeed: 1 })
      const expected = Buffer.from(QUIZ_FORMATS[format].write(groups))
      const args = ['all', '--seed', '1', '--count', '2', '--format', format]
      expect(problem(args, 'Asia/Tokyo').stdout.equals(expected)).toBe(true)
    },
  )

  test('--output writes the bytes of a zip to the file, and prints nothing', () => {
    const args = ['chord-fingers', '--seed', '1', '--format', 'qti']
    const file = join(createFolder(), 'export')
    expect(problem([...args, '--output', file], 'America/Lima').stdout).toHaveLength(0)
    expect(readFileSync(file).equals(problem(args).stdout)).toBe(true)
  })

  test.each([
    ['chord-finger', /^TYPE: .*chord-fingers/],
    ['--count 3', /^TYPE: .*chord-fingers/],
    ['chord-fingers --seed -1', /^--seed: .* 0 /],
    ['chord-fingers --seed 1.5', /^--seed: /],
    ['chord-fingers --count 0', /^--count: .*1000/],
    ['chord-fingers --count 1001', /^--count: .*1000/],
    ['chord-fingers --format moodel', /^--format: .*moodle/],
    ['chord-fingers --format pdf', /^--format: .*html/],
  ])('%s exits with status 2 and names the valid values', (args, message) => {
    const { status, stdout, stderr } = problem(args.split(' '))
    expect([status, stdout.length]).toEqual([2, 0])
    expect(stderr).toMatch(message)
  })

  test('a file that cannot be written gives exit status 4', () => {
    const file = join(createFolder(), 'missing', 'quiz.xml')
    expect(problem(['chord-fingers', '--output', file])).toMatchObject({
      status: 4,
      stderr: expect.stringContaining(file),
    })
  })
})
