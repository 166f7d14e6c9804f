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

const inOrderOfTime = (actions: readonly MapReduceAction[]) =>
  actions.toSorted((a, b) => (a.at_ms ?? 0) - (b.at_ms ?? 0))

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
  const during: MapReduceAction[] = []
  const later: MapReduceAction[] = []
  const entries = scenario.actions.map((action, index) => {
    const step = recording.steps.find((one) => one.action === index)
    return { action, step, at_ms: step ? step.time_us / 1000 : (action.at_ms ?? 0) }
  })
  // A worker that starts earlier changes the steps and their names, so the other actions must then go by their time.
  const shiftsSteps = entries.some(({ action, at_ms }) => action.do === 'addWorker' && at_ms > start_ms)
  for (const { action, step, at_ms } of entries) {
    if (action.do === 'advance') continue
    if (isMessageAction(action) || (step ? step.index <= start.index : at_ms < start_ms)) earlier.push(action)
    else if (action.do === 'addWorker') during.push(scriptAt(action, start_ms))
    else if (hasJobEnded(recording, step ? step.index - 1 : recording.length)) later.push(scriptAt(action, at_ms))
    else during.push(action.at_step !== undefined && !shiftsSteps ? action : scriptAt(action, at_ms))
  }
  return { job: { ...scenario, actions: [...earlier, ...inOrderOfTime(during)] }, laterActions: inOrderOfTime(later) }
}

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
