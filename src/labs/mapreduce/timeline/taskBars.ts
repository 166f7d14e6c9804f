import type { Address } from '../../../engine/kernel/role.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import type { Step } from '../../../engine/record/step.ts'
import type {
  MapAttempt,
  MapReduceState,
  MapReduceWorkerState,
  ReduceAttempt,
  TaskAttemptId,
} from '../../../protocols/mapreduce/state.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { categoryStyleOf } from '../../../scene/graphics/categoryStyle.ts'
import type { GanttTaskBar } from '../../../scene/timeline/spaceTimeLayout.ts'
import { getOrCreate } from '../getOrCreate.ts'
import { hasAttemptEnded, type ParsedAttemptId, tryParseAttemptId } from '../model/attempts.ts'

type Attempt = MapAttempt | ReduceAttempt
type MutableTaskBar = { -readonly [K in keyof GanttTaskBar]: GanttTaskBar[K] }

/** The results of scanning a recording so far. A recording can still grow, so the scan is incremental. */
interface ScanProgress {
  read: number
  readonly bars: MutableTaskBar[]
  /** The bars of attempts that are still running, keyed by worker and attempt. */
  readonly open: Map<string, MutableTaskBar>
}

const scanCache = new WeakMap<Recording<MapReduceState>, ScanProgress>()

/**
 * Returns one timeline bar per task attempt. A bar runs from the step in which the worker starts the attempt to the
 * step in which the attempt ends, is killed, or is lost in a crash. Returns undefined if there is no job, and the
 * timeline then shows messages.
 */
export function mapReduceTaskBars(
  recording: Recording<MapReduceState>,
  length: number,
): readonly GanttTaskBar[] | undefined {
  if (!hasJob(recording)) return undefined
  const reading = getOrCreate(scanCache, recording, () => ({ read: 0, bars: [], open: new Map() }))
  for (; reading.read < length; reading.read++) {
    scanStep(recording.steps[reading.read] as Step<MapReduceState>, recording, reading)
  }
  return reading.bars.filter(({ from }) => from <= length)
}

function scanStep(step: Step<MapReduceState>, recording: Recording<MapReduceState>, reading: ScanProgress): void {
  const { node, before, after, index, statusAfter } = step
  if (node === null) return
  if (statusAfter === 'crashed') return failWorkerBars(node, index, reading)
  if (after?.role !== 'worker') return
  const old = before?.role === 'worker' ? before : undefined
  for (const kind of ['maps', 'reduces'] as const) {
    if (old?.[kind] === after[kind]) continue
    const at = { index, worker: after, recording, reading }
    // Each job of a chain uses the same attempt ids, so end the previous job's bars first.
    const isNewJob = old?.chain?.run !== after.chain?.run
    if (isNewJob) updateBars(node, old?.[kind] ?? {}, {}, at)
    updateBars(node, isNewJob ? {} : (old?.[kind] ?? {}), after[kind], at)
  }
}

/** Starts and ends bars by comparing a worker's attempts before and after a step. */
function updateBars(
  node: Address,
  before: Readonly<Record<TaskAttemptId, Attempt>>,
  after: Readonly<Record<TaskAttemptId, Attempt>>,
  at: { index: number; worker: MapReduceWorkerState; recording: Recording<MapReduceState>; reading: ScanProgress },
): void {
  const { index, reading } = at
  for (const id of Object.keys(before)) {
    if (after[id] === undefined) endBar(reading, node, id, index, false)
  }
  for (const [id, attempt] of Object.entries(after)) {
    if (before[id] === attempt) continue
    if (before[id] === undefined) startBar(node, id, at)
    if (hasAttemptEnded(attempt)) endBar(reading, node, id, index, attempt.phase === 'failed')
  }
}

function startBar(
  node: Address,
  id: TaskAttemptId,
  { index, worker, recording, reading }: Parameters<typeof updateBars>[3],
): void {
  const name = tryParseAttemptId(id)
  if (name === undefined) return
  const task = `${name.kind === 'map' ? 'm' : 'r'}${name.task}`
  const title = `${name.kind === 'map' ? 'Map task' : 'Reducer'} ${name.task}`
  const backup = isBackup(recording, index, name)
  const again = name.attempt > 0
  const slow = worker.slow > 1 ? ', slow' : ''
  const bar: MutableTaskBar = {
    id: `${node} ${id} ${index}`,
    address: node,
    from: index,
    to: Number.POSITIVE_INFINITY,
    label: `${title}${backup ? ' backup' : again ? ' rerun' : ''}${slow}${worker.chain ? ` (job ${worker.chain.job})` : ''}`,
    shortLabels: [title, task],
    tone: again ? 'again' : name.kind === 'map' ? 'plain' : `cat-${categoryStyleOf(name.task)}`,
  }
  reading.bars.push(bar)
  reading.open.set(`${node} ${id}`, bar)
}

/** Whether the master started the attempt as a backup for a slow attempt. */
function isBackup(
  recording: Recording<MapReduceState>,
  step: number,
  { kind, task, attempt }: ParsedAttemptId,
): boolean {
  const master = recording.stateAt(MAPREDUCE_MASTER, step) as MapReduceState | undefined
  if (master?.role !== 'master' || master.job === null) return false
  const { attempts } = (kind === 'map' ? master.job.maps : master.job.reduces)[task] ?? { attempts: [] }
  return attempts[attempt]?.backup === true
}

function endBar(reading: ScanProgress, node: Address, id: TaskAttemptId, index: number, failed: boolean): void {
  const bar = reading.open.get(`${node} ${id}`)
  if (bar === undefined) return
  bar.to = index
  if (failed) bar.tone = 'failed'
  reading.open.delete(`${node} ${id}`)
}

/** Ends the open bars of a crashed worker and marks them as failed. */
function failWorkerBars(node: Address, index: number, reading: ScanProgress): void {
  for (const [name, bar] of reading.open) {
    if (bar.address !== node) continue
    bar.to = index
    bar.tone = 'failed'
    reading.open.delete(name)
  }
}

function hasJob(recording: Recording<MapReduceState>): boolean {
  const client = recording.stateAt(MAPREDUCE_CLIENT, 0) as MapReduceState | undefined
  return client?.role === 'client' && client.input.length > 0
}

/**
 * Returns the timeline lanes: the workers in the order of the scenario. Without a job, the client and the namenode come
 * first.
 */
export function nodesOnMapReduceTimeline(recording: Recording<MapReduceState>): readonly Address[] {
  const workers = recording
    .addressesAt(0)
    .filter((address) => (recording.stateAt(address, 0) as MapReduceState | undefined)?.role === 'worker')
  return hasJob(recording) ? workers : [MAPREDUCE_CLIENT, NAMENODE, ...workers]
}

export function formatMapReduceTimelineRow(address: Address, recording: Recording<MapReduceState>): string {
  if (address === MAPREDUCE_CLIENT || address === NAMENODE) return address
  return `${hasJob(recording) ? 'worker' : 'datanode'} ${address}`
}
