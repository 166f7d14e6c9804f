import { deflateSync, strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { formatFeedback, formatGradescopeResults } from '../../../src/assignments/feedback.ts'
import { gradeHandIns } from '../../../src/assignments/grade.ts'
import { formatGradebookCsv } from '../../../src/assignments/gradebookCsv.ts'
import type { ProblemAnswer } from '../../../src/assignments/handIn.ts'
import { createModelHandIn } from '../../../src/assignments/modelAnswers.ts'
import { serializeHandIn } from '../../../src/assignments/parseHandIn.ts'
import { findAssignmentProblems } from '../../../src/assignments/replayability.ts'
import { ZIP_LIMITS } from '../../../src/assignments/unpackFiles.ts'
import { type LectureDocument, type LectureStop, lectureToJsonValue } from '../../../src/engine/lecture/lecture.ts'
import { createArray } from '../../../src/engine/text/collections.ts'
import { APP_VERSION } from '../../../src/engine/version.ts'
import { grade as gradeInLibrary } from '../../../src/index.ts'
import { createAssignment, formatHandIn, LOADING } from '../../support/grading.ts'

const CHOICES = [
  { text: 'Yes', correct: true, explanation: 'The quorums overlap.' },
  { text: 'No', explanation: 'Count again.' },
]
const question = (id: string, choices = CHOICES): LectureStop => ({
  id: `stop-${id}`,
  title: 'Question',
  text: true,
  beats: [{ id, at: '', claim: 'Is [N1] *fresh*?', check: [], choices }],
})
const fingers: LectureStop = {
  id: 'table',
  title: 'Finger table',
  practice: 'chord-fingers',
  beats: [{ id: 'fingers', points: 3, at: '', claim: 'Solve.', check: [] }],
}
const ASSIGNMENT = createAssignment(question('fresh'), fingers)

/** One hand-in, written by Python's `zipfile` with every Zip64 record. fflate cannot write those. */
const ZIP64_BASE64 =
  'UEsDBC0AAAAIAAAAIQDDu37d//////////8GABQAYS5qc29uAQAQAFYAAAAAAAAATAAAAAAAAAAly0EKgCAQRuG7zLqItt5GdEipGcVfcSHePant43uD4AKLJUPuaahc4FLmPVj1UY+TNrJAvFRY60IhCfdU7tVRm/8jPqbo6yYz5nwBUEsBAi0DLQAAAAgAAAAhAMO7ft3//////////wYAHAAAAAAAAAAAAIAB/////2EuanNvbgEAGABWAAAAAAAAAEwAAAAAAAAAAAAAAAAAAABQSwYGLAAAAAAAAAAtAC0AAAAAAAAAAAABAAAAAAAAAAEAAAAAAAAAUAAAAAAAAACEAAAAAAAAAFBLBgcAAAAA1AAAAAAAAAABAAAAUEsFBgAAAAABAAEAUAAAAIQAAAAAAA=='

type Contents = Record<string, string | Uint8Array>
const grade = (contents: Contents, assignment: LectureDocument = ASSIGNMENT, options = {}) =>
  gradeHandIns(
    assignment,
    Object.entries(contents).map(([name, content]) => ({ name, content })),
    { ...LOADING, ...options },
  )
const answersOf = async (student: string) => (await createModelHandIn(ASSIGNMENT, student, LOADING)).answers
const handIn = (student: string) => strToU8(formatHandIn(student, { fresh: 'Yes' }))
const containing = (text: string) => expect.stringContaining(text)

describe('scores', () => {
  test('an added score field changes nothing', async () => {
    const { students } = await grade({ a: formatHandIn('s1', { fresh: 'No' }, { score: 4 }) })
    expect(students).toMatchObject([{ id: 's1', score: 0, max: 4, notes: [containing('“score” was ignored')] }])
    expect(students[0].items.map(({ reason }) => reason)).toEqual(['This choice is wrong. Count again.', 'No answer.'])
  })

  test('a hand-in records its version, and only another version gets a note', async () => {
    const written = JSON.parse(serializeHandIn(await createModelHandIn(ASSIGNMENT, 's1', LOADING)))
    expect(written.version).toBe(APP_VERSION)
    for (const [version, notes] of [
      [APP_VERSION, undefined],
      [undefined, undefined],
      ['0.9.0', [containing('made with version “0.9.0”')]],
      [{ major: 1 }, [containing('“version” was ignored')]],
    ]) {
      const { students } = await grade({ a: JSON.stringify({ ...written, version }) })
      expect(students.map((student) => [student.score, student.notes])).toEqual([[4, notes]])
    }
  })

  test('another student’s answer to a personal problem earns nothing, but the spelling of an ID is free', async () => {
    const answers = await answersOf('ada')
    const { students } = await grade({ a: formatHandIn(' ADA ', answers), b: formatHandIn('bob', answers) })
    expect(students.map(({ score }) => score)).toEqual([4, 1])
    expect(students[1].items[1].reason).toContain('different numbers')
  })

  test('a problem earns points for each part, and one mistake has one text for all numbers', async () => {
    const contents: Contents = {}
    for (const student of ['a', 'b', 'c']) {
      const { seed, entries } = (await answersOf(student)).fingers as ProblemAnswer
      const wrong = entries.with(-1, String(1000 + (seed % 1000)))
      contents[student] = formatHandIn(student, { fingers: { seed, entries: wrong } })
    }
    const grades = (await grade(contents)).students.map(({ items }) => items[1])
    for (const { score } of grades) expect(score > 2 && score < 3).toBe(true)
    expect(new Set(grades.map(({ reason }) => reason)).size).toBe(3)
    expect([...new Set(grades.map(({ mistake }) => mistake))]).toEqual([
      'The ring has no ID …, because IDs wrap around from … to ….',
    ])
  })

  test('an assignment that was edited after the hand-ins grades the answers that still fit', async () => {
    const reworded = CHOICES.map((choice) => ({ ...choice, text: `${choice.text}!` }))
    const edited = createAssignment(
      question('new'),
      question('reworded', reworded),
      question('fresh', CHOICES.toReversed()),
    )
    const { students } = await grade({ a: formatHandIn('s1', { fresh: 'Yes', reworded: 'Yes', gone: 'Yes' }) }, edited)
    expect(students).toMatchObject([{ score: 1, max: 3, notes: [containing('“gone” was ignored')] }])
    expect(students[0].items[1].reason).toContain('no choice “Yes”')
  })

  test('item IDs are never mistaken for properties of objects', async () => {
    const assignment = createAssignment(question('constructor'), question('fresh'))
    const content = formatHandIn('__proto__', JSON.parse('{"__proto__": {"fresh": "Yes"}}'))
    const { students } = await grade({ a: content, b: formatHandIn('b', { constructor: 'Yes' }) }, assignment)
    expect(students).toMatchObject([
      { items: [{ reason: 'No answer.' }, { reason: 'No answer.' }], notes: [containing('“__proto__”')] },
      { score: 1 },
    ])
  })
})

describe('files', () => {
  const text = formatHandIn('Zoë', { fresh: 'Yes' })
  const utf16 = (content: string) => Buffer.from(content, 'utf16le')

  test.each([
    ['UTF-8 with a byte order mark', strToU8(`\uFEFF${text}`)],
    ['UTF-16 LE', utf16(text)],
    ['UTF-16 BE', utf16(text).swap16()],
    ['UTF-16 LE with a byte order mark', utf16(`\uFEFF${text}`)],
    ['UTF-16 BE with a byte order mark', utf16(`\uFEFF${text}`).swap16()],
  ])('%s is graded, also in a zip file', async (_, content) => {
    for (const a of [content, zipSync({ content })])
      expect((await grade({ a })).students).toMatchObject([{ id: 'Zoë', score: 1 }])
  })

  test.each([
    ['another assignment', formatHandIn('s2', {}, { assignment: 'exam' })],
    ['cut off', text.slice(0, -5)],
    ['PDF document', strToU8('%PDF-1.7 …')],
    ['empty', new Uint8Array()],
    ['not a JSON object', '[]'],
    ['an assignment or a lecture', JSON.stringify(ASSIGNMENT)],
    ['newer version', formatHandIn('s2', {}, { schema: 'clusterscope-handin/2' })],
    ['no student ID', formatHandIn(' ', {})],
    ['answers of this hand-in are damaged', text.replace('"Yes"', '['.repeat(9000) + ']'.repeat(9000))],
    ['larger than 1 MB', text + ' '.repeat(1e6)],
    ['zip file is cut off', zipSync({ a: handIn('s2') }).slice(0, -30)],
    ['zip file is empty', zipSync({})],
    ['Office document', zipSync({ '[Content_Types].xml': strToU8('<Types/>') })],
  ])('a bad file does not stop the others: %s', async (reason, bad) => {
    expect(await grade({ bad, good: handIn('s1') })).toMatchObject({
      students: [{ id: 's1', score: 1 }],
      rejected: [{ file: 'bad', reason: containing(reason) }],
    })
  })

  test('the Word reports of a class do not count toward the limit of its zip file', async () => {
    const report = zipSync({ '[Content_Types].xml': new Uint8Array(ZIP_LIMITS.nestedBytes - 1000) }, { level: 0 })
    const reports = createArray(21, (i) => [`${i}/report.docx`, report])
    const zip = zipSync({ ...Object.fromEntries(reports), 's1.json': handIn('s1') }, { level: 0 })
    const { students, rejected } = await grade({ 'class.zip': zip })
    expect(students).toMatchObject([{ id: 's1' }])
    expect(rejected).toHaveLength(21)
  })

  test('a question with two equal choices cannot be handed out', async () => {
    const assignment = createAssignment(question('twice', [CHOICES[0], { ...CHOICES[1], text: 'Yes' }]))
    expect(await findAssignmentProblems(assignment, LOADING)).toMatchObject([{ itemId: 'twice' }])
  })

  test('two files with one ID are both rejected, and each names the other', async () => {
    expect(await grade({ 'a.json': handIn('ab1'), 'b.json': handIn('ＡＢ1 ') })).toMatchObject({
      students: [],
      rejected: [
        { file: 'a.json', reason: containing('also in b.json') },
        { file: 'b.json', reason: containing('also in a.json') },
      ],
    })
  })

  test('two files with one name keep their own answers', async () => {
    const files = ['s1', 's2'].map((student) => ({ name: 'a.json', content: handIn(student) }))
    const { students, handIns } = await gradeHandIns(ASSIGNMENT, files, LOADING)
    expect(students.map(({ file }) => handIns.get(file)?.student)).toEqual(['s1', 's2'])
  })

  test('the zip files of Moodle and Canvas may have folders, renamed files, zip files and system files', async () => {
    const junk = strToU8('junk')
    const moodle = zipSync({
      'Zoë Lee_17_assignsubmission_file_': { 'final (2).txt': handIn('s10'), '.DS_Store': junk },
      Bo_18_assignsubmission_file_: { 'work.zip': [zipSync({ 'a.json': handIn('s2') }, { level: 0 }), { level: 0 }] },
      __MACOSX: { '._final.txt': junk },
    })
    const canvas = zipSync({
      'kim_LATE_12_345_hand-in-1.json': handIn('s3'),
      'kim_12_346_report.pdf': strToU8('%PDF-1'),
    })
    const { students, rejected } = await grade({ moodle, canvas, 'class/.DS_Store': junk })
    expect(students.map(({ file }) => file)).toEqual([
      'moodle/Bo_18_assignsubmission_file_/work.zip/a.json',
      'canvas/kim_LATE_12_345_hand-in-1.json',
      'moodle/Zoë Lee_17_assignsubmission_file_/final (2).txt',
    ])
    expect(rejected).toEqual([{ file: 'canvas/kim_12_346_report.pdf', reason: containing('PDF') }])
  })

  test('a zip file may have its sizes and offsets in Zip64 fields', async () => {
    const content = Buffer.from(ZIP64_BASE64, 'base64')
    expect((await grade({ content })).students).toMatchObject([{ id: 's1', file: 'content/a.json' }])
  })

  /** Returns a zip file whose entries each declare one byte, but unpack to almost the limit of a hand-in. */
  function createZipBomb(bytes: number): Uint8Array {
    const deflated = deflateSync(strToU8(' '.repeat(900_000)))
    const entries = createArray(Math.ceil(bytes / 900_000), (i) => [`file${i}`, deflated])
    const zip = Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }))
    for (let at = zip.indexOf('PK\x01\x02'); at >= 0; at = zip.indexOf('PK\x01\x02', at + 1)) {
      zip.writeUInt16LE(8, at + 10)
      zip.writeUInt32LE(1, at + 24)
    }
    return zip
  }

  test('a zip file that unpacks beyond the limit is rejected, whatever its headers say', async () => {
    const moodle = zipSync({ 'bomb.zip': createZipBomb(ZIP_LIMITS.nestedBytes), 'a.json': handIn('s1') })
    expect(await grade({ bomb: createZipBomb(ZIP_LIMITS.bytes), moodle })).toMatchObject({
      students: [{ id: 's1' }],
      rejected: [
        { file: 'bomb', reason: containing('more than 200 MB') },
        { file: 'moodle/bomb.zip', reason: containing('more than 10 MB') },
      ],
    })
  })
})

