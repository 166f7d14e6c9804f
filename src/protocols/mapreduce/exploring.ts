import type { ModelCheckSpec, TimerCategory } from '../../engine/explore/exploring.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from './config.ts'
import type { NamenodeState } from './hdfs/state.ts'
import type { MapReduceMessage, MapReduceTimer } from './messages.ts'
import { type Settings, settingsOf } from './settings.ts'
import type {
  MapAttempt,
  MapReduceState,
  MasterState,
  ReduceAttempt,
  Task,
  TrackedWorker,
  WorkerState,
} from './state.ts'

const TIMINGS: Partial<Record<MapReduceTimer['kind'], TimerCategory>> = {
  mapped: 'never',
  worked: 'work',
  tick: 'watch',
  datanodeTick: 'watch',
  silence: 'never',
}

const SIGNS: ReadonlySet<MapReduceMessage['kind']> = new Set(['ping', 'pong', 'heartbeat'])

/**
 * Returns the model checker's settings for a job, or for HDFS alone. With backup tasks, the master's behavior depends
 * on its clock. The state space is then infinite, and the search stops at its bounds.
 */
export function exploring({ config }: Scenario): ModelCheckSpec<MapReduceState, MapReduceMessage, MapReduceTimer> {
  const settings = settingsOf(config as MapReduceConfig)
  return {
    // Users' operations matter only in scenarios without a job.
    ignoresOperations: !settings.isHdfsOnly,
    classifyTimer: ({ kind }) => TIMINGS[kind] ?? 'timeout',
    isHeartbeat: ({ kind }) => SIGNS.has(kind),
    canonicalState: (state) => essence(state, settings),
    allows: ({ do: verb, node }, world) => verb !== 'crash' || world.state(node as string)?.role === 'worker',
    rules: [
      'The model checker crashes only workers. It does not limit the number of heartbeats.',
      ...(settings.isHdfsOnly
        ? []
        : ['The model checker does not run re-replication, so it does not check that lost replicas are replaced.']),
    ],
  }
}

function essence(state: MapReduceState, settings: Settings): MapReduceState {
  switch (state.role) {
    case 'master':
      return ofMaster(state, settings)
    case 'namenode':
      return ofNamenode(state, settings)
    case 'worker':
      return ofWorker(state)
    case 'client':
      return state
  }
}

/** Replaces absolute ticks with ages, capped at the largest age that affects behavior. */
function ofMaster(m: MasterState, { patience, speculative }: Settings): MasterState {
  const { job } = m
  if (job === null) return m
  const isOver = job.phase === 'done' || job.phase === 'failed'
  const workers = Object.entries(m.workers).map(([name, w]): [string, TrackedWorker] => [
    name,
    { ...w, heard: w.alive && !isOver ? Math.max(w.heard - job.tick, -patience - 1) : 0 },
  ])
  const withoutPast = <T extends Task>(task: T): T => ({
    ...task,
    attempts: isOver
      ? []
      : task.attempts.map((record) => ({
          ...record,
          startedTick: speculative ? record.startedTick - job.tick : 0,
        })),
  })
  const ticks = speculative && !isOver ? {} : { mapTicks: NO_TICKS, reduceTicks: NO_TICKS }
  return {
    ...m,
    workers: Object.fromEntries(workers),
    job: {
      ...job,
      ...ticks,
      tick: 0,
      barriers: 0,
      version: isOver ? 0 : job.version,
      maps: isOver ? [] : job.maps.map(withoutPast),
      reduces: job.reduces.map((task) => withoutPast(isOver ? { ...task, winner: null } : task)),
    },
  }
}

const NO_TICKS = { sum: 0, count: 0 }

function ofNamenode(n: NamenodeState, { patience }: Settings): NamenodeState {
  const datanodes = Object.entries(n.datanodes).map(([name, d]) => [
    name,
    { ...d, heard: Math.max(d.heard - n.tick, -patience - 1) },
  ])
  return { ...n, tick: 0, datanodes: Object.fromEntries(datanodes) }
}

/** Drops the data that attempts no longer need in their current phase. */
function ofWorker(w: WorkerState): WorkerState {
  const each = <T>(attempts: Readonly<Record<string, T>>, essence: (a: T) => T) =>
    Object.fromEntries(Object.entries(attempts).map(([id, a]) => [id, essence(a)]))
  return {
    ...w,
    watchdog: null,
    registrations: 0,
    maps: each(w.maps, ofMap),
    reduces: each(w.reduces, ofReduce),
  }
}

function ofMap(a: MapAttempt): MapAttempt {
  if (a.phase === 'reading' || a.phase === 'mapping') return a
  return {
    ...a,
    read: { ...a.read, data: '', block: null, blockBytes: 0, locations: [], timer: null },
    timers: [],
  }
}

function ofReduce(a: ReduceAttempt): ReduceAttempt {
  const copied = a.copied.toSorted((x, y) => x - y)
  // The order and origin of the fetched partitions do not affect the result.
  const pieces = a.pieces.map((piece) => ({ ...piece, attempt: 0, worker: '' })).sort((x, y) => x.map - y.map)
  if (a.phase === 'copying') return { ...a, copied, pieces }
  const past = {
    copied,
    sources: a.sources.map(() => null),
    version: 0,
    queue: [],
    stalled: [],
    fetching: null,
  }
  if (a.phase === 'sorting') return { ...a, ...past, pieces }
  const written = { ...past, pieces: [], grouped: null, output: null, timer: null }
  return { ...a, ...written, write: a.phase === 'writing' ? a.write : null }
}
