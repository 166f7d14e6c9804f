import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { formatCsv, formatSpreadsheetCsv } from '../engine/text/csv.ts'
import { sumOfField } from '../protocols/collections.ts'
import { fillInRoster } from './fillInRoster.ts'
import { listAssignmentItems } from './items.ts'
import type { ClassMarks } from './markClass.ts'
import { type MarkedStudent, roundScore } from './markStudent.ts'
import { formatUndecidedItems } from './undecided.ts'

export interface PlatformGradebook {
  /** Undefined for a plain table of IDs and scores. */
  readonly platform: 'Moodle' | 'Canvas' | undefined
  readonly text: string
  /** Remarks for the teacher before the import, such as the students who get no mark. */
  readonly warnings: readonly string[]
}

/**
 * Returns the file that the course platform imports. A mark that is not final is left out.
 *
 * @param column the title of the column of Canvas's gradebook that takes the marks.
 */
export function formatPlatformGradebook(
  assignment: LectureDocument,
  marks: ClassMarks,
  column?: string,
): PlatformGradebook {
  const { roster } = marks
  const max = roundScore(sumOfField(listAssignmentItems(assignment), 'points'))
  const warnings = marks.cases.flatMap(({ text, decision }) =>
    decision ? [] : `${text} No mark is written until you decide.`,
  )
  const isCanvas = marks.students.some(({ account }) => account?.platform === 'Canvas')
  const byId = Map.groupBy(marks.students, ({ id }) => id.toLowerCase())
  const findObstacle = (student: MarkedStudent): string | undefined => {
    const undecided = formatUndecidedItems(student)
    if (undecided) return `you have not decided ${undecided}`
    if (roster) return student.listed ? undefined : 'the class list has no such student'
    const isFoundById = student.account?.platform !== 'Canvas'
    return isFoundById && byId.get(student.id.toLowerCase())?.length !== 1
      ? 'another student has the same ID'
      : undefined
  }
  const final = marks.students.filter((student) => {
    const obstacle = findObstacle(student)
    if (obstacle) warnings.push(`No mark is written for ${student.id}, because ${obstacle}.`)
    return obstacle === undefined
  })
  if (roster) {
    const filled = fillInRoster(roster, final, { title: assignment.title, max, column })
    return { platform: roster.platform, text: filled.text, warnings: [...filled.warnings, ...warnings] }
  }
  if (isCanvas) return { platform: 'Canvas', text: formatCanvasTable(assignment.title, max, final), warnings }
  const text = formatSpreadsheetCsv([['Student ID', 'Score'], ...final.map(({ id, score }) => [id, score])])
  return { platform: undefined, text, warnings }
}

/** Canvas looks at the column “ID” first, so only its own number may be there, and never a typed ID. */
function formatCanvasTable(title: string, max: number, students: readonly MarkedStudent[]): string {
  return formatCsv([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', title],
    ['Points Possible', '', '', '', '', max],
    ...students.map(({ account, name, id, score }) => [
      name ?? id,
      account?.platform === 'Canvas' ? account.id : '',
      id,
      '',
      '',
      score,
    ]),
  ])
}