test('grading reports its progress and can be canceled', async () => {
  const controller = new AbortController()
  const progress: number[] = []
  const onProgress = (done: number) => progress.push(done) === 2 && controller.abort(new Error('canceled'))
  const grading = grade({ a: handIn('a'), b: handIn('b') }, ASSIGNMENT, { onProgress, signal: controller.signal })
  await expect(grading).rejects.toThrow('canceled')
  expect(progress).toEqual([0, 1])
})

test('the library grades with a teacher’s file, and refuses the students’ copy', async () => {
  const file = JSON.parse(JSON.stringify(lectureToJsonValue(ASSIGNMENT)).replaceAll('"at":"",', ''))
  const files = [{ name: 'a', content: handIn('s1') }]
  expect(await gradeInLibrary(file, files)).toEqual({
    students: (await grade({ a: handIn('s1') })).students,
    rejected: [],
  })
  await expect(gradeInLibrary({ ...file, assignment: { student_copy: true } }, files)).rejects.toThrow('students’ copy')
})

describe('exports', () => {
  test.each([
    ['1234567', '1234567'],
    ['Zoë', 'Zoë'],
    ['Lee, "Al"', '"Lee, ""Al"""'],
    ['=1+1', "'=1+1"],
    ['+49', "'+49"],
    ['-1', "'-1"],
    ['@a', "'@a"],
    ['007', '"=""007"""'],
    ['1234567890123456', '"=""1234567890123456"""'],
    ['12E3', '"=""12E3"""'],
  ])('the gradebook writes the ID %s as %s', async (id, cell) => {
    expect(formatGradebookCsv(ASSIGNMENT, await grade({ a: handIn(id) }))).toBe(
      `\uFEFFStudent ID,Score,Max,Item 1: Question,Item 2: Finger table\r\n${cell},1,4,1,0\r\n`,
    )
  })

  test('feedback and Gradescope’s results give the reason for each item', async () => {
    const grades = await grade({ a: handIn('s1') })
    expect(formatFeedback(ASSIGNMENT, grades.students[0])).toContain(
      'Score: 1 of 4\n\n1. Is N1 fresh?\nPoints: 1 of 1\nAnswer: Yes\nCorrect. The quorums overlap.\n\n2. Finger table',
    )
    expect(JSON.parse(formatGradescopeResults(ASSIGNMENT, grades)).tests[1]).toEqual({
      name: '2. Finger table',
      score: 0,
      max_score: 3,
      output: 'No answer.',
      visibility: 'after_published',
    })
  })

  test('Gradescope’s results explain why there is no grade', async () => {
    const results = formatGradescopeResults(ASSIGNMENT, await grade({ 'a.pdf': strToU8('%PDF-1') }))
    expect(JSON.parse(results)).toEqual({ score: 0, output: containing('a.pdf: This file is a PDF'), tests: [] })
  })
})
