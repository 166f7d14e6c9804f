import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { toClassGrades } from '../../../src/assignments/classGrades.ts'
import {
  adjustTotal,
  createDecisions,
  decideAnswer,
  decideCase,
  serializeDecisions,
} from '../../../src/assignments/decisions.ts'
import { formatFeedback, formatGradescopeResults } from '../../../src/assignments/feedback.ts'
import { createFeedbackZip } from '../../../src/assignments/feedbackZip.ts'
import { markHandIns } from '../../../src/assignments/grade.ts'
import type { HandInFile } from '../../../src/assignments/grades.ts'
import type { ClassMarks, TeacherInput } from '../../../src/assignments/markClass.ts'
import { formatPlatformGradebook } from '../../../src/assignments/platformGradebook.ts'
import type { LectureStop } from '../../../src/engine/lecture/lecture.ts'
import { getValueOrThrow, gradeClass } from '../../../src/library/gradeClass.ts'
import { readDecisions } from '../../../src/loading/readDecisions.ts'
import { readRoster } from '../../../src/loading/readRoster.ts'
import { createAssignment, formatHandIn, LOADING } from '../../support/grading.ts'

const createHomework = (points: number) =>
  createAssignment({
    id: 'stop',
    title: 'Question',
    text: true,
    beats: [
      {
        id: 'a',
        at: '',
        claim: 'Fresh?',
        check: [],
        points,
        choices: [{ text: 'Yes', correct: true }, { text: 'No' }],
      },
    ],
  })
const HOMEWORK = createHomework(2.5)
const NONE = createDecisions('homework')

const file = (name: string, id: string, a = 'Yes'): HandInFile => ({ name, content: formatHandIn(id, { a }) })
const moodle = (user: number, id: string, a?: string, name = 'work.json') =>
  file(`Student ${user}_510${user}_assignsubmission_file/${name}`, id, a)
const mark = (files: HandInFile[], input: TeacherInput = {}, assignment = HOMEWORK) =>
  markHandIns(assignment, files, { ...LOADING, ...input })
const scores = ({ students }: ClassMarks) => students.map(({ id, score }) => `${id} ${score}`)
const roster = (content: string | Uint8Array) => getValueOrThrow('roster', readRoster(content))
const gradebook = (marks: ClassMarks, column?: string) => formatPlatformGradebook(HOMEWORK, marks, column)
const feedbackPaths = (marks: ClassMarks) => Object.keys(unzipSync(createFeedbackZip(HOMEWORK, marks)))

function choose(marks: ClassMarks, label: string) {
  const option = marks.cases[0].options.find((one) => one.label.includes(label))
  return decideCase(marks.decisionsInForce, marks.cases[0], option?.counted)
}

const english = (first = '', second = '') =>
  `\uFEFFIdentifier,"Full name","ID number","Email address",Status,Grade,"Maximum Grade","Last modified (submission)","Last modified (grade)","Feedback comments"
"Participant 5101","Student 1",s1,one@example.edu,"Submitted for grading",${first},2.50,"Monday, 4 January",-,"A ""quoted""\r\nline"
"Participant 5102","Student 2",s2,two@example.edu,"Submitted for grading - 2 hours late",${second},2.50,-,-,\r
"Participant 5103","Student 3",s3,three@example.edu,"No submission",1.00,2.50,-,-,
`
const german = (grade = '') =>
  `\uFEFFID;Vollständiger Name;E-Mail-Adresse;Status;Bewertung;Bestwertung;Zuletzt geändert (Abgabe);Zuletzt geändert (Bewertung)\r
Teilnehmer/in5101;Jörg Müller;jm@example.de;Zur Bewertung abgegeben - 2 Stunden zu spät;${grade};2,50;-;-\r
Teilnehmer/in5102;Änne Groß;ag@example.de;Keine Abgabe;;2,50;-;-\r
`
const canvas = (grade = '') =>
  `Student,ID,SIS User ID,SIS Login ID,Section,Quiz (76),Homework (77),Current Score
,,,,,,Manual Posting,
    Points Possible,,,,,5.00,2.50,(read only)
"One, Student",3101,0041207,one,A,4.00,${grade},80.00
"Two, Student",3102,s2,two,A,,,
"Student, Test",3999,,abc123,A,,,
`

