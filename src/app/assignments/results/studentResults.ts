import type { StudentGrade } from '../../../assignments/grades.ts'
import type { GradesByFingerprint } from '../../../assignments/markClass.ts'
import { summarizeStudent } from '../../../assignments/markStudent.ts'
import {
  findSameHandInOfOtherSubmitter,
  type HandInSelection,
  type SelectedHandIn,
} from '../../../assignments/selectHandIns.ts'
import { getSubmitterKey } from '../../../assignments/submitter.ts'
import type { HandIn } from '../../../engine/lecture/handIn.ts'

export interface GradedHandIn extends StudentGrade {
  readonly handIn: HandIn
  /** Identifies the answers and their submitter, whatever the name of the file. */
  readonly key: string
}

/** Several graded hand-ins with one student's ID. None of them counts until the teacher has chosen one. */
export interface DuplicateHandIns {
  /** The normalized ID. */
  readonly studentId: string
  readonly candidates: readonly GradedHandIn[]
  readonly chosen: GradedHandIn | undefined
  /** Whether two submitters have handed in the same file. */
  readonly hasCopy: boolean
}

/** The teacher's choice for one student, by the `key` of each hand-in. It expires when another hand-in arrives. */
export interface HandInChoice {
  readonly chosen: string
  readonly candidates: readonly string[]
}

export const listUngradedHandIns = (
  { handInsByStudent }: HandInSelection,
  grades: GradesByFingerprint,
): SelectedHandIn[] => [...handInsByStudent.values()].flat().filter(({ fingerprint }) => !grades.has(fingerprint))

/** Returns the one grade that counts for each student, and the students who have several hand-ins. */
export function collectStudentResults(
  { handInsByStudent }: HandInSelection,
  grades: GradesByFingerprint,
  choices: ReadonlyMap<string, HandInChoice>,
): { students: GradedHandIn[]; duplicates: DuplicateHandIns[] } {
  const groups = [...handInsByStudent].flatMap(([studentId, handIns]): DuplicateHandIns[] => {
    const candidates = handIns.flatMap((one) => {
      const items = grades.get(one.fingerprint)
      const key = `${getSubmitterKey(one.submitter)} ${one.fingerprint}`
      return items ? { ...summarizeStudent(one, items), handIn: one.handIn, key } : []
    })
    if (candidates.length < handIns.length) return []
    const choice = choices.get(studentId)
    const isCurrent = choice !== undefined && candidates.every(({ key }) => choice.candidates.includes(key))
    const chosen = candidates.find(({ key }) => candidates.length === 1 || (isCurrent && key === choice.chosen))
    return [
      { studentId, candidates, chosen, hasCopy: handIns.some((one) => findSameHandInOfOtherSubmitter(one, handIns)) },
    ]
  })
  return {
    students: groups.flatMap(({ chosen }) => chosen ?? []),
    duplicates: groups.filter(({ candidates }) => candidates.length > 1),
  }
}
