import { create } from 'zustand'
import { isUnchangedOwnLesson, type Scenario } from '../../engine/scenario/scenario.ts'
import { filterRecord } from '../../engine/text/collections.ts'
import { type FormDefinition, fillFields, type ProblemFieldTexts, readForm } from '../../problems/definition.ts'
import type { ScenarioDocument, SystemDefinition } from '../../problems/system.ts'
import { loadSystemLessonForm, SYSTEM_LESSONS } from '../../problems/systemLessons.ts'
import { SYSTEM_LOADERS } from '../../problems/systems.ts'
import { readLastSystem, rememberSystem } from '../../store/lastSystems.ts'
import { loadBuiltInScenario } from '../../store/loading/builtInScenarios.ts'
import { openExerciseAsRun } from '../../store/url/openExerciseAsRun.ts'
import { useDialogs } from '../dialogs/dialogStore.ts'

interface LoadedLesson {
  readonly topic: string
  readonly system: SystemDefinition
  readonly form: FormDefinition<ScenarioDocument>
  /** The texts of the built-in lesson's system. */
  readonly original: ProblemFieldTexts
}

export interface OwnLessonRequest {
  readonly lesson: LoadedLesson
  /** The texts that the form starts with. The other fields get proposals. */
  readonly typed: ProblemFieldTexts
  readonly title: string
}

/** The contents of the dialog "Use my numbers". */
export const useOwnLessonRequest = create<OwnLessonRequest | undefined>()(() => undefined)

const readWholeSystem = (system: SystemDefinition, scenario: Scenario): ProblemFieldTexts | undefined =>
  system.readScenario(system.completeScenario?.(scenario) ?? scenario)

async function loadLesson(name: string): Promise<LoadedLesson> {
  const entry = SYSTEM_LESSONS[name] as (typeof SYSTEM_LESSONS)[string]
  const [form, { example }, system, builtIn] = await Promise.all([
    loadSystemLessonForm(entry),
    entry.load(),
    SYSTEM_LOADERS[entry.topic]?.() as Promise<SystemDefinition>,
    loadBuiltInScenario(name),
  ])
  const original = { ...(builtIn.ok && readWholeSystem(system, builtIn.scenario)), ...example }
  return { topic: entry.topic, system, form, original }
}

const selectSystemTexts = ({ system }: LoadedLesson, texts: ProblemFieldTexts): ProblemFieldTexts =>
  filterRecord(texts, (name) => Object.hasOwn(system.fields, name))

/** Returns the values of a lesson on the user's system. After a change in Settings, the run has the newer system. */
function readValuesOfRun({ system }: LoadedLesson, scenario: Scenario): ProblemFieldTexts | undefined {
  const values = scenario.own_lesson?.values
  return values && (isUnchangedOwnLesson(scenario) ? values : { ...values, ...readWholeSystem(system, scenario) })
}

function showDialog(request: OwnLessonRequest): void {
  useOwnLessonRequest.setState(request, true)
  useDialogs.getState().show('own-lesson')
}

/** Opens the dialog with the values of the run on screen, or else the tab's last system, or else the lesson's own. */
export async function askForOwnNumbers(name: string, scenario: Scenario): Promise<void> {
  const lesson = await loadLesson(name)
  const values = readValuesOfRun(lesson, scenario) ?? readLastSystem(lesson.topic) ?? lesson.original
  const ofSystem = selectSystemTexts(lesson, values)
  const proposed = fillFields(lesson.form, ofSystem)
  // A proposal that the user has accepted must still follow the system.
  const chosen = filterRecord(values, (field, text) => text !== proposed[field])
  showDialog({ lesson, typed: { ...chosen, ...ofSystem }, title: 'Use my numbers' })
}

/** Runs the next lesson on the system of a finished one. If the system cannot show its point, the dialog says why. */
export async function continueOnSameSystem(name: string, scenario: Scenario): Promise<void> {
  const lesson = await loadLesson(name)
  // A field that both lessons have, such as the node that joins, keeps its value too.
  const typed = filterRecord(readValuesOfRun(lesson, scenario) ?? {}, (field) =>
    Object.hasOwn(lesson.form.fields, field),
  )
  if (!runLesson(lesson, typed)) showDialog({ lesson, typed, title: 'The next lesson needs other numbers' })
}

/** Remembers the system for the tab's next form, if it is valid. */
export function rememberSystemOfLesson(lesson: LoadedLesson, typed: ProblemFieldTexts): void {
  const texts = fillFields(lesson.system, typed)
  if (readForm(lesson.system, texts).error === undefined) rememberSystem(lesson.topic, texts)
}

/** Opens the lesson's run. Returns false if the lesson refuses the values. */
export function runLesson(lesson: LoadedLesson, typed: ProblemFieldTexts): boolean {
  const { value } = readForm(lesson.form, fillFields(lesson.form, typed))
  if (value === undefined) return false
  rememberSystemOfLesson(lesson, typed)
  void openExerciseAsRun(() => value, 'lesson')
  return true
}