describe('decisions about answers', () => {
  const files = [file('a', 's1', 'Maybe  so'), file('b', 's2', ' Maybe so'), file('c', 's3', 'No')]
  const decide = async () => decideAnswer(NONE, (await mark(files)).answers[0], { points: 1, comment: 'Say why.' })

  test('one decision marks equal answers, also in added files, and its comment reaches the feedback', async () => {
    const marks = await mark([...files, file('d', 's4', 'Maybe so')], { decisions: await decide() })
    expect(scores(marks)).toEqual(['s1 1', 's2 1', 's3 0', 's4 1'])
    expect(marks.lapsed).toEqual([])
    const feedback = formatFeedback(HOMEWORK, marks.students[0])
    expect(feedback).toContain('Comment: Say why.')
    expect(feedback).not.toContain('Undecided')
  })

  test('the teacher can overrule the grader', async () => {
    const decisions = decideAnswer(NONE, (await mark(files)).answers[1], { points: 2.5 })
    expect((await mark(files, { decisions })).students[2].items).toMatchObject([
      { score: 2.5, automatic: { score: 0 } },
    ])
  })

  test('an answer keeps its share when the item’s points change', async () => {
    expect(scores(await mark(files, { decisions: await decide() }, createHomework(5)))[0]).toBe('s1 2')
  })

  test('a decision lapses visibly for a student whose answer changes, until it is dismissed', async () => {
    const changed = files.with(0, file('a', 's1', 'Perhaps'))
    const marks = await mark(changed, { decisions: await decide() })
    expect(scores(marks)).toEqual(['s1 0', 's2 1', 's3 0'])
    expect(marks.lapsed).toEqual([expect.stringContaining('lapsed for s1')])
    expect((await mark(changed, { decisions: marks.decisionsInForce })).lapsed).toEqual([])
  })

  test('an adjustment survives a class list, explains itself, and gives no negative total', async () => {
    const own = [file('a', 's1'), moodle(2, 's2', 'No')]
    const decisions = (await mark(own)).students.reduce(
      (all, one) => adjustTotal(all, one, { points: -1, reason: 'Late' }),
      NONE,
    )
    const marks = await mark(own, { decisions, roster: roster(english()) })
    expect(scores(marks)).toEqual(['s1 1.5', 's2 0'])
    expect(formatFeedback(HOMEWORK, marks.students[0])).toContain('by -1: Late')
  })

  test('the library gives the same marks from the saved file', async () => {
    const decisions = await decide()
    expect(await gradeClass(HOMEWORK, files, { decisions: serializeDecisions(decisions), roster: english() })).toEqual(
      toClassGrades(HOMEWORK, await mark(files, { decisions, roster: roster(english()) })),
    )
  })

  const answer = { item: 'a', answer: 'f', text: '', students: [], points: 1, max: 2 }
  test.each([
    [{ assignment: 'other' }, 'another assignment'],
    [{ schema: 'clusterscope-decisions/2' }, 'newer version'],
    [{ answers: [{ ...answer, points: 3 }] }, 'answers.0'],
    [{ answers: [answer, answer] }, 'the same thing'],
    [{ adjustments: [{ student: 'ID s1', points: '1', reason: '' }] }, 'adjustments.0.points'],
    [{ cases: [{ hand_ins: ['a'], counted: [{ hand_in: 'b', student: 'ID s1' }] }] }, 'cases.0'],
  ])('decisions with %j are refused', (fields, cause) => {
    expect(readDecisions(JSON.stringify({ ...NONE, ...fields }), 'homework')).toEqual({
      ok: false,
      error: expect.stringContaining(cause),
    })
  })
})

