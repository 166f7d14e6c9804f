import { explainWhyLectureCannotGrade, gradeHandIns } from '../assignments/grade.ts'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import type { ClassGrades, GradeOptions, HandInFile } from '../libraryTypes.ts'
import { InputError } from './inputError.ts'
import { loadLectureFromText, loadStopScenario } from './loadLecture.ts'

/** Throws an InputError unless the text is a teacher's assignment. */
export async function loadAssignmentFromText(text: string): Promise<LectureDocument> {
  const { lecture } = await loadLectureFromText(text)
  const refusal = explainWhyLectureCannotGrade(lecture)
  if (refusal) throw new InputError([{ path: '', text: refusal }])
  return lecture
}

export async function gradeClass(
  assignment: LectureDocument,
  files: readonly HandInFile[],
  options?: GradeOptions,
): Promise<ClassGrades> {
  return gradeHandIns(assignment, files, { ...options, loadScenario: loadStopScenario })
}
