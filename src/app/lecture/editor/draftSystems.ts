// A lecture file has no list of systems. The editor finds them in the stops that have the teacher's own values.

import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import { findOwnProblem } from '../../../engine/lecture/lectureKeyStep.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { findById, isEmptyRecord, isNotUndefined } from '../../../engine/text/collections.ts'
import { findCourseTopicOfScenario } from '../../../labs/topics.ts'
import {
  type FormDefinition,
  type ProblemFieldTexts,
  readForm,
  withFallbackTexts,
} from '../../../problems/definition.ts'
import { EXERCISE_TYPES } from '../../../problems/exerciseTypes.ts'
import { loadOwnValuesForm } from '../../../problems/ownValuesForm.ts'
import { findOwnValuesPage, locateProblemType } from '../../../problems/ownValuesPages.ts'
import type { SystemDefinition } from '../../../problems/system.ts'
import { SYSTEM_LOADERS } from '../../../problems/systems.ts'
import { readSystemFromForm } from '../../../problems/systemTexts.ts'
import { type DraftItemId, type LectureDraft, listDraftStops, locateDraftItem } from './model/lectureDraft.ts'

export interface OwnSystem {
  /** The ID of the course topic. */
  readonly topic: string
  /** Equal systems have the same ID, however they were typed. */
  readonly id: string
  readonly label: string
  readonly texts: ProblemFieldTexts
}

/** Returns the system that a form's texts contain. It is undefined if they have none of its fields, or are invalid. */
export function readOwnSystem(
  topic: string,
  system: SystemDefinition,
  form: FormDefinition,
  typed: ProblemFieldTexts,
): OwnSystem | undefined {
  // A form without typed texts shows an example, and not a system of the teacher.
  const texts = isEmptyRecord(typed) ? undefined : readSystemFromForm(system, form, typed)
  if (texts === undefined) return undefined
  const { value } = readForm(system, texts)
  if (value === undefined) return undefined
  const label = system.describe(value)
  return { topic, id: toCanonicalJson([topic, label, value]), label, texts }
}

export async function readSystemOfRun(scenario: Scenario): Promise<OwnSystem | undefined> {
  const topic = findCourseTopicOfScenario(scenario, scenario.basedOn)?.id ?? ''
  const system = await SYSTEM_LOADERS[topic]?.()
  // A lesson may leave a part of the system out of its run. Changing a setting clears the summary.
  const typed = scenario.summary ? scenario.own_lesson?.values : undefined
  const texts = typed ?? system?.readScenario(system.completeScenario?.(scenario) ?? scenario)
  return system && texts && readOwnSystem(topic, system, system, texts)
}

async function readSystemsOfPage(name: string, urlStates: readonly string[]): Promise<(OwnSystem | undefined)[]> {
  const page = findOwnValuesPage(name)
  const system = page && (await SYSTEM_LOADERS[page.topic]?.())
  if (!page || !system) return []
  const { codec, questionOf } = await loadOwnValuesForm(page)
  return urlStates
    .map(codec.read)
    .map(({ question, typed }) => readOwnSystem(page.topic, system, questionOf(question).definition, typed))
}

async function readSystemOfProblem(typeId: string, values: ProblemFieldTexts): Promise<OwnSystem | undefined> {
  const { topic } = locateProblemType(typeId).page
  const system = await SYSTEM_LOADERS[topic]?.()
  const definition = system && (await findById(EXERCISE_TYPES, typeId)?.loadExercise())
  return system && definition && readOwnSystem(topic, system, definition, withFallbackTexts(definition, values))
}

/** A built-in scenario has an example, and not a system of the teacher. */
async function readSystemsOfStop({ scenario, page, practice, beats }: LectureStop): Promise<(OwnSystem | undefined)[]> {
  if (typeof scenario === 'object') return [await readSystemOfRun(scenario)]
  const lastFirst = beats.toReversed()
  if (page !== undefined)
    return readSystemsOfPage(
      page,
      lastFirst.map(({ at }) => at),
    )
  const problems = lastFirst.map(findOwnProblem).filter(isNotUndefined)
  return practice === undefined ? [] : Promise.all(problems.map(({ values }) => readSystemOfProblem(practice, values)))
}

/** Lists the stops before the place where a new stop would go, nearest first, and then the stops after that place. */
export function listStopsByNearness(draft: LectureDraft, selected: DraftItemId | undefined): LectureStop[] {
  const stops = listDraftStops(draft)
  const { section = draft.sections.length, stop } = locateDraftItem(draft, selected)?.screen ?? {}
  const countBefore = draft.sections
    .slice(0, section + 1)
    .flatMap((other, i) => (i === section && stop !== undefined ? other.stops.slice(0, stop + 1) : other.stops)).length
  return [...stops.slice(0, countBefore).toReversed(), ...stops.slice(countBefore)]
}

/** Lists each system of a draft once. The first system of a topic is the last one before the new stop. */
export async function listSystemsOfDraft(draft: LectureDraft, selected: DraftItemId | undefined): Promise<OwnSystem[]> {
  const found = await Promise.all(
    listStopsByNearness(draft, selected).map(async (stop) =>
      (await readSystemsOfStop(stop)).filter(isNotUndefined).map((system) => ({ system, title: stop.title })),
    ),
  )
  const distinct = found
    .flat()
    .filter(({ system }, i, all) => all.findIndex((other) => other.system.id === system.id) === i)
  return distinct.map(({ system, title }) => {
    const isAmbiguous = distinct.some((other) => other.system !== system && other.system.label === system.label)
    return isAmbiguous ? { ...system, label: `${system.label}, as in “${title}”` } : system
  })
}