describe('feedback', () => {
  test.each([
    ['Maybe', 1],
    ['No', 1],
    ['No', 2.5],
  ])('the grader’s reason for %s stays beside the teacher’s %d points and comment', async (answer, points) => {
    const files = [file('a', 's1', answer)]
    const [group] = (await mark(files)).answers
    const marks = await mark(files, { decisions: decideAnswer(NONE, group, { points, comment: 'Say why.' }) })
    const feedback = formatFeedback(HOMEWORK, marks.students[0])
    for (const part of [`Points: ${points} of 2.5`, 'Comment: Say why.', group.grade.reason])
      expect(feedback).toContain(part)
  })

  test.each([
    ['text', false, 'Do 2*3*4 tasks use *finger[0]* or finger[1]?', 'Do 2*3*4 tasks use finger[0] or finger[1]?'],
    ['text', false, 'Is [3] in [1, 5]?', 'Is [3] in [1, 5]?'],
    ['run', false, 'Does [N1] hold [1..5]?', 'Does N1 hold [1..5]?'],
    ['run', true, 'Is $a *b* [c]$ worth \\$5?', 'Is $a *b* [c]$ worth $5?'],
  ])(
    'a headline on a %s screen (formulas: %s) reads as the student saw it: %s',
    async (kind, formulas, claim, seen) => {
      const [stop] = HOMEWORK.sections[0].stops
      const changed = { ...stop, kind, beats: [{ ...stop.beats[0], claim }] } as LectureStop
      const assignment = { ...createAssignment(changed), formulas }
      const grades = toClassGrades(assignment, await mark([file('a', 's1')], {}, assignment))
      expect(formatFeedback(assignment, grades.students[0])).toContain(`\n1. ${seen}\n`)
      expect(JSON.parse(formatGradescopeResults(assignment, grades)).tests[0].name).toBe(`1. ${seen}`)
    },
  )

  const cutOff = (whole: HandInFile) => ({ ...whole, content: whole.content.slice(0, -5) })
  const report = (user: number) => ({ ...moodle(user, '', '', 'report.pdf'), content: '%PDF-1.7' })

  test('a student whose only file cannot be read is not missing, and gets feedback but no mark', async () => {
    const files = [moodle(1, 's1'), report(1), report(2), cutOff(file('mail/a.json', 's3'))]
    const marks = await mark(files, { roster: roster(english()) })
    const problem = 'File cannot be read'
    expect(toClassGrades(HOMEWORK, marks)).toMatchObject({
      missing: [],
      ungraded: [
        { id: 's2', problem },
        { id: 's3', problem },
      ],
    })
    expect(gradebook(marks).text).toBe(english('2.5'))
    const zip = unzipSync(createFeedbackZip(HOMEWORK, marks))
    expect([2, 3].map((n) => strFromU8(zip[`Student ${n}_510${n}_assignsubmission_file/feedback.txt`]))).toEqual([
      expect.stringMatching(/File cannot be read.*\nreport\.pdf: /s),
      expect.stringMatching(/File cannot be read.*\na\.json: This file is cut off/s),
    ])
  })

  test('without a class list, only a file that names its student gets feedback', async () => {
    const other = { name: 'b.json', content: formatHandIn('s3', {}, { assignment: 'other' }) }
    const files = [file('a', 's1'), cutOff(file('c', 's1')), other, { name: 'notes_1_2027_a.pdf', content: '%PDF' }]
    const marks = await mark([...files, report(2)])
    expect(marks.ungraded.map(({ problem }) => problem)).toEqual([
      'Hand-in for another assignment',
      'File cannot be read',
    ])
    expect(feedbackPaths(marks)).toEqual([
      'feedback-s1.txt',
      'feedback-s3.txt',
      'Student 2_5102_assignsubmission_file/feedback.txt',
    ])
  })
})

