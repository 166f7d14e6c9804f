import {
  countNonOptionalLectureStops,
  hasFigure,
  type LectureDocument,
  listLectureScreens,
} from '../engine/lecture/lecture.ts'
import { listPdfFiles } from '../engine/lecture/lecturePdfs.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import { loadLectureFromText, loadStopScenario } from '../library/loadLecture.ts'
import { printScenarioWarnings } from '../library/loadScenario.ts'
import { isZipFileName } from '../loading/fileNames.ts'
import {
  findMissingPdfs,
  MAX_LECTURE_JSON_BYTES,
  MAX_LECTURE_ZIP_BYTES,
  unpackLectureZip,
} from '../loading/lectureBundle.ts'
import { checkLectureClaims } from '../page-models/checkLecture.ts'
import { readInputBytes, readInputText } from './input.ts'
import { findPdfErrors } from './lecturePdfs.ts'
import { writeJsonLine } from './output.ts'

export const readLectureFile = (file: string): Promise<string> => readInputText(file, MAX_LECTURE_JSON_BYTES)

async function loadLectureZip(file: string): ReturnType<typeof loadLectureFromText> {
  const zip = await readInputBytes(file, MAX_LECTURE_ZIP_BYTES)
  try {
    const { text, pdfs } = unpackLectureZip(zip)
    const read = await loadLectureFromText(text)
    throwIfInputIsInvalid(findMissingPdfs(read.lecture, pdfs))
    throwIfInputIsInvalid(await findPdfErrors(read.lecture, pdfs))
    return read
  } catch (error) {
    throw error instanceof RangeError ? new InputError([{ path: file, text: error.message }]) : error
  }
}

/** `lecture FILE`: verifies the headline (`claim`) of every key step. Returns exit status 1 if a check fails. */
export async function runLectureCommand(file: string): Promise<number> {
  const isZip = isZipFileName({ name: file })
  const { lecture, warnings } = isZip
    ? await loadLectureZip(file)
    : await loadLectureFromText(await readLectureFile(file))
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
  if (!isZip && listPdfFiles(lecture).length > 0)
    console.error('Warning: the pages of the PDFs were not checked. To check them, pass the lecture’s zip file.')
  return failures.length > 0 ? 1 : 0
}

/** Warns about headlines that have no check. They can never fail, so the user might think that they were verified. */
function warnOfUncheckedClaims({ sections }: LectureDocument): void {
  const stopsWithResults = sections.flatMap(({ stops }) => stops).filter(hasFigure)
  const count = stopsWithResults.flatMap(({ beats }) => beats).filter(({ check }) => check.length === 0).length
  if (count > 0) console.error(`Warning: key steps without a check: ${count}. Their claims were not checked.`)
}
