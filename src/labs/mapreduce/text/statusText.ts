import type { World } from '../../../engine/kernel/world.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { hasTasksOfJob } from '../../../protocols/mapreduce/chain/progress.ts'
import {
  MAPREDUCE_MASTER,
  type MapReduceMasterState,
  type MapReduceState,
  type MapReduceWorkerState,
  type TaskAttemptId,
} from '../../../protocols/mapreduce/state.ts'
import { formatJobFailure, type JobFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { tryParseAttemptId } from '../model/attempts.ts'

/** A short description of a worker's current activity, and whether the worker has failed. */
export interface WorkerActivitySummary {
  readonly text: string
  readonly status: 'fine' | 'failed'
}

const PHASE_LABELS = {
  reading: 'reading',
  mapping: 'mapping',
  copying: 'fetching',
  sorting: 'sorting',
  writing: 'writing',
} as const

/** Returns a text such as "reducer 1 fetching", "map task 0 done", "idle", "crashed" or "marked dead". */
export function describeWorkerActivity(world: World<MapReduceState>, worker: string): WorkerActivitySummary {
  const master = world.state(MAPREDUCE_MASTER) as MapReduceMasterState | undefined
  if (world.status(worker) !== 'up') {
    const known = master?.workers[worker]?.alive === false
    return { text: known ? 'marked dead' : 'crashed', status: 'failed' }
  }
  const state = world.state(worker) as MapReduceWorkerState
  const slow = state.slow > 1 ? ', slow' : ''
  const attempts = hasTasksOfJob(state, master?.job)
    ? [...Object.values(state.maps), ...Object.values(state.reduces)]
    : []
  const running = attempts.flatMap(({ id, phase }) =>
    phase in PHASE_LABELS
      ? [`${formatAttemptName(master, id)} ${PHASE_LABELS[phase as keyof typeof PHASE_LABELS]}`]
      : [],
  )
  if (running.length > 0) return { text: `${running.join(', ')}${slow}`, status: 'fine' }
  const done = attempts.filter(({ phase }) => phase === 'done').map(({ id }) => formatAttemptName(master, id))
  const last = done.at(-1)
  return { text: last === undefined ? `idle${slow}` : `${last} done${slow}`, status: 'fine' }
}

/** Returns a name such as "map task 2", or "reducer 2 backup" for a backup attempt. */
function formatAttemptName(master: MapReduceMasterState | undefined, id: TaskAttemptId): string {
  const name = tryParseAttemptId(id)
  if (name === undefined) return id
  const job = master?.job
  const tasks = name.kind === 'map' ? job?.maps : job?.reduces
  const backup = tasks?.[name.task]?.attempts[name.attempt]?.backup === true
  return `${name.kind === 'map' ? 'map task' : 'reducer'} ${name.task}${backup ? ' backup' : ''}`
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
      const blocks = files.reduce((sum, list) => sum + list.length, 0)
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

/** Formats a time as seconds with one decimal: "0.3 s". */
export function formatSecondsOneDecimal(time_us: number): string {
  return `${(time_us / 1e6).toFixed(1)} s`
}