describe('identity', () => {
  test('one submitter with two IDs is one case, whose decision lapses when another file arrives', async () => {
    const files = [moodle(1, 's1', 'Yes', 'a.json'), moodle(1, 's2', 'No', 'b.json')]
    const open = await mark(files)
    expect(open).toMatchObject({ students: [], cases: [{ kind: 'several-ids' }] })
    expect(scores(await mark(files, { decisions: choose(open, 'typed ID') }))).toEqual(['s1 2.5', 's2 0'])
    const decisions = choose(open, 'a.json')
    expect(scores(await mark(files, { decisions }))).toEqual(['s1 2.5'])
    expect(await mark([...files, moodle(1, 's1', 'No', 'c.json')], { decisions })).toMatchObject({
      students: [],
      lapsed: [expect.any(String)],
    })
  })

  test('a typed ID that disagrees with the list holds back only its own submitter', async () => {
    const files = [moodle(1, 's2', 'No'), moodle(2, 's2')]
    const list = roster(english())
    const open = await mark(files, { roster: list })
    expect(open).toMatchObject({ cases: [{ kind: 'other-id' }], missing: [{ id: 's3' }] })
    expect(gradebook(open)).toMatchObject({
      text: english('', '2.5'),
      warnings: [expect.stringContaining('Student 1')],
    })
    const decided = await mark(files, { roster: list, decisions: choose(open, 'Student 1') })
    expect(decided.students[0]).toMatchObject({ id: 's1', typedId: 's2' })
    expect(gradebook(decided).text).toBe(english('0', '2.5'))
    const collision = await mark(files, { roster: list, decisions: choose(open, 'Student 2') })
    expect(collision).toMatchObject({ students: [], cases: [{ handIns: [{}, {}], decision: undefined }] })
  })

  test('a student who is not in the list is a case', async () => {
    expect((await mark([file('a', 's9')], { roster: roster(english()) })).cases).toMatchObject([{ kind: 'not-listed' }])
  })

  test('a student’s own zip file cannot name another submitter', async () => {
    const content = zipSync({ [moodle(1, 's2').name]: strToU8(formatHandIn('s2', {})) })
    const { students } = await mark([{ name: moodle(2, 's2', 'Yes', 'own.zip').name, content }])
    expect(students).toMatchObject([{ account: { id: '5102' } }])
  })
})

