import { formatGradescopeResults } from '../assignments/feedback.ts'
import { formatGradebookCsv } from '../assignments/gradebookCsv.ts'
import type { ClassGrades } from '../assignments/grades.ts'
import { createModelHandIn } from '../assignments/modelAnswers.ts'
import { findAssignmentProblems } from '../assignments/replayability.ts'
import { serializeHandIn } from '../engine/lecture/handIn.ts'
import { gradeClass, loadAssignmentFromText } from '../library/gradeClass.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import { loadStopScenario } from '../library/loadLecture.ts'
import type { CliOptionSpecs, CliOptionValues } from './arguments.ts'
import { readHandInFiles, resolveUserPath } from './handInFiles.ts'
import { readLectureFile } from './lecture.ts'
import { writeJsonLine, writeOutputFile, writeStdout } from './output.ts'

export const gradeCliOptions: CliOptionSpecs = {
  csv: { default: 'FILE', description: 'write the scores as a table for the gradebook' },
  gradescope: { default: 'FILE', description: 'write Gradescope’s results.json for one student' },
  'model-answers': {
    default: 'ID',
    description: 'print a hand-in with full marks for this student ID, and grade nothing',
  },
}

/** `grade FILE HAND-INS…`. A rejected hand-in is a part of the result, so it does not change the exit status. */
export async function runGradeCommand(
  file: string,
  paths: readonly string[],
  options: CliOptionValues,
): Promise<number> {
  const { csv, gradescope, 'model-answers': modelStudent } = options
  if (modelStudent === undefined && paths.length === 0)
    throw new InputError([{ path: '', text: 'Name the hand-ins after the assignment: files, folders or zip files.' }])
  if (modelStudent !== undefined && (paths.length > 0 || csv || gradescope || modelStudent.trim() === ''))
    throw new InputError([{ path: '--model-answers', text: 'expected a student ID, and no hand-ins or other options' }])
  const assignment = await loadAssignmentFromText(await readLectureFile(file))
  const loading = { loadScenario: loadStopScenario }
  const problems = await findAssignmentProblems(assignment, loading)
  if (modelStudent !== undefined) {
    throwIfInputIsInvalid(problems.map(({ itemId = '', reason }) => ({ path: itemId, text: reason })))
    await writeStdout(serializeHandIn(await createModelHandIn(assignment, modelStudent, loading)))
    return 0
  }
  for (const { itemId = file, reason } of problems) console.error(`Warning: ${itemId}: ${reason}`)
  const { files, unreadable } = readHandInFiles(paths)
  const graded = await gradeClass(assignment, files)
  const grades = { ...graded, rejected: [...unreadable, ...graded.rejected] }
  // A student's text must not send control codes to the terminal.
  for (const warning of listResultWarnings(grades)) console.error(`Warning: ${warning.replace(/\p{Cc}/gu, ' ')}`)
  if (csv !== undefined) writeOutputFile(resolveUserPath(csv), formatGradebookCsv(assignment, grades))
  if (gradescope !== undefined)
    writeOutputFile(resolveUserPath(gradescope), formatGradescopeResults(assignment, grades))
  await writeJsonLine(grades)
  return 0
}

function listResultWarnings({ students, replaced = [], warnings = [] }: ClassGrades): string[] {
  return [
    ...warnings,
    ...replaced.map(({ file, replacedBy }) => `${file} was replaced by a later download: ${replacedBy.join(', ')}`),
    ...students.flatMap(({ file, items }) =>
      items.flatMap(({ id, undecided, reason }) => (undecided ? `${file}: ${id} is undecided. ${reason}` : [])),
    ),
  ]
}
