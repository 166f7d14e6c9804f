import type { AssignmentSettings, LectureDocument, LectureStop } from '../engine/lecture/lecture.ts'
import { type LectureStopWithOptionalId, listWrittenIds, withLectureIds } from '../engine/lecture/lectureIds.ts'
import type { LectureKeyStep } from '../engine/lecture/lectureKeyStep.ts'
import type { LectureFile } from '../engine/lecture/lectureSchema.ts'
import { parseLectureFile } from '../engine/lecture/parseLectureFile.ts'
import {
  createExpectedGotError,
  type ValidationError,
  type ValidationFailure,
  withSpellingSuggestions,
} from '../engine/scenario/createExpectedGotError.ts'
import { duplicateFieldWarnings } from '../engine/scenario/duplicateFields.ts'
import type { Scenario, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import type { ScenarioLintWarning } from '../engine/scenario/warning.ts'
import { upgradeLectureStop } from '../upgrade/upgradeFile.ts'
import { findAnswersWithoutQuestion, findKeyStepErrors } from './lectureKeyStepErrors.ts'
import { readScenario } from './readScenario.ts'
import { findScenarioWarnings } from './scenarioWarnings.ts'

/** The built-in scenarios and pages that a lecture can refer to. The app and the command line load them differently. */
export interface ContentAvailableToLectures {
  /** The names of the built-in scenarios. */
  readonly scenarios: readonly string[]
  /** The pages whose headlines can be checked, as `LAB/PAGE`. */
  readonly pages: readonly string[]
  readonly problemTypes: readonly string[]
  loadKeySteps(scenario: string): Promise<readonly ScenarioKeyStep[] | undefined>
  /**
   * Returns a scenario of the lecture, ready to run. If this function is omitted, key steps that were written for an
   * earlier release are not converted.
   */
  loadScenario?(scenario: string | Scenario): Promise<Scenario>
}

export type LectureReadResult =
  | { readonly ok: true; readonly lecture: LectureDocument; readonly warnings: readonly ScenarioLintWarning[] }
  | ValidationFailure

type FileStop = LectureFile['sections'][number]['stops'][number]

/** Reads a lecture from JSON text. Returns either the whole lecture or the validation errors with their paths. */
export async function readLecture(text: string, catalog: ContentAvailableToLectures): Promise<LectureReadResult> {
  const parsed = parseLectureFile(text)
  if (!parsed.ok) return parsed
  const { $schema: _location, ...file } = parsed.file
  const read = await Promise.all(
    file.sections.map(({ stops }, i) =>
      Promise.all(stops.map((stop, j) => readStop(stop, `sections[${i}].stops[${j}]`, catalog, file.assignment))),
    ),
  )
  const errors = read.flat().flatMap((stop) => (Array.isArray(stop) ? stop : []))
  errors.push(...(file.assignment ? [] : findAnswersWithoutQuestion(file)), ...findRepeatedIds(file))
  // An ID that followed from the title would change with it, and the hand-ins would no longer match.
  if (file.assignment && file.id === undefined)
    errors.push(createExpectedGotError('id', 'the ID of the assignment', undefined))
  if (errors.length > 0) return { ok: false, errors: withSpellingSuggestions(errors) }
  const lecture = withLectureIds({
    ...file,
    sections: file.sections.map((section, i) => ({ ...section, stops: read[i] as LectureStopWithOptionalId[] })),
  })
  const sections = await Promise.all(
    lecture.sections.map(async (section) => ({ ...section, stops: await upgradeStops(section.stops, catalog) })),
  )
  const warnings = sections.flatMap(({ stops }, i) =>
    stops.flatMap(({ scenario }, j) =>
      typeof scenario === 'object'
        ? inScenarioOfStop(`sections[${i}].stops[${j}]`, findScenarioWarnings(scenario))
        : [],
    ),
  )
  return { ok: true, lecture: { ...lecture, sections }, warnings: [...duplicateFieldWarnings(text), ...warnings] }
}

function findRepeatedIds({ sections }: LectureFile): ValidationError[] {
  const firstPaths = new Map<string, string>()
  return listWrittenIds(sections).flatMap(({ id, path }) => {
    const first = firstPaths.get(id)
    if (first === undefined) firstPaths.set(id, path)
    return first === undefined ? [] : [{ path, text: `the ID "${id}" is already used at ${first}` }]
  })
}

/**
 * Converts the stops (the lecture's examples) from earlier releases. If a stop's scenario cannot be loaded, the stop
 * stays unchanged, and the error is reported when the stop is shown or checked.
 */
const upgradeStops = (stops: readonly LectureStop[], { loadScenario }: ContentAvailableToLectures) =>
  loadScenario ? Promise.all(stops.map((stop) => upgradeLectureStop(stop, loadScenario).catch(() => stop))) : stops

async function readStop(
  stop: FileStop,
  path: string,
  catalog: ContentAvailableToLectures,
  assignment: AssignmentSettings | undefined,
): Promise<LectureStopWithOptionalId | ValidationError[]> {
  const { scenario, beats: written, ...rest } = stop
  const { page, text, practice } = rest
  if ([scenario, page, text, practice].filter((source) => source !== undefined).length !== 1) {
    return [{ path, text: 'expected exactly one of the fields "scenario", "page", "text" and "practice"' }]
  }
  const errors = findKeyStepErrors(stop, path, assignment)
  if (errors.length > 0) return errors
  const beats = written?.map((keyStep) => ({ ...keyStep, at: keyStep.at ?? '' }))
  const withKeySteps = (source: Pick<LectureStop, 'scenario'>, keySteps: readonly LectureKeyStep[] | undefined) =>
    keySteps?.length
      ? { ...rest, ...source, beats: keySteps }
      : [createExpectedGotError(`${path}.beats`, 'at least one key step', beats)]
  if (text) return withKeySteps({}, beats)
  if (practice !== undefined) {
    if (catalog.problemTypes.includes(practice)) return withKeySteps({}, beats ?? [DEFAULT_PRACTICE_SCREEN])
    return [createExpectedGotError(`${path}.practice`, 'a type of practice problem', practice, catalog.problemTypes)]
  }
  if (page !== undefined) {
    if (catalog.pages.includes(page)) return withKeySteps({}, beats)
    return [createExpectedGotError(`${path}.page`, 'a page that a lecture can show', page, catalog.pages)]
  }
  if (typeof scenario === 'string') {
    if (catalog.scenarios.includes(scenario)) {
      return withKeySteps({ scenario }, beats ?? (await catalog.loadKeySteps(scenario)))
    }
    return [createExpectedGotError(`${path}.scenario`, 'the name of a built-in scenario', scenario, catalog.scenarios)]
  }
  const read = await readScenario(JSON.stringify(scenario))
  if (read.ok) return withKeySteps({ scenario: read.scenario }, beats ?? read.scenario.beats)
  return inScenarioOfStop(path, read.errors)
}

const DEFAULT_PRACTICE_SCREEN: LectureKeyStep = { at: '', claim: 'Now solve a problem on your own.', check: [] }

const inScenarioOfStop = <Item extends { readonly path: string }>(stopPath: string, items: readonly Item[]): Item[] =>
  items.map((item) => ({ ...item, path: [`${stopPath}.scenario`, item.path].filter(Boolean).join('.') }))
