import type { StudentGrade } from '../../../assignments/grades.ts'
import { normalizeStudentId } from '../../../assignments/items.ts'
import { appendToGroup } from '../../../engine/text/collections.ts'

/** Several graded files with one student's ID. None of them counts until the teacher has chosen one. */
export interface DuplicateHandIns {
  /** The normalized ID. */
  readonly studentId: string
  readonly candidates: readonly StudentGrade[]
  readonly chosen: StudentGrade | undefined
}

/** The teacher's choice for one student. It expires when another file with this ID arrives. */
export interface HandInChoice {
  readonly file: string
  readonly candidateCount: number
}

/** Returns the one grade that counts for each student, and the students who have several files. */
export function resolveDuplicates(
  graded: readonly StudentGrade[],
  choices: ReadonlyMap<string, HandInChoice>,
): { students: StudentGrade[]; duplicates: DuplicateHandIns[] } {
  const byId = new Map<string, StudentGrade[]>()
  for (const student of graded) appendToGroup(byId, normalizeStudentId(student.id), student)
  const groups = [...byId].map(([studentId, candidates]): DuplicateHandIns => {
    const choice = choices.get(studentId)
    const isCurrent = choice?.candidateCount === candidates.length
    const chosen = candidates.find(({ file }) => candidates.length === 1 || (isCurrent && file === choice.file))
    return { studentId, candidates, chosen }
  })
  return {
    students: groups.flatMap(({ chosen }) => chosen ?? []),
    duplicates: groups.filter(({ candidates }) => candidates.length > 1),
  }
}
