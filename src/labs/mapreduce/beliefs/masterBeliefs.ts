import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { capitalize } from '../../../engine/text/plural.ts'
import { canReachMaster, hasStartedPinging } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { countTicksUntilTimeout } from '../../../protocols/mapreduce/roles/idlePings.ts'
import { isShuffleComplete } from '../../../protocols/mapreduce/roles/taskReports.ts'
import { toleratedMissedHeartbeats } from '../../../protocols/mapreduce/settings.ts'
import {
  idOfTrackedAttempt,
  type MapReduceJob,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceTask,
  type MapTask,
  type ReduceTask,
  type TrackedTaskAttempt,
  type TrackedWorker,
} from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { type Belief, createHeartbeatTimeout, type NodeBeliefs } from '../../../scene/beliefs.ts'
import { findAttemptOnWorker } from '../model/attempts.ts'
import { findNextCheck, workerHeartbeats } from './workerHeartbeats.ts'

type JobFrame = Frame<MapReduceState>
type MasterBelief = Belief<MapReduceState>

/** A belief that one of these messages is about to correct is not marked as wrong. */
const NEWS: ReadonlySet<string> = new Set<MapReduceMessage['kind']>([
  'register',
  'assignMap',
  'assignReduce',
  'mapDone',
  'reduceDone',
  'attemptFailed',
])

const hasNewsInFlight = (frame: JobFrame, worker: string): boolean =>
  canReachMaster(frame, worker) &&
  frame.messagesInFlight(worker).some((one) => NEWS.has((one as MapReduceMessage).kind))

function describeWorker(
  m: MapReduceMasterState,
  name: string,
  w: TrackedWorker,
  config: MapReduceConfig,
): MasterBelief {
  const isChecking = hasStartedPinging(m)
  return {
    subject: name,
    node: name,
    believed: w.alive ? 'alive' : 'dead',
    findTruth(frame) {
      if (!isNodeUp(frame, name)) return w.alive ? 'crashed' : undefined
      if (w.alive || hasNewsInFlight(frame, name)) return undefined
      return canReachMaster(frame, name) ? 'alive' : 'alive, but partitioned'
    },
    findCorrection(frame) {
      if (w.alive) return isChecking ? 'the timeout' : 'the timeout, once a job runs'
      const worker = frame.state(name)
      if (worker?.role === 'worker' && worker.watchdog === null) return `a restart of ${name}`
      return `the next registration of ${name}${canReachMaster(frame, name) ? '' : ' after the partition'}`
    },
    findTimeout(frame) {
      const nextCheck_us = findNextCheck(frame).time_us
      if (!w.alive || m.job === null || !isChecking || nextCheck_us === Infinity) return undefined
      const [interval_us, patience] = [secondsToMicroseconds(config.heartbeat_s), toleratedMissedHeartbeats(config)]
      const due_us = nextCheck_us + (countTicksUntilTimeout(w, m.job, patience) - 1) * interval_us
      return createHeartbeatTimeout(config.timeout_s, due_us, workerHeartbeats.listRecentTimes(frame, name))
    },
  }
}

/** Returns the state of an attempt that the master believes to be running, if it is not running. */
function findTruthOfAttempt(frame: JobFrame, task: MapReduceTask, attempt: TrackedTaskAttempt): string | undefined {
  if (!isNodeUp(frame, attempt.worker)) return 'lost in the crash'
  if (hasNewsInFlight(frame, attempt.worker)) return undefined
  const phase = findAttemptOnWorker(frame, attempt.worker, idOfTrackedAttempt(task, attempt))?.phase
  if (phase === undefined || phase === 'killed') return 'not running'
  return phase === 'done' || phase === 'failed' ? phase : undefined
}

const findCorrectionFrom = (frame: JobFrame, worker: string): string =>
  `the ${canReachMaster(frame, worker) ? 'next heartbeat' : 'timeout'} of ${worker}`

function describeTask(job: MapReduceJob, task: MapTask | ReduceTask): MasterBelief {
  const subject = capitalize(formatMapReduceTask(task.id))
  const result = 'output' in task ? task.output : task.winner
  if (result !== null) {
    const { worker, attempt } = result
    const isOutputNeeded = 'output' in task && job.phase === 'running' && !isShuffleComplete(job)
    const hasOutput = (frame: JobFrame) =>
      isNodeUp(frame, worker) &&
      (findAttemptOnWorker(frame, worker, `${task.id}.${attempt}`) !== undefined || hasNewsInFlight(frame, worker))
    return {
      subject,
      believed: `done on ${worker}`,
      findTruth: (frame) => (isOutputNeeded && !hasOutput(frame) ? 'output lost' : undefined),
      findCorrection: (frame) => findCorrectionFrom(frame, worker),
    }
  }
  const running = task.attempts.filter(({ state }) => state === 'running')
  if (running.length === 0) return { subject, believed: job.phase === 'failed' ? 'not finished' : 'waiting' }
  const findWrong = (frame: JobFrame) => running.find((attempt) => findTruthOfAttempt(frame, task, attempt))
  const isRetry = task.attempts.some(({ state }) => state === 'lost' || state === 'failed')
  return {
    subject,
    believed: `running ${isRetry ? 'again ' : ''}on ${formatTruncatedList(running.map(({ worker }) => worker))}`,
    findTruth(frame) {
      const wrong = findWrong(frame)
      return wrong && `${findTruthOfAttempt(frame, task, wrong)}${running.length > 1 ? ` (${wrong.worker})` : ''}`
    },
    findCorrection(frame) {
      const wrong = findWrong(frame)
      return wrong && findCorrectionFrom(frame, wrong.worker)
    },
  }
}

/** Lists the master's view of each worker and each task. */
export function listMasterBeliefs(m: MapReduceMasterState, config: MapReduceConfig): NodeBeliefs<MasterBelief> {
  const { job } = m
  const workers = Object.entries(m.workers).map(([name, w]) => describeWorker(m, name, w, config))
  // Until the input is divided, a resubmitted job still has the tasks of its previous run.
  const tasks =
    job && job.phase !== 'splitting' ? [...job.maps, ...job.reduces].map((one) => describeTask(job, one)) : []
  return {
    name: 'the master',
    tables: [
      { titles: ['Worker', 'State', 'Timeout'], rows: workers },
      { titles: ['Task', 'State'], rows: tasks },
    ],
  }
}
