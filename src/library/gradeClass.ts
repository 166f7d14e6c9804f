import { explainWhyLectureCannotGrade, gradeHandIns } from '../assignments/grade.ts'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import type { ParsedInput } from '../engine/text/parsedInput.ts'
import type { ClassGrades, GradeOptions, HandInFile } from '../libraryTypes.ts'
import { readDecisions } from '../loading/readDecisions.ts'
import { readRoster } from '../loading/readRoster.ts'
import { InputError } from './inputError.ts'
import { loadLectureFromText, loadStopScenario } from './loadLecture.ts'

/** Throws an InputError unless the text is a teacher's assignment. */
export async function loadAssignmentFromText(text: string): Promise<LectureDocument> {
  const { lecture } = await loadLectureFromText(text)
  const refusal = explainWhyLectureCannotGrade(lecture)
  if (refusal) throw new InputError([{ path: '', text: refusal }])
  return lecture
}

/** Returns the value that was read, or throws an InputError that names `path`. */
export function getValueOrThrow<Value>(path: string, parsed: ParsedInput<Value>): Value {
  if (!parsed.ok) throw new InputError([{ path, text: parsed.error }])
  return parsed.value
}

export async function gradeClass(
  assignment: LectureDocument,
  files: readonly HandInFile[],
  { decisions, roster, ...options }: GradeOptions = {},
): Promise<ClassGrades> {
  const isFile = typeof decisions === 'string' || decisions instanceof Uint8Array
  return gradeHandIns(assignment, files, {
    ...options,
    decisions:
      decisions === undefined
        ? undefined
        : getValueOrThrow('decisions', readDecisions(isFile ? decisions : JSON.stringify(decisions), assignment.id)),
    roster: roster === undefined ? undefined : getValueOrThrow('roster', readRoster(roster)),
    loadScenario: loadStopScenario,
  })
}
