import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import type { TaskGoal } from '../../../engine/lecture/lectureKeyStep.ts'
import { findStepNumbersOfKeySteps } from '../../../engine/record/keySteps.ts'
import { propertySuiteOf } from '../../../engine/run/protocol.ts'
import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import type { RunResultCheck, Scenario } from '../../../engine/scenario/scenario.ts'
import { findLabById } from '../../../labs/registry.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { BELIEFS_TOGGLE } from '../../../ui/beliefs/beliefContext.ts'
import type { FigureToggle } from '../../../ui/stage/figureViews.tsx'
import { loadLabViews } from '../../shell/labLoaders.ts'
import { recordLectureStop } from '../preview/recordLectureStop.ts'
import { proposeKeyStepChecks } from './model/proposeKeyStepChecks.ts'
import { computeRunResultAtStep, proposeChecksAtStep } from './model/runKeyStep.ts'

interface KeyStepAnalysis {
  /** The values that the key step's checks are compared with. */
  readonly result: RunResultSnapshot
  readonly proposedChecks: readonly RunResultCheck[]
  /** Whether the step delivers or sends a message. */
  readonly hasMessage: boolean
}

/** The facts about a stop's run or page that the editor's form needs. */
export interface LectureStopAnalysis {
  /** The lab of the stop's run. A page has none. */
  readonly lab?: string
  /** The analysis of each key step, keyed by its `at` field. A key step that the run never reaches has no entry. */
  readonly keySteps: ReadonlyMap<string, KeyStepAnalysis>
  readonly toggles: readonly FigureToggle[]
  readonly invariantLabels: ReadonlyMap<string, string>
  /** The result at the end of a run, with which the goals of a task are compared. */
  readonly finalResult?: RunResultSnapshot
  readonly challengeGoals?: readonly TaskGoal[]
}

export async function listFigureTogglesForScenario(scenario: Scenario): Promise<readonly FigureToggle[]> {
  const lab = findLabById(scenario.lab)
  const views = lab && (await loadLabViews(lab))
  return [...(views?.listToggles?.(scenario) ?? []), ...(views?.beliefs ? [BELIEFS_TOGGLE] : [])]
}

/** Computes a page's results. The proposed checks are the results that differ from those of the default settings. */
export async function analyzeKeyStepOfLabPage(page: string, urlState: string): Promise<KeyStepAnalysis> {
  const computeResult = await PAGE_RESULTS_CALCULATOR_LOADERS[page]?.()
  const result = (await computeResult?.(urlState)) ?? {}
  const defaults = urlState === '' ? undefined : await computeResult?.('')
  return { result, proposedChecks: proposeKeyStepChecks(result, defaults), hasMessage: false }
}

/** Runs a stop without showing it. After `signal` aborts, the promise may never settle. */
export async function analyzeLectureStop(stop: LectureStop, signal: AbortSignal): Promise<LectureStopAnalysis> {
  const keySteps = new Map<string, KeyStepAnalysis>()
  if (stop.scenario === undefined) {
    for (const { at } of stop.beats) {
      signal.throwIfAborted()
      keySteps.set(at, await analyzeKeyStepOfLabPage(stop.page ?? '', at))
    }
    return { keySteps, toggles: [], invariantLabels: new Map() }
  }
  const run = await recordLectureStop(stop.scenario, signal)
  const { scenario, protocol, recording } = run
  const toggles = await listFigureTogglesForScenario(scenario)
  const steps = findStepNumbersOfKeySteps(recording, stop.beats, true)
  for (const [i, { at }] of stop.beats.entries()) {
    const step = steps[i]
    if (step === undefined) continue
    const event = recording.step(step)
    const hasMessage = event !== undefined && (event.messageId != null || event.sent.length > 0)
    keySteps.set(at, {
      result: computeRunResultAtStep(run, step),
      proposedChecks: proposeChecksAtStep(run, step),
      hasMessage,
    })
  }
  const invariantLabels = new Map(
    propertySuiteOf(protocol, scenario).properties.map(({ name, label }) => [name, label]),
  )
  const finalResult = computeRunResultAtStep(run, recording.length)
  return { lab: scenario.lab, keySteps, toggles, invariantLabels, finalResult, challengeGoals: scenario.goal?.parts }
}
