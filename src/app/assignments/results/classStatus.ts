import type { ClassMarks } from '../../../assignments/markClass.ts'
import type { MarkedStudent } from '../../../assignments/markStudent.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../../engine/text/plural.ts'

export interface StatusLabel {
  readonly text: string
  readonly needsTeacher?: boolean
}

interface ClassListRow {
  readonly key: string
  readonly name: string | undefined
  readonly id: string | undefined
  /** Absent if no hand-in counts. */
  readonly student?: MarkedStudent
  readonly labels: readonly StatusLabel[]
}

const listOpenCases = ({ cases }: ClassMarks) => cases.filter(({ decision }) => decision === undefined)

/** Equal answers are one case. */
export const countOpenCases = (marks: ClassMarks): number =>
  listOpenCases(marks).length + marks.answers.filter(({ grade }) => grade.undecided).length

export const countUndecidedAnswers = ({ items }: MarkedStudent): number =>
  items.filter(({ undecided }) => undecided).length

const formatSignedPoints = (points: number): string => (points < 0 ? `−${-points}` : `+${points}`)

export function listStatusLabels(student: MarkedStudent): StatusLabel[] {
  const { late, status, adjustment, typedId } = student
  const count = countUndecidedAnswers(student)
  return [
    ...(count > 0 ? [{ text: `${formatCountWithSeparators(count, 'answer')} to mark`, needsTeacher: true }] : []),
    ...(late ? [{ text: 'Late' }] : []),
    ...(status ? [{ text: status }] : []),
    ...(adjustment ? [{ text: `Adjusted by ${formatSignedPoints(adjustment.points)}` }] : []),
    ...(typedId === undefined ? [] : [{ text: `Typed the ID ${typedId}` }]),
  ]
}

/** Lists everybody who has handed in or is in the class list, in the order of that list. */
export function listClassRows(marks: ClassMarks): ClassListRow[] {
  const rows = new Map<string, ClassListRow>()
  for (const { key, name, id, unknownStatus } of marks.missing)
    rows.set(key, {
      key,
      name,
      id,
      labels: [{ text: 'No hand-in' }, ...(unknownStatus ? [{ text: unknownStatus }] : [])],
    })
  for (const { key, name, id, problem } of marks.ungraded)
    rows.set(key, { key, name, id, labels: [{ text: problem, needsTeacher: true }] })
  for (const { kind, handIns } of listOpenCases(marks))
    for (const {
      keys: [key],
      name,
      id,
      listed,
      handIn,
    } of handIns) {
      const text = {
        'several-hand-ins': 'Several hand-ins',
        'several-ids': 'Several IDs',
        'other-id': `Typed the ID ${handIn.student}`,
        'not-listed': 'Not in the class list',
      }[kind]
      rows.set(key, { key, name, id: listed?.id ?? id, labels: [{ text, needsTeacher: true }] })
    }
  for (const student of marks.students) {
    const {
      keys: [key],
      name,
      id,
    } = student
    rows.set(key, { key, name, id, student, labels: listStatusLabels(student) })
  }
  const positions = new Map(marks.roster?.students.map(({ key }, i) => [key, i]))
  const getPosition = ({ key }: ClassListRow) => positions.get(key) ?? positions.size
  return [...rows.values()].sort((a, b) => getPosition(a) - getPosition(b))
}

/** Returns the sentences of the headline. The page highlights `task`. */
export function describeClassStatus(marks: ClassMarks): { facts: string; task: string | undefined } {
  const { missing, rejected, roster } = marks
  const total = listClassRows(marks).length
  const count = total - missing.length
  const students = roster
    ? `${formatWithSeparators(count)} of ${formatCountWithSeparators(total, 'student')}`
    : formatCountWithSeparators(count, 'student')
  const handedIn = `${students} ${count === 1 ? 'has' : 'have'} handed in.`
  const openCount = countOpenCases(marks)
  return {
    facts:
      rejected.length > 0
        ? `${handedIn} ${formatCountWithSeparators(rejected.length, 'file')} could not be graded.`
        : handedIn,
    task:
      openCount > 0 ? `${formatCountWithSeparators(openCount, 'case needs', 'cases need')} your decision.` : undefined,
  }
}