describe('files for the platform', () => {
  test('Moodle’s worksheet changes only in the marks that are final', async () => {
    const marks = await mark([moodle(1, 'one'), moodle(2, 's2', 'Maybe')], { roster: roster(english()) })
    expect(marks.students.map(({ late }) => late)).toEqual([undefined, true])
    expect(gradebook(marks)).toEqual({
      platform: 'Moodle',
      text: english('2.5'),
      warnings: [expect.stringContaining('s2')],
      instructions: [expect.stringContaining('“Allow updating records'), expect.stringContaining('overwrites')],
    })
    expect(feedbackPaths(marks)[0]).toBe('Student 1_5101_assignsubmission_file/feedback.txt')
  })

  test.each(['utf8', 'utf16le'] as const)(
    'a German worksheet in %s keeps its semicolons and decimal commas',
    async (encoding) => {
      const marks = await mark([moodle(1, '4711')], { roster: roster(Buffer.from(german(), encoding)) })
      expect(marks).toMatchObject({ students: [{ name: 'Jörg Müller', late: true }], missing: [{ name: 'Änne Groß' }] })
      expect(gradebook(marks)).toMatchObject({ text: german('2,5'), warnings: [] })
    },
  )

  test('a different maximum gets a warning', async () => {
    const marks = await mark([moodle(1, 's1')], { roster: roster(english().replaceAll('2.50', '100.00')) })
    expect(gradebook(marks).warnings).toEqual([expect.stringContaining('100.00')])
  })

  test('Canvas’s export gets the marks in the assignment’s column, or else in a new one', async () => {
    const marks = await mark([file('one_LATE_3101_90001_a.json', '0041207')], { roster: roster(canvas()) })
    expect(marks).toMatchObject({ students: [{ late: true }], missing: [{ id: 's2' }] })
    const header = 'Student,ID,SIS User ID,SIS Login ID,Section'
    const row = '"One, Student",3101,0041207,one,A,2.5\r\n'
    // Any other column, row or maximum would undo the changes that Canvas has had since the export.
    expect(gradebook(marks)).toMatchObject({ text: `${header},Homework (77)\r\n${row}`, warnings: [] })
    expect(feedbackPaths(marks)).toEqual(['one_LATE_3101_90001_feedback.txt'])
    expect(gradebook(marks, 'Sheet').text).toBe(`${header},Sheet\r\nPoints Possible,,,,,2.5\r\n${row}`)
  })

  test.each([
    ['EX', 'EX', 'is excused'],
    ['1.00', '2.5', 'replaces the mark 1.00'],
  ])('the old mark %s in Canvas becomes %s, with a warning', async (old, written, warning) => {
    const marks = await mark([file('a', '0041207')], { roster: roster(canvas(old)) })
    expect(gradebook(marks).text.trimEnd().split(',').at(-1)).toBe(written)
    expect(gradebook(marks).warnings).toEqual([expect.stringContaining(warning)])
  })

  test('a new column in Canvas has a header that Canvas accepts, and names no existing assignment', async () => {
    const list = 'LastName;FirstName;ID;SIS User ID;Section;Homework (1);Homework (2)\nOne;Ada;3101;s1;A;1,00;\n'
    const marks = await mark([file('a', 's1')], { roster: roster(list) })
    expect(gradebook(marks).text.split('\r\n')).toEqual([
      'Student,ID,SIS User ID,SIS Login ID,Section,Homework (new)',
      'Points Possible,,,,,2.5',
      '"One, Ada",3101,s1,,A,2.5',
      '',
    ])
    expect(gradebook(marks, 'Exam (2027)').text).toContain(',Exam 2027\r\n')
  })

  test.each(['Status', 'Tila'])('with anonymous marking, the column %s holds no names', (title) => {
    const list = `Identifier,${title},Grade,Maximum Grade,Last modified (grade)\nParticipant 5103,No submission,,9,-`
    expect(roster(list).students).toMatchObject([{ name: 'Participant 5103', aliases: [] }])
  })

  test('a status that is not understood is reported as written', async () => {
    const status = 'Ingestuurd om te beoordelen - 2 uren te laat'
    const list = roster(english().replace('Submitted for grading - 2 hours late', status))
    const { students } = toClassGrades(HOMEWORK, await mark([moodle(1, 's1'), moodle(2, 's2')], { roster: list }))
    expect(students.map((one) => one.status)).toEqual([undefined, status])
    const { missing } = toClassGrades(HOMEWORK, await mark([moodle(1, 's1')], { roster: list }))
    expect(missing?.map((one) => one.status)).toEqual([status, undefined])
  })

  test('a grade that Moodle has locked gets a warning', async () => {
    const list =
      'Identifier,Status,Grade,Maximum Grade,Grade can be changed,Last modified (grade)\nNo. 5101,,,2.50,No,-'
    expect(gradebook(await mark([moodle(1, 's1')], { roster: roster(list) })).warnings).toEqual([
      expect.stringContaining('cannot be changed'),
    ])
  })

  test.each([
    ['mail.json', 'Van One_5101_assignsubmission_file'],
    ['Van_One_5101_assignsubmission_file/a.json', 'Van One_5101_assignsubmission_file'],
    ['Van One_5101_assignsubmission_file_/a.json', 'Van One_5101_assignsubmission_file_'],
  ])('Moodle finds the participant in the feedback folder for %s', async (name, folder) => {
    const marks = await mark([file(name, 's1')], { roster: roster(english().replace('Student 1', 'Van_One')) })
    expect(feedbackPaths(marks)).toEqual([`${folder}/feedback.txt`])
  })

  test('Canvas’s row of maximums is found in any language', () => {
    const { students, columns } = roster(canvas().replace('Points Possible', 'Mögliche Punkte'))
    expect([students.length, columns.map(({ max }) => max)]).toEqual([3, ['5.00', '2.50']])
  })

  test('without a list, Canvas’s table has its own IDs in the column “ID”', async () => {
    const marks = await mark([file('one_3101_90001_a.json', '=A1'), file('mail.json', '3102')])
    expect(gradebook(marks).text.split('\r\n')).toEqual([
      'Student,ID,SIS User ID,SIS Login ID,Section,Homework',
      "one,3101,'=A1,,,2.5",
      '3102,,3102,,,2.5',
      '',
    ])
  })

  test('other submissions give the IDs as typed, and feedback files with distinct names', async () => {
    const marks = await mark([file('a', '0041207'), file('b', '../x'), file('c', 'x')])
    expect(gradebook(marks).text).toBe('\uFEFFStudent ID,Score\r\n../x,2.5\r\n0041207,2.5\r\nx,2.5\r\n')
    expect(feedbackPaths(marks)).toEqual(['feedback-x.txt', 'feedback-0041207.txt', 'feedback-x (2).txt'])
    expect(strFromU8(unzipSync(createFeedbackZip(HOMEWORK, marks))['feedback-x.txt'])).toContain('../x')
  })

  test.each([
    ['Name,Score\nAda,1\n', 'not a class list'],
    [Buffer.from(german().slice(1), 'latin1'), 'UTF-8'],
    [german().replace('5102', '5101'), 'Row 3 of the class list repeats'],
    [german().replace('Groß', 'Groß;'), 'has 9 cells'],
    [german().replace('Änne', '"Änne'), 'quotation mark'],
    [german().replaceAll('2,50', 'gut'), 'no maximum grade'],
    [canvas().replace('3102', '3.1E+03'), 'Canvas ID'],
  ])('unusable class list %# is refused with its cause', (content, cause) => {
    expect(readRoster(content)).toEqual({ ok: false, error: expect.stringContaining(cause) })
  })
})

