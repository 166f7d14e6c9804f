import { strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { gradeHandIns } from '../../../src/assignments/grade.ts'
import type { HandInFile } from '../../../src/assignments/grades.ts'
import { findSubmitter } from '../../../src/assignments/submitter.ts'
import { orderRepeatedDownloads } from '../../../src/cli/handInFiles.ts'
import { mapRecordValues } from '../../../src/protocols/collections.ts'
import { createAssignment, formatHandIn, LOADING } from '../../support/grading.ts'

const ASSIGNMENT = createAssignment({
  id: 'stop',
  title: 'Question',
  text: true,
  beats: [{ id: 'a', at: '', claim: 'Fresh?', check: [], choices: [{ text: 'Yes', correct: true }, { text: 'No' }] }],
})

const grade = (...files: HandInFile[]) => gradeHandIns(ASSIGNMENT, files, LOADING)
const right = (student: string) => formatHandIn(student, { a: 'Yes' })
const wrong = (student: string) => formatHandIn(student, { a: 'No' })
const zip = (name: string, files: Record<string, string>) => ({
  name,
  content: zipSync(mapRecordValues(files, (text) => strToU8(text))),
})
const readScores = async (...files: HandInFile[]) =>
  Object.fromEntries((await grade(...files)).students.map(({ id, score }) => [id, score]))

const PATH_FORMATS = {
  Moodle: (user: number, file: string) => `User ${user}_${user}_assignsubmission_file/${file}`,
  Canvas: (user: number, file: string) => `user_${user}_9000${user}_${file}`,
}

test.each([
  ['m.zip/Student One_5101_assignsubmission_file/a.json', 'Moodle 5101 Student One'],
  ['Zoë_Lee_17_assignsubmission_file_/a.json', 'Moodle 17 Zoë_Lee'],
  ['Bo_18_assignsubmission_file_final_2_300_a.json', 'Moodle 18 Bo'],
  ['class\\Bo_18_assignsubmission_onlinetext\\text.html', 'Moodle 18 Bo'],
  ['CS_425_2026_Fall.zip/Bo_18_assignsubmission_file/a.json', 'Moodle 18 Bo'],
  ['Eve_1_assignsubmission_file/own.zip/Bo_18_assignsubmission_file/a.json', 'Moodle 1 Eve'],
  ['c.zip/onestudent_3101_90001_hand-in.json', 'Canvas 3101 onestudent'],
  ['kim_LATE_12_345_week_3_2026_a.json', 'Canvas 12 kim'],
  ['eve_1_900_own.zip/kim_12_345_a.json', 'Canvas 1 eve'],
  ['week_3_2026_fall/a.json', ''],
  ['homework_2026_10_15_final.json', ''],
  ['hand-in (1).json', ''],
])('the submitter of %s is “%s”', (path, expected) => {
  const submitter = findSubmitter(path)
  expect(submitter ? `${submitter.platform} ${submitter.id} ${submitter.name}` : '').toBe(expected)
})

test('identical hand-ins are one hand-in, whatever their name, layout and version', async () => {
  const rewritten = JSON.stringify({ version: '0.9.0', ...JSON.parse(right(' S1')) }, null, 2)
  expect(await grade(zip('a.zip', { 'hw.json': right('s1'), 'hw (1).json': rewritten }))).toMatchObject({
    students: [{ id: 's1', score: 1, file: 'a.zip/hw.json', copies: ['a.zip/hw (1).json'] }],
    rejected: [],
  })
})

test('the same files twice give the same result as once', async () => {
  const files = zip('a.zip', { 'ada/work.json': right('s1'), 'ada/report.pdf': '%PDF-1', 'bo/report.pdf': '%PDF-1' })
  const once = await grade(files)
  expect(once.rejected).toHaveLength(2)
  expect(await grade(files, { ...files })).toEqual(once)
})

test('without submitters, a later zip file replaces nothing', async () => {
  const { students, rejected } = await grade(zip('a.zip', { a: wrong('s1') }), zip('a.zip', { a: right('s1') }))
  expect([students.length, rejected.length]).toEqual([0, 2])
})

test('a course’s naming rule that looks like Canvas’s replaces no other student’s hand-in', async () => {
  const monday = zip('monday.zip', { 'cs_425_2027_ada.json': right('ada'), 'cs_425_2027_bo.json': wrong('bo') })
  const late = zip('late.zip', { 'cs_425_2027_bo.json': right('bo'), 'cs_425_2027_cy.json': right('cy') })
  expect(await readScores(monday, late)).toEqual({ ada: 1, bo: 1, cy: 1 })
})

test('the command takes repeated downloads in the order of their numbers, and keeps any other order', () => {
  const ordered = orderRepeatedDownloads(['z.zip', 'a (10).zip', 'a (2).zip', 'a.zip', 'b.zip'])
  expect(ordered).toEqual(['z.zip', 'a.zip', 'a (2).zip', 'a (10).zip', 'b.zip'])
})

describe.each(Object.entries(PATH_FORMATS))('downloads from %s', (platform, path) => {
  const first = {
    [path(1, 'a.json')]: right('s1'),
    [path(1, 'report.pdf')]: '%PDF-1',
    [path(2, 'a.json')]: right('s2').slice(0, -3),
    [path(3, 'a.json')]: wrong('s3'),
    [path(4, 'a.json')]: right('s4'),
  }
  const later = {
    [path(1, 'a.json')]: right('s1'),
    [path(1, 'report.pdf')]: '%PDF-1',
    [path(2, 'a.json')]: right('s2'),
    [path(3, 'b.json')]: right('s3'),
    [path(4, 'a.json')]: right('s4'),
    [path(5, 'copy.json')]: right('s4'),
  }

  test.each(['class.zip', 'class (1).zip'])('a later download %s gives the same result as alone', async (name) => {
    const { replaced, ...result } = await grade(zip('class.zip', first), zip(name, later))
    expect(result).toEqual(await grade(zip(name, later)))
    expect(replaced).toEqual(
      (
        [
          [2, 'a.json'],
          [3, 'b.json'],
        ] as const
      ).map(([user, file]) => ({
        file: `class.zip/${path(user, 'a.json')}`,
        submitter: expect.stringContaining(`(${platform} ${user})`),
        replacedBy: [`${name}/${path(user, file)}`],
      })),
    )
  })

  test('a later download keeps the submitters that it lacks', async () => {
    const late = zip('late.zip', { [path(3, 'a.json')]: right('s3') })
    expect(await readScores(zip('class.zip', first), late)).toEqual({ s1: 1, s3: 1, s4: 1 })
  })

  test('a folder is one download', async () => {
    const inFolder = (folder: string, files: Record<string, string>) =>
      Object.entries(files).map(([name, content]) => ({ name: folder + name, folder, content }))
    expect(await readScores(...inFolder('old/', first), ...inFolder('new/', later))).toEqual({ s1: 1, s2: 1, s3: 1 })
  })

  test('single files and a student’s own zip file replace nothing', async () => {
    const files = [
      { name: path(1, 'a.json'), content: right('s1') },
      { name: path(1, 'report.pdf'), content: '%PDF-1' },
      zip(path(1, 'figures.zip'), { 'figure.pdf': '%PDF-1' }),
      zip(path(2, 'own.zip'), { [path(1, 'a.json')]: wrong('s2') }),
    ]
    expect(await readScores(...files)).toEqual({ s1: 1, s2: 0 })
  })

  test('identical files of one submitter are one hand-in, also beside a copy without a submitter', async () => {
    const download = zip('class.zip', { [path(1, 'a.json')]: right('s1'), [path(1, 'b.json')]: right('s1') })
    expect((await grade({ name: 'mail.json', content: right('s1') }, download)).students).toMatchObject([
      { file: `class.zip/${path(1, 'a.json')}`, copies: ['mail.json', `class.zip/${path(1, 'b.json')}`] },
    ])
  })

  test('identical files of two submitters stay two files', async () => {
    const { rejected } = await grade(zip('class.zip', later))
    expect(
      rejected.filter(({ reason }) => reason.startsWith('Another submitter handed in the same file')),
    ).toMatchObject([{ file: `class.zip/${path(4, 'a.json')}` }, { file: `class.zip/${path(5, 'copy.json')}` }])
  })
})
