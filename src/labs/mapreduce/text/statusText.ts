import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { sumOfField } from '../../../protocols/collections.ts'
import { workerHasTasksOfJob } from '../../../protocols/mapreduce/chain/progress.ts'
import {
  MAPREDUCE_MASTER,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceWorkerState,
  type TaskAttemptId,
} from '../../../protocols/mapreduce/state.ts'
import { formatJobFailure, type JobFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { isBackupAttempt } from '../model/attempts.ts'

/** A short description of a worker's current activity, and whether the worker has failed. */
interface WorkerActivitySummary {
  readonly text: string
  readonly status: 'fine' | 'failed'
}

const PHASE_LABELS: Readonly<Record<string, string>> = {
  reading: 'reading',
  mapping: 'mapping',
  copying: 'fetching',
  sorting: 'sorting',
  writing: 'writing',
}

/** Returns a text such as "reducer 1 fetching", "map task 0 done", "idle", "crashed" or "marked dead". */
export function describeWorkerActivity(world: World<MapReduceState>, worker: string): WorkerActivitySummary {
  const master = world.state(MAPREDUCE_MASTER) as MapReduceMasterState | undefined
  if (!isNodeUp(world, worker)) {
    const known = master?.workers[worker]?.alive === false
    return { text: known ? 'marked dead' : 'crashed', status: 'failed' }
  }
  const state = world.state(worker) as MapReduceWorkerState
  const slow = state.slow > 1 ? ', slow' : ''
  const attempts = workerHasTasksOfJob(state, master?.job)
    ? [...Object.values(state.maps), ...Object.values(state.reduces)]
    : []
  const nameOf = (id: TaskAttemptId) => `${formatMapReduceTask(id)}${isBackupAttempt(master, id) ? ' backup' : ''}`
  const running = attempts
    .filter(({ phase }) => phase in PHASE_LABELS)
    .map(({ id, phase }) => `${nameOf(id)} ${PHASE_LABELS[phase]}`)
  const done = attempts.findLast(({ phase }) => phase === 'done')
  return { text: `${running.join(', ') || (done ? `${nameOf(done.id)} done` : 'idle')}${slow}`, status: 'fine' }
}

/** Returns a one-line summary of a node's state. */
export function describeMapReduceNode(world: World<MapReduceState>, address: string): string {
  const state = world.state(address)
  switch (state?.role) {
    case 'worker': {
      const blocks = Object.keys(state.blocks).length
      const outputs = Object.values(state.maps).filter(({ phase }) => phase === 'done').length
      const slow = state.slow > 1 ? `, ${state.slow}× slower` : ''
      return `${formatCountWithSeparators(blocks, 'block')}, ${formatCountWithSeparators(outputs, 'map output')}${slow}`
    }
    case 'master': {
      const { job } = state
      if (job === null) return 'no job yet'
      if (job.phase === 'failed') return `the job has failed: ${formatJobFailure(job.why as JobFailure)}`
      if (job.phase === 'splitting') return 'looking up the input blocks'
      return `${job.mapsDone}/${job.maps.length} maps, ${job.reducesDone}/${job.reduces.length} reducers done`
    }
    case 'namenode': {
      const files = Object.values(state.files)
      const blocks = sumOfField(files, 'length')
      return `metadata for ${formatCountWithSeparators(files.length, 'file')} and ${formatCountWithSeparators(blocks, 'block')}`
    }
    case 'client':
      return state.input.length === 0 ? 'reads and writes HDFS files' : CLIENT_PHASE_LABELS[state.phase]
    default:
      return ''
  }
}

export const CLIENT_PHASE_LABELS = {
  idle: 'ready to submit the job',
  writing: 'writing the input to HDFS',
  submitting: 'submitting the job',
  waiting: 'waiting for the job',
  done: 'the job is done',
  failed: 'the job has failed',
} as const
