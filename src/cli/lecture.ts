import { countNonOptionalLectureStops, type LectureDocument, listLectureScreens } from '../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../engine/lecture/lectureSchema.ts'
import { serializeScenario } from '../engine/scenario/parse.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { idsOfItems } from '../engine/text/collections.ts'
import { readLecture } from '../loading/readLecture.ts'
import { checkLectureClaims } from '../page-models/checkLecture.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../page-models/resultCalculators.ts'
import { PROBLEM_TYPES } from '../problems/problemTypes.ts'
import { readInputText } from './input.ts'
import { listBuiltInScenarioNames, resolvePublicFile } from './installation.ts'
import { writeJsonLine } from './output.ts'
import { InputError } from './portable/inputError.ts'
import { loadScenarioFromText, printScenarioWarnings } from './portable/loadScenario.ts'

/** A character takes at most 4 bytes in any encoding that the reader accepts. */
const MAX_FILE_BYTES = 4 * LECTURE_LIMITS.characters

/** `lecture FILE`: verifies the headline (`claim`) of every key step. Returns exit status 1 if a check fails. */
export async function runLectureCommand(file: string): Promise<number> {
  const read = await readLecture(await readInputText(file, MAX_FILE_BYTES), {
    scenarios: listBuiltInScenarioNames(),
    pages: Object.keys(PAGE_RESULTS_CALCULATOR_LOADERS),
    problemTypes: idsOfItems(PROBLEM_TYPES),
    loadKeySteps: async (name) => (await loadStopScenario(name)).beats,
    loadScenario: loadStopScenario,
  })
  if (!read.ok) throw new InputError(read.errors)
  const { lecture, warnings } = read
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

async function loadStopScenario(scenario: string | Scenario): Promise<Scenario> {
  const text =
    typeof scenario === 'string'
      ? await readInputText(resolvePublicFile(`scenarios/${scenario}.json`))
      : serializeScenario(scenario)
  return loadScenarioFromText(text, { printsWarnings: false })
}

/** Warns about headlines that have no check. They can never fail, so the user might think that they were verified. */
function warnOfUncheckedClaims({ sections }: LectureDocument): void {
  const stopsWithResults = sections.flatMap(({ stops }) => stops).filter(({ scenario, page }) => scenario ?? page)
  const count = stopsWithResults.flatMap(({ beats }) => beats).filter(({ check }) => check.length === 0).length
  if (count > 0) console.error(`Warning: key steps without a check: ${count}. Their claims were not checked.`)
}
