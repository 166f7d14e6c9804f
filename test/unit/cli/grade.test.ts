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
  expect(rejected).toEqual([{ file: join(id, 'report.pdf'), reason: expect.stringContaining('PDF') }])
  expect(readFileSync(join(cwd, 'grades.csv'), 'utf8')).toContain(`\r\nada,${max},${max},`)
  expect(JSON.parse(readFileSync(join(cwd, 'results.json'), 'utf8')).score).toBe(max)
})

test.each([
  [['assignment-chord'], 'Name the hand-ins'],
  [['assignment-chord', 'missing.zip'], 'missing.zip: file not found'],
  [['assignment-chord', '.', '--model-answers', 'ada'], 'no hand-ins'],
  [['chapter-chord', '.'], 'not an assignment'],
])('grade %j is invalid', (args, message) => {
  expect(grade(...args)).toMatchObject({ status: 2, stdout: '', stderr: expect.stringContaining(message) })
})
