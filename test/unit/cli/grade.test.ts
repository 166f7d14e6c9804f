/** @module-tag slow */
import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, inject, test } from 'vitest'
import { ASSIGNMENT_IDS } from '../../support/lectures.ts'

const cwd = mkdtempSync(join(tmpdir(), 'clusterscope-grade-'))
afterAll(() => rmSync(cwd, { recursive: true }))

const grade = (...args: string[]) =>
  spawnSync(process.execPath, [inject('cli'), 'grade', ...args], { cwd, encoding: 'utf8' })

test.each(ASSIGNMENT_IDS)('%s gives full marks to its model answers in a folder', (id) => {
  mkdirSync(join(cwd, id, 'ada'), { recursive: true })
  const handIn = join(id, 'ada', 'work.json')
  writeFileSync(join(cwd, handIn), grade(id, '--model-answers', 'ada').stdout)
  writeFileSync(join(cwd, id, 'report.pdf'), '%PDF-1.7')
  const { status, stdout, stderr } = grade(id, id, handIn, '--csv', 'grades.csv', '--gradescope', 'results.json')
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  const { students, rejected } = JSON.parse(stdout)
  const { max } = students[0]
  expect(students).toMatchObject([{ id: 'ada', score: max, file: handIn }])
  expect(rejected).toEqual([{ file: join(id, 'report.pdf'), reason: expect.stringContaining('not a hand-in') }])
  expect(readFileSync(join(cwd, 'grades.csv'), 'utf8')).toContain(`\r\nada,${max},${max},`)
  expect(JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8')).score).toBe(max)
})

test('a later folder replaces an earlier one, and both that and an undecided answer get a warning', () => {
  const handIn = JSON.parse(grade('assignment-quorums', '--model-answers', 'ada').stdout)
  const question = 'question-the-smallest-read-quorum'
  const [before, after] = ['R = 3', 'R = \u001b[2J'].map((choice, i) => {
    const file = join(`download-${i}`, 'ada_3101_90001_work.json')
    mkdirSync(join(cwd, `download-${i}`))
    writeFileSync(join(cwd, file), JSON.stringify({ ...handIn, answers: { [question]: choice } }))
    return file
  })
  const { status, stdout, stderr } = grade('assignment-quorums', 'download-0', './download-1/')
  expect(status).toBe(0)
  expect(JSON.parse(stdout).students[0].items).toContainEqual(
    expect.objectContaining({ id: question, undecided: true }),
  )
  expect(stderr).toContain(`Warning: ${before} was replaced by a later download: ${after}\n`)
  expect(stderr).toContain(`Warning: ${after}: ${question} is undecided. `)
  expect(stderr).not.toContain('\u001b')
})

test.each([
  [['assignment-chord'], 'Name the hand-ins'],
  [['assignment-chord', 'missing.zip'], 'missing.zip: file not found'],
  [['assignment-chord', '.', '--model-answers', 'ada'], 'no hand-ins'],
  [['chapter-chord', '.'], 'not an assignment'],
])('grade %j is invalid', (args, message) => {
  expect(grade(...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})
