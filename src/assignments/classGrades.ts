import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { formatCount } from '../engine/text/plural.ts'
import type { ClassGrades, StudentGrade } from './grades.ts'
import { listHiddenInputWarnings } from './hiddenInputs.ts'
import type { IdentityCase } from './identityCases.ts'
import type { ClassMarks } from './markClass.ts'
import type { MarkedStudent } from './markStudent.ts'

function toStudentGrade(student: MarkedStudent): StudentGrade {
  const {
    handIn: _handIn,
    key: _key,
    keys: _keys,
    answerKeys: _answerKeys,
    account: _account,
    listed: _listed,
    ...grade
  } = student
  return grade
}

function explainWhyNotCounted(
  own: MarkedStudent,
  { kind, text, handIns, decision }: IdentityCase<MarkedStudent>,
): string {
  if (decision) return `${text} The teacher decided that this file does not count.`
  if (kind !== 'several-hand-ins') return `${text} Decide this case on the grading page.`
  const others = handIns.filter((one) => one !== own)
  const same = others.find(({ answerKeys }) => answerKeys.join() === own.answerKeys.join())
  const more = handIns.length > 2 ? ` and in ${formatCount(handIns.length - 2, 'other file')}` : ''
  const copied = same && same.submitter !== own.submitter ? 'Another submitter handed in the same file. ' : ''
  return `${copied}The student ID “${own.handIn.student}” is also in ${(same ?? others[0])?.file}${more}. Keep one of these files, and grade again.`
}

/** Returns the result that the command prints and the library returns. */
export function toClassGrades(assignment: LectureDocument, marks: ClassMarks): ClassGrades {
  const warnings = listHiddenInputWarnings(assignment).map(({ itemId, reason }) => `${itemId}: ${reason}`)
  const { students, replaced, lapsed, roster } = marks
  const counted = new Set(students.map(({ key }) => key))
  const uncounted = marks.cases.flatMap((one) =>
    one.handIns.flatMap((own) =>
      counted.has(own.key) ? [] : { file: own.file, reason: explainWhyNotCounted(own, one) },
    ),
  )
  const cases = marks.cases
    .filter(({ decision }) => decision === undefined)
    .map(({ kind, text, handIns }) => ({ kind, text, files: handIns.map(({ file }) => file) }))
  const missing = marks.missing.map(({ name, id, unknownStatus }) => ({
    name,
    ...(id !== undefined && { id }),
    ...(unknownStatus && { status: unknownStatus }),
  }))
  const ungraded = marks.ungraded.map(({ name, id, problem, files }) => ({
    ...(name !== undefined && { name }),
    ...(id !== undefined && { id }),
    problem,
    files: files.map(({ file }) => file),
  }))
  return {
    students: students.map(toStudentGrade),
    rejected: [...marks.rejected, ...uncounted],
    ...(replaced.length > 0 && { replaced }),
    ...(cases.length > 0 && { cases }),
    ...(ungraded.length > 0 && { ungraded }),
    ...(roster && { missing }),
    ...(lapsed.length > 0 && { lapsed }),
    ...(warnings.length > 0 && { warnings }),
  }
}