test.each([
  [['lee_1234567_2027_hw.json', '1234567']],
  [
    ['lee_11_4711_hw.json', 's1'],
    ['kim_12_4711_hw.json', 's2'],
  ],
  [
    ['hw_3_1234567_lee.json', '1234567'],
    ['hw_3_1234568_kim.json', '1234568'],
  ],
])('a course’s naming rule names no Canvas user: %j', async (...named) => {
  const marks = await mark(named.map(([name, id]) => file(name, id)))
  expect(marks.students).toHaveLength(named.length)
  expect(gradebook(marks).platform).toBeUndefined()
})

test('equal texts are decided once, and a corrected answer key outranks lower points', async () => {
  const accepting = (...correct: string[]) =>
    createAssignment({
      id: 'stop',
      title: 'Question',
      text: true,
      beats: [{ id: 'a', at: '', claim: 'Name a DHT.', check: [], points: 2, entry: { kind: 'text', correct } }],
    })
  const files = [file('a.json', 's1', 'pastry'), file('b.json', 's2', 'Pastry')]
  const decisions = decideAnswer(NONE, (await mark(files, {}, accepting('Chord'))).answers[0], { points: 1 })
  expect(scores(await mark(files, { decisions }, accepting('Chord')))).toEqual(['s1 1', 's2 1'])
  const corrected = accepting('Chord', 'Pastry')
  expect(scores(await mark(files, { decisions }, corrected))).toEqual(['s1 2', 's2 2'])
  const overruled = decideAnswer(NONE, (await mark(files, {}, corrected)).answers[0], { points: 1 })
  expect(scores(await mark(files, { decisions: overruled }, corrected))).toEqual(['s1 1', 's2 1'])
})
