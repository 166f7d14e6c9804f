import {
  countNonOptionalLectureStops,
  hasFigure,
  type LectureDocument,
  listLectureScreens,
} from '../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../engine/lecture/lectureSchema.ts'
import { loadLectureFromText, loadStopScenario } from '../library/loadLecture.ts'
import { printScenarioWarnings } from '../library/loadScenario.ts'
import { checkLectureClaims } from '../page-models/checkLecture.ts'
import { readInputText } from './input.ts'
import { writeJsonLine } from './output.ts'

/** A character takes at most 4 bytes in any encoding that the reader accepts. */
const MAX_FILE_BYTES = 4 * LECTURE_LIMITS.characters

export const readLectureFile = (file: string): Promise<string> => readInputText(file, MAX_FILE_BYTES)

/** `lecture FILE`: verifies the headline (`claim`) of every key step. Returns exit status 1 if a check fails. */
export async function runLectureCommand(file: string): Promise<number> {
  const { lecture, warnings } = await loadLectureFromText(await readLectureFile(file))
  printScenarioWarnings(warnings)
  const failures = await checkLectureClaims(lecture, loadStopScenario)
  const { title } = lecture
  await writeJsonLine({
    title,
    stops: countNonOptionalLectureStops(lecture),
    screens: listLectureScreens(lecture).length,
    failures,
  })
  for (const { path, reason } of failures) console.error(`${path}: ${reason}`)
  warnOfUncheckedClaims(lecture)
  return failures.length > 0 ? 1 : 0
}

/** Warns about headlines that have no check. They can never fail, so the user might think that they were verified. */
function warnOfUncheckedClaims({ sections }: LectureDocument): void {
  const stopsWithResults = sections.flatMap(({ stops }) => stops).filter(hasFigure)
  const count = stopsWithResults.flatMap(({ beats }) => beats).filter(({ check }) => check.length === 0).length
  if (count > 0) console.error(`Warning: key steps without a check: ${count}. Their claims were not checked.`)
}
