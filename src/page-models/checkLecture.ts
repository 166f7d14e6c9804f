import { PendingEventLimitError } from '../engine/kernel/runLimit.ts'
import type { LectureDocument, LectureStop } from '../engine/lecture/lecture.ts'
import type { LectureKeyStep, LectureTask } from '../engine/lecture/lectureKeyStep.ts'
import { findStepNumbersOfKeySteps } from '../engine/record/keySteps.ts'
import { findUnknownCheckPaths } from '../engine/record/misspelledPaths.ts'
import { Recorder } from '../engine/record/recorder.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { findFailedResultChecks, type RunResultSnapshot, resultSnapshotOfFrame } from '../engine/run/resultSnapshot.ts'
import { formatValueForError } from '../engine/scenario/createExpectedGotError.ts'
import type { Scenario, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import { UserCodeError } from '../engine/scenario/userCodeError.ts'
import { explainWhyScenarioIsTooLarge } from '../loading/pageLimits.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { checkTaskInRun, checkTaskOnPage } from './checkTask.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from './resultCalculators.ts'

export interface FailedLectureClaim {
  /** The position of the key step in the file, such as `sections[0].stops[2].beats[1]`. */
  readonly path: string
  /** The title of the stop (one example in the lecture) that contains the claim. */
  readonly stop: string
  readonly claim: string
  readonly reason: string
}

/** Loads the scenario of a lecture stop, given the name of a built-in scenario or the scenario itself. */
type ScenarioLoader = (scenario: string | Scenario) => Promise<Scenario>

/**
 * Checks the claims (key step headlines) of all examples in a lecture, including the optional examples. Returns the
 * claims that fail.
 */
export async function checkLectureClaims(
  { sections }: LectureDocument,
  loadScenario: ScenarioLoader,
): Promise<FailedLectureClaim[]> {
  const failures: FailedLectureClaim[] = []
  for (const [i, { stops }] of sections.entries()) {
    for (const [j, stop] of stops.entries()) {
      const path = `sections[${i}].stops[${j}]`
      const reasons = await checkStop(stop, loadScenario).catch((error: unknown) => {
        if (!(error instanceof UserCodeError || error instanceof PendingEventLimitError)) throw error
        throw new UserCodeError(`${path}.scenario (the stop ${JSON.stringify(stop.title)}): ${error.message}`)
      })
      for (const [k, { claim }] of stop.beats.entries()) {
        const reason = reasons[k]
        if (reason) failures.push({ path: `${path}.beats[${k}]`, stop: stop.title, claim, reason })
      }
    }
  }
  return failures
}

async function checkStop(stop: LectureStop, loadScenario: ScenarioLoader): Promise<(string | undefined)[]> {
  switch (stop.kind) {
    case 'run':
      return checkRun(await loadScenario(stop.scenario), stop.beats)
    case 'page':
      return checkPage(stop.page, stop.beats)
    case 'text':
    case 'practice':
    case 'pdf':
      return []
  }
}

/** Returns the task whose sample solution must be checked in addition to the screen's headline. */
function findTaskToCheck(keyStep: LectureKeyStep): LectureTask | undefined {
  switch (keyStep.kind) {
    case 'task':
      return keyStep.task
    case 'plain':
    case 'question':
    case 'answer':
    case 'problem':
      return undefined
  }
}

/** Returns, for each key step, the reason why its claim fails, or undefined if the claim holds. */
function checkRun(scenario: Scenario, keySteps: readonly LectureKeyStep[]): (string | undefined)[] {
  const protocol = getLoadedProtocol(scenario.lab)
  const tooLarge = explainWhyScenarioIsTooLarge(protocol, scenario)
  if (tooLarge !== undefined) return keySteps.map(() => tooLarge)
  const maxSteps = recordingStepLimit(protocol)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(maxSteps)
  const { recording } = recorder
  const steps = findStepNumbersOfKeySteps(recording, keySteps, true)
  const unknownPaths = findUnknownCheckPaths(protocol, scenario, recording, keySteps)
  const searched = recording.complete ? 'the run' : `the first ${maxSteps} steps of the run`
  return keySteps.map((keyStep, i) => {
    const step = steps[i]
    if (step === undefined) return `${JSON.stringify(keyStep.at)} does not occur in ${searched}`
    const failure =
      describeFailedChecks(keyStep, resultSnapshotOfFrame(protocol, recording.frame(step))) ??
      unknownPaths[i]?.find(({ isMisspelled }) => isMisspelled)?.text
    const task = findTaskToCheck(keyStep)
    return failure ?? (task && checkTaskInRun(task, scenario, step))
  })
}

async function checkPage(page: string, beats: readonly LectureKeyStep[]): Promise<(string | undefined)[]> {
  const computeResults = await PAGE_RESULTS_CALCULATOR_LOADERS[page]?.()
  if (computeResults === undefined) return beats.map(() => `there is no page ${JSON.stringify(page)}`)
  const reasons: (string | undefined)[] = []
  for (const keyStep of beats) {
    const failure = describeFailedChecks(keyStep, await computeResults(keyStep.at))
    const task = findTaskToCheck(keyStep)
    reasons.push(failure ?? (task && (await checkTaskOnPage(task, keyStep.at, computeResults))))
  }
  return reasons
}

function describeFailedChecks({ check }: ScenarioKeyStep, results: RunResultSnapshot): string | undefined {
  const lines = findFailedResultChecks(check, results).map(
    ({ path, equals, actual }) =>
      `${path}: expected ${formatValueForError(equals)}, got ${formatValueForError(actual)}`,
  )
  return lines.length > 0 ? lines.join('; ') : undefined
}
