import type { LectureDocument, LectureStop } from '../engine/lecture/lecture.ts'
import { findStepNumbersOfKeySteps } from '../engine/record/keySteps.ts'
import { Recorder } from '../engine/record/recorder.ts'
import { findFailedResultChecks, type RunResultSnapshot, resultSnapshotOfFrame } from '../engine/run/runFacts.ts'
import type { Scenario, ScenarioKeyStep } from '../engine/scenario/scenario.ts'
import { formatValueForError } from '../engine/scenario/validationError.ts'
import { getLoadedProtocol } from '../protocols/registry.ts'
import { PAGE_FACT_LOADERS } from './pageFacts.ts'

/** A recording keeps every step in memory, so the check refuses longer runs. */
const MAX_RECORDED_STEPS = 200_000

export interface FailedLectureClaim {
  /** The position of the key step in the file, such as `sections[0].stops[2].beats[1]`. */
  readonly path: string
  /** The title of the stop. */
  readonly stop: string
  readonly claim: string
  readonly reason: string
}

/** Returns a stop's scenario, ready to run. */
type ScenarioLoader = (scenario: string | Scenario) => Promise<Scenario>

/** Checks the claims of all stops, including the optional ones, and returns those that fail. */
export async function checkLectureClaims(
  { sections }: LectureDocument,
  loadScenario: ScenarioLoader,
): Promise<FailedLectureClaim[]> {
  const failures: FailedLectureClaim[] = []
  for (const [i, { stops }] of sections.entries()) {
    for (const [j, stop] of stops.entries()) {
      const reasons = stop.scenario ? checkRun(await loadScenario(stop.scenario), stop.beats) : await checkPage(stop)
      for (const [k, { claim }] of stop.beats.entries()) {
        const reason = reasons[k]
        if (reason) failures.push({ path: `sections[${i}].stops[${j}].beats[${k}]`, stop: stop.title, claim, reason })
      }
    }
  }
  return failures
}

/** Returns, for each key step, the reason why its claim fails, or undefined if the claim holds. */
function checkRun(scenario: Scenario, keySteps: readonly ScenarioKeyStep[]): (string | undefined)[] {
  const protocol = getLoadedProtocol(scenario.lab)
  const recorder = new Recorder(protocol, scenario)
  recorder.advance(MAX_RECORDED_STEPS)
  const { recording } = recorder
  const steps = findStepNumbersOfKeySteps(recording, keySteps, true)
  const searched = recording.complete ? 'the run' : `the first ${MAX_RECORDED_STEPS} steps of the run`
  return keySteps.map((keyStep, i) => {
    const step = steps[i]
    if (step === undefined) return `${JSON.stringify(keyStep.at)} does not occur in ${searched}`
    return describeFailedChecks(keyStep, resultSnapshotOfFrame(protocol, recording.frame(step)))
  })
}

async function checkPage({ page = '', beats }: LectureStop): Promise<(string | undefined)[]> {
  const computeFacts = await PAGE_FACT_LOADERS[page]?.()
  if (computeFacts === undefined) return beats.map(() => `there is no page ${JSON.stringify(page)}`)
  const reasons: (string | undefined)[] = []
  for (const keyStep of beats) reasons.push(describeFailedChecks(keyStep, await computeFacts(keyStep.at)))
  return reasons
}

function describeFailedChecks({ check }: ScenarioKeyStep, facts: RunResultSnapshot): string | undefined {
  const lines = findFailedResultChecks(check, facts).map(
    ({ path, equals, actual }) =>
      `${path}: expected ${formatValueForError(equals)}, got ${formatValueForError(actual)}`,
  )
  return lines.length > 0 ? lines.join('; ') : undefined
}
