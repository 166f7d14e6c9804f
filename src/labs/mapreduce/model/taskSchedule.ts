import { max, min, sort } from 'd3-array'
import { findOperationById, type World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { createRecordingScanner } from '../../../ui/diagram/recordingScanner.ts'
import { findJobOnMaster } from './displayedJob.ts'

/** An attempt that fails or is killed sooner than this would be only a sliver. */
const MIN_WASTED_s = 0.5

/** A job that was submitted again keeps its earlier attempts, so its chart starts with the first of them. */
function findChartStart_us(world: World<MapReduceState>): number | undefined {
  const job = findJobOnMaster(world)
  const operations = [job, ...(job?.maps ?? []).map(({ attempts }) => attempts[0])]
  return min(operations, (one) => one && findOperationById(world.operations, one.operation)?.invoked_us)
}

/** Returns the task attempts of the displayed job, as the master knows them. Times count from the job's start. */
export function buildTaskSchedule(world: World<MapReduceState>, start_us = findChartStart_us(world)) {
  const job = findJobOnMaster(world)
  const jobTimes = findOperationById(world.operations, job?.operation ?? -1)
  const toSeconds = (time_us = world.now_us) => (time_us - (start_us ?? time_us)) / 1e6
  const attempts = [job?.maps ?? [], job?.reduces ?? []].flatMap((tasks, phase) =>
    tasks.flatMap((task, index) =>
      task.attempts.map(({ attempt, worker, state, backup, operation }) => {
        const times = findOperationById(world.operations, operation)
        const [from_s, to_s] = [toSeconds(times?.invoked_us), toSeconds(times?.returned_us)]
        return { isMap: phase === 0, index, attempt, worker, state, backup, from_s, to_s, slot: 0 }
      }),
    ),
  )
  // Attempts that run on one worker at the same time get different slots, so that their bars do not overlap.
  const bars: typeof attempts = []
  for (const bar of sort(attempts, ({ from_s }) => from_s)) {
    if (bar.state !== 'running' && bar.state !== 'done' && bar.to_s - bar.from_s < MIN_WASTED_s) continue
    while (bars.some(({ worker, slot, to_s }) => worker === bar.worker && slot === bar.slot && to_s > bar.from_s))
      bar.slot++
    bars.push(bar)
  }
  const isPastBarrier = job && job.reduces.length > 0 && job.mapsDone === job.maps.length
  // A map task that runs again after a reducer has finished must not move the barrier behind that reducer.
  const firstResult_s = min(bars, (bar) => (!bar.isMap && bar.state === 'done' ? bar.to_s : undefined)) ?? Infinity
  const mapEnds_s = bars.flatMap(({ isMap, to_s }) => (isMap && to_s <= firstResult_s ? to_s : []))
  const barrier_s = isPastBarrier ? max(mapEnds_s) : undefined
  return { bars, barrier_s, now_s: toSeconds(jobTimes?.returned_us), isDone: job?.phase === 'done' }
}

interface WorkerEvent {
  /**
   * A reducer has `fetched` one partition, and its input is `complete` when it has all of them. It then `writes` its
   * result, and `retries` after a timeout.
   */
  readonly kind: 'heartbeat' | 'crash' | 'recover' | 'detected' | 'fetched' | 'complete' | 'writes' | 'retries'
  readonly worker: string
  readonly reducer?: { readonly task: number; readonly attempt: number }
  readonly source?: { readonly map: number; readonly attempt: number }
  /** The worker that did not answer the write before a retry. */
  readonly silentWorker?: string | undefined
  readonly index: number
  readonly time_us: number
}

const scanWorkerEvents = createRecordingScanner<MapReduceState, WorkerEvent[]>(
  () => [],
  ({ kind, node, before, after, index, time_us }, events) => {
    const here = { worker: String(node), index, time_us }
    if ((kind === 'crash' || kind === 'recover') && node) events.push({ kind, ...here })
    if (before?.role === 'worker' && after?.role === 'worker' && before.reduces !== after.reduces)
      for (const reducer of Object.values(after.reduces)) {
        const old = before.reduces[reducer.id]
        for (const source of reducer.pieces.slice(old?.pieces.length))
          events.push({ kind: 'fetched', reducer, source, ...here })
        if (reducer.phase === 'sorting' && old?.phase !== 'sorting') events.push({ kind: 'complete', reducer, ...here })
        if (reducer.phase !== 'writing') continue
        if (old?.phase !== 'writing') events.push({ kind: 'writes', reducer, ...here })
        else if (old.write?.excluded.length !== reducer.write?.excluded.length)
          events.push({ kind: 'retries', reducer, silentWorker: reducer.write?.excluded.at(-1), ...here })
      }
    if (before?.role !== 'master' || after?.role !== 'master' || before.workers === after.workers) return
    for (const [worker, { alive, heard }] of Object.entries(after.workers)) {
      const old = before.workers[worker]
      if (old?.alive && !alive) events.push({ ...here, kind: 'detected', worker })
      else if (old && heard > old.heard) events.push({ ...here, kind: 'heartbeat', worker })
    }
  },
)

/** Returns the events of the displayed job's workers up to the current step. */
export function listWorkerEvents(
  frame: Frame<MapReduceState>,
  recording: Recording<MapReduceState>,
  start_us = findChartStart_us(frame) ?? Infinity,
) {
  return scanWorkerEvents(recording, frame.cursor)
    .filter(({ index, time_us }) => index <= frame.cursor && time_us >= start_us)
    .map((event) => ({ ...event, time_s: (event.time_us - start_us) / 1e6 }))
}
