import { formatCsv } from '../engine/text/csv.ts'
import type { Roster } from '../loading/readRoster.ts'
import { CANVAS_ASSIGNMENT_NUMBER } from '../loading/rosterLayouts.ts'
import type { MarkedStudent } from './markStudent.ts'
import { checkMaximum, listReplacedMarks, readListedMark } from './rosterMarks.ts'

// Canvas imports every cell that differs from its current mark, even a blank one. So a file has only one column of
// marks, and no row for a student without a mark.

/** Canvas refuses other headers. It looks at “ID” first, so only its own number may be there, never a typed ID. */
const IDENTITY_TITLES = ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section']

const EXCUSED = 'EX'

const normalizeTitle = (title: string) => title.normalize('NFKC').trim().toLowerCase()

/** Lists the columns that can take the marks and have this title, with or without Canvas's assignment number. */
export const findCanvasColumns = ({ columns }: Roster, title: string): Roster['columns'] =>
  columns.filter((one) =>
    [one.title, one.title.normalize('NFKC').replace(CANVAS_ASSIGNMENT_NUMBER, '')]
      .map(normalizeTitle)
      .includes(normalizeTitle(title)),
  )

/** Canvas would read the end of “Exam (2027)” as the number of another assignment. */
const withoutAssignmentNumber = (title: string) =>
  title.replace(CANVAS_ASSIGNMENT_NUMBER, (number) => number.replace(/[()]/g, ''))

/** Canvas would put the marks into an existing assignment that has the title of the new column. */
function chooseUnusedTitle(roster: Roster, title: string): string {
  return findCanvasColumns(roster, title).length === 0 ? title : chooseUnusedTitle(roster, `${title} (new)`)
}

/** Returns the marks for the students of Canvas's export, in the column `title`, or else in a new column. */
export function formatCanvasGradebook(
  roster: Roster,
  students: readonly MarkedStudent[],
  { title, max }: { title: string; max: number },
): { text: string; warnings: string[] } {
  const matches = findCanvasColumns(roster, title)
  const target = matches.length === 1 ? matches[0] : undefined
  const column = target?.title ?? chooseUnusedTitle(roster, withoutAssignmentNumber(title))
  const isExcused = (student: MarkedStudent) => target && readListedMark(student, target).toUpperCase() === EXCUSED
  const text = formatCsv([
    [...IDENTITY_TITLES, column],
    // This row would overwrite the maximum of an existing assignment.
    ...(target ? [] : [['Points Possible', '', '', '', '', max]]),
    ...students.map((student) => {
      const { name, platformId, row } = student.listed as Roster['students'][number]
      const copied = roster.copiedColumns.map((index) => (index === undefined ? '' : row.cells[index]?.value))
      return [name, platformId, ...copied, isExcused(student) ? EXCUSED : student.score]
    }),
  ])
  const count = matches.length === 0 ? 'no column' : 'several columns'
  const warnings = target
    ? [
        ...checkMaximum('Canvas', target, max),
        ...students
          .filter(isExcused)
          .map(({ id, score }) => `${id} is excused in Canvas, so “${EXCUSED}” stays in place of the mark ${score}.`),
        ...listReplacedMarks(
          students.filter((one) => !isExcused(one)),
          target,
        ),
      ]
    : [
        `The class list has ${count} “${title}”, so the marks are in the new column “${column}”. Canvas will offer to create an assignment for it.`,
      ]
  return { text: (roster.hasByteOrderMark ? '\uFEFF' : '') + text, warnings }
}

/** Without an export, the assignment's maximum in Canvas is unknown, so the table leaves it unchanged. */
export const formatCanvasTable = (title: string, students: readonly MarkedStudent[]): string =>
  formatCsv([
    [...IDENTITY_TITLES, withoutAssignmentNumber(title)],
    ...students.map(({ account, name, id, score }) => [
      name ?? id,
      account?.platform === 'Canvas' ? account.id : '',
      id,
      '',
      '',
      score,
    ]),
  ])
