// In "Build your own", a placement runs the job again, together with the user's earlier actions.
import type { Recording } from '../../../engine/record/recording.ts'
import { isMessageAction } from '../../../engine/run/commonActions.ts'
import { ScenarioRun } from '../../../engine/run/run.ts'
import type { MapReduceAction, MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { mapReduceProtocol } from '../../../protocols/mapreduce/protocol.ts'
import { MAPREDUCE_MASTER, type MapReduceMasterState } from '../../../protocols/mapreduce/state.ts'
import { MAX_TRIAL_STEPS, type MapTaskOnWorker, withMapTaskOnWorker } from './placeMapTask.ts'

function scriptAt({ at_step: _step, at_event: _event, ...untimed }: MapReduceAction, at_ms: number): MapReduceAction {
  return { ...untimed, at_ms }
}

interface TimedAction {
  readonly action: MapReduceAction
  readonly at_ms: number
}

const inOrderOfTime = (entries: readonly TimedAction[]): MapReduceAction[] =>
  entries.toSorted((a, b) => a.at_ms - b.at_ms).map(({ action }) => action)

/**
 * Separates the scenario of the job from the actions that followed the job in `recording`. Added workers start as soon
 * as the input is written, so they can run tasks and every split keeps its replicas.
 */
export function splitAtEndOfJob(scenario: MapReduceScenario, recording: Recording) {
  const written = recording.milestones.find(({ kind }) => kind === 'inputWritten')
  const start = written && recording.step(written.step)
  if (start === undefined) return { job: scenario, laterActions: [] }
  const start_ms = Math.ceil(start.time_us / 1000)
  const earlier: MapReduceAction[] = []
  const during: TimedAction[] = []
  const later: TimedAction[] = []
  for (const [index, action] of scenario.actions.entries()) {
    if (action.do === 'advance') continue
    const step = recording.steps.find((one) => one.action === index)
    // An action that had no effect has no step.
    const time_ms = step
      ? step.time_us / 1000
      : (action.at_ms ?? (recording.step(action.at_step ?? 0)?.time_us ?? 0) / 1000)
    // A placement changes the steps and their names, so the actions go by their time. A fault stays with its message.
    const timed = { action: scriptAt(action, time_ms), at_ms: time_ms }
    if (step ? step.index <= start.index : time_ms < start_ms) earlier.push(action)
    else if (isMessageAction(action) && action.at_step !== undefined) during.push({ action, at_ms: time_ms })
    else if (action.do === 'addWorker') during.push({ action: scriptAt(action, start_ms), at_ms: start_ms })
    else if (hasJobEnded(recording, step ? step.index - 1 : findStepAt(recording, time_ms))) later.push(timed)
    else during.push(timed)
  }
  return { job: { ...scenario, actions: [...earlier, ...inOrderOfTime(during)] }, laterActions: inOrderOfTime(later) }
}

const findStepAt = ({ steps }: Recording, time_ms: number): number =>
  steps.findLast(({ time_us }) => time_us <= time_ms * 1000)?.index ?? 0

function hasJobEnded(recording: Recording, step: number): boolean {
  const phase = (recording.frame(step).state(MAPREDUCE_MASTER) as MapReduceMasterState).job?.phase
  return phase === 'done' || phase === 'failed'
}

/** Places the task. If the job then takes longer, the actions that followed the job wait for its new end. */
export function withMapTaskInOwnJob(
  scenario: MapReduceScenario,
  recording: Recording,
  choice: MapTaskOnWorker,
): MapReduceScenario {
  const { job, laterActions } = splitAtEndOfJob(scenario, recording)
  const placed = withMapTaskOnWorker(job, { ...choice, after_actions: job.actions.length + laterActions.length })
  const first_ms = laterActions[0]?.at_ms
  if (first_ms === undefined) return placed
  const run = new ScenarioRun(mapReduceProtocol, placed)
  run.toEnd(MAX_TRIAL_STEPS)
  const delay_ms = Math.max(0, Math.ceil(run.kernel.now_us / 1000 - first_ms))
  const delayed = laterActions.map((action) => scriptAt(action, (action.at_ms ?? 0) + delay_ms))
  return { ...placed, actions: [...placed.actions, ...delayed] }
}
