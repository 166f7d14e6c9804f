import type { Roster } from '../loading/readRoster.ts'
import type { MarkedStudent } from './markStudent.ts'

type RosterColumn = Roster['columns'][number]

/** Both platforms write a number with two decimals, in the teacher's language. */
export const DECIMAL_COMMA = /,\d{1,2}$/

export const parseListedNumber = (text: string): number =>
  Number(DECIMAL_COMMA.test(text) ? text.replaceAll('.', '').replace(',', '.') : text.replaceAll(',', ''))

/** Returns the mark that the platform had when the teacher exported the class list. Empty if there was none. */
export const readListedMark = ({ listed }: MarkedStudent, { index }: RosterColumn): string =>
  listed?.row.cells[index]?.value ?? ''

export const checkMaximum = (platform: Roster['platform'], column: RosterColumn, max: number): string[] =>
  column.max === '' || parseListedNumber(column.max) === max
    ? []
    : [`The assignment has ${max} points, but the maximum in ${platform} is ${column.max}. The marks are not scaled.`]

/** The teacher may have entered these marks on the platform. */
export const listReplacedMarks = (students: readonly MarkedStudent[], column: RosterColumn): string[] =>
  students.flatMap((student) => {
    const old = readListedMark(student, column)
    return old === '' || parseListedNumber(old) === student.score
      ? []
      : `The mark ${student.score} for ${student.id} replaces the mark ${old} of the class list.`
  })
