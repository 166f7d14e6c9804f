import type { LectureStop } from '../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import { messageNameOfAction } from '../../engine/run/commonActions.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { serializeNotation, serializeRunParameters } from '../../narration/story/editDescription.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { SessionSnapshot } from '../session/openRun.ts'

/**
 * The key steps that a lecture defines for its current stop (one example in the lecture). They replace the key steps in
 * the scenario file.
 */
export interface LectureKeySteps {
  readonly stop: LectureStop
  /** The key step that the lecture has reached. Several key steps of a stop can show the same step of the run. */
  readonly current: LectureKeyStep | undefined
  /** Opens a key step of the stop. Called when the user clicks its dot in the footer. */
  onSelect(index: number): void
}

type RunSource = Pick<SessionSnapshot, 'source' | 'scenario' | 'branch'>

export const hasQuestion = ({ beats }: LectureStop): boolean => beats.some(({ kind }) => kind === 'question')

let active: LectureKeySteps | undefined

/** Sets or clears the lecture's key steps. Returns whether they have changed. */
export function setLectureKeySteps(next: LectureKeySteps | undefined): boolean {
  if (next?.stop === active?.stop && next?.current === active?.current) return false
  active = next
  return true
}

/** Returns the lecture's key steps if they were written for this run or for the run that it branches from. */
export function lectureKeyStepsOf(run: RunSource): LectureKeySteps | undefined {
  return active && runsSameScenarioAsLectureStop(run, active.stop) ? active : undefined
}

/** Returns the scenario that the stop on screen contains, if the user has branched from it or edited it. */
export function findChangedScenarioOfStop(run: RunSource): Scenario | undefined {
  const scenario = active?.stop.scenario
  if (typeof scenario !== 'object' || scenario.lab !== run.scenario.lab || run.source.builtIn) return undefined
  return run.branch > 0 || !lectureKeyStepsOf(run) ? scenario : undefined
}

/** Whether a run has the scenario of a lecture stop, without any later edits. */
export function runsSameScenarioAsLectureStop({ source, scenario }: RunSource, stop: LectureStop): boolean {
  if (typeof stop.scenario !== 'object') return stop.scenario !== undefined && source.builtIn === stop.scenario
  return source.builtIn === undefined && serializeRun(scenario) === serializeRun(stop.scenario)
}

// A cache, because a scenario can be large and the key steps are looked up at every step.
const serializedRuns = new WeakMap<Scenario, string>()

/**
 * Serializes the inputs that determine a run. An action can refer to a step or message both by number and by name. In
 * that case only the name is serialized, because the number may change when the run is opened.
 */
function serializeRun(scenario: Scenario): string {
  return getOrCompute(serializedRuns, scenario, () => {
    const actions = scenario.actions.map((action) =>
      Object.entries(action)
        .filter(
          ([field]) =>
            !(field === 'at_step' && action.at_event) && !(field === 'message' && messageNameOfAction(action)),
        )
        .sort(([a], [b]) => a.localeCompare(b)),
    )
    return JSON.stringify([scenario.lab, serializeRunParameters(scenario), serializeNotation(scenario), actions])
  })
}
