import { groups, max } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { MAPREDUCE_MASTER, nameOfOutputFile } from '../../../protocols/mapreduce/state.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import {
  TIME_CHART_FILES_PER_LINE,
  type TimeChartBar,
  type TimeChartLink,
  type TimeChartRow,
} from '../../../ui/diagram/timeChartRows.ts'
import { findJobOnMaster } from '../model/displayedJob.ts'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { hdfsBlocksByFile } from '../model/nodeStates.ts'
import { buildTaskSchedule, listWorkerEvents } from '../model/taskSchedule.ts'
import type { MapReduceRun } from '../typedRun.ts'

type Attempt = ReturnType<typeof buildTaskSchedule>['bars'][number]
type WorkerEvents = ReturnType<typeof listWorkerEvents>

/** More shuffle lines than this would hide each other, so only the latest are drawn. */
const MAX_SHUFFLE_LINES = 60
/** With more splits, the files on the disks would be too narrow for their labels. */
const MAX_SPLITS_ON_DISKS = 12
/** In a chart with fewer pixels of width for each second, the word "Reducer" does not fit into most reducers' bars. */
const MIN_WIDTH_PER_SECOND = 35

/** Returns the color variables that draw the looks `data` and `current` of a diagram in a reducer's color. */
export function diagramColorsOfReducer(reducer: number) {
  const token = `--cat-${getCategoryStyleForIndex(reducer)}`
  const ink = `var(${token}-ink)`
  return { '--key': `var(${token})`, '--key-tint': `var(${token}-tint)`, '--key-ink': ink, '--msg': ink }
}

/**
 * Describes each task attempt as a bar in its worker's row, beside the files on the worker's disk. The shuffle lines and the
 * reducers have the colors of the job figure. The master's row shows its latest assignment, and how long it takes to
 * detect a crash.
 *
 * @param start_us the start of an axis that fits this run. By default, similar jobs share an axis from the job's start.
 */
export function buildTaskScheduleChart(
  { frame, recording }: Pick<MapReduceRun, 'frame' | 'recording'>,
  width: number,
  start_us?: number,
) {
  const { bars: attempts, barrier_s, now_s, isDone } = buildTaskSchedule(frame, start_us)
  const events = listWorkerEvents(frame, recording, start_us).filter(({ time_s }) => time_s <= now_s)
  const timesOf = (kind: string, worker: string, from_s = 0) =>
    events.flatMap((one) => (one.kind === kind && one.worker === worker && one.time_s >= from_s ? one.time_s : []))
  const { maps = [], reduces = [], phase, chain } = findJobOnMaster(frame) ?? {}
  const names = listWorkerNames(frame)
  const slowdownOf = (worker: string) => {
    const node = frame.state(worker)
    return node?.role === 'worker' ? node.slow : 1
  }
  // A straggler that has crashed still counts, so that the axis does not shrink and then grow again.
  const minAxis_s = names.some((worker) => slowdownOf(worker) > 1) ? 36 : 21
  // The axis then grows with the run, because after a jump a slower run would look shorter.
  const axisStep_s = Math.max(start_us === undefined ? minAxis_s : 1, 1.04 * now_s)
  // All bars of a kind get the same form of name, so that one task does not look like two.
  const isTight = width / axisStep_s < MIN_WIDTH_PER_SECOND
  // A finished shuffle is one bar for each reducer, because its many lines would hide the lines that a crash causes. So
  // is a repeated shuffle, whose lines would pass behind the bars of other reducers and seem to come from them.
  const isShuffleOver = attempts.some((one) => !one.isMap && (one.state === 'done' || (one.attempt > 0 && !one.backup)))
  const drawn = attempts.map((attempt) => {
    const own = events.filter(({ reducer }) => reducer?.task === attempt.index && reducer.attempt === attempt.attempt)
    // The master can assign a task to a worker whose crash it has not noticed yet.
    const recovered_s = timesOf('recover', attempt.worker).findLast((time_s) => time_s <= attempt.from_s)
    const crash_s = timesOf('crash', attempt.worker).find((time_s) => time_s > (recovered_s ?? -Infinity))
    const fetches = attempt.isMap ? [] : own.slice(-MAX_SHUFFLE_LINES)
    const bars = listBarsOfAttempt(attempt, attempts, fetches, isTight, crash_s)
    const { from_s, slot } = attempt
    const to_s = bars[0]?.from_s ?? from_s
    const hasFetchBar = isShuffleOver && !attempt.backup && to_s > from_s
    if (hasFetchBar) bars.unshift({ from_s, to_s, look: 'group', labels: ['Fetch'], slot })
    return { ...attempt, fetches, bars, fetchBarEnd_s: hasFetchBar ? to_s : 0 }
  })
  const pointOn = ({ worker, slot }: Attempt, time_s: number, index = 0, count = 1) => {
    return { row: names.indexOf(worker) + 1, slot, time_s, level: (index + 1) / (count + 1) }
  }
  const used = drawn.filter(({ backup, state }) => !backup || state !== 'killed')
  const shuffle = used.flatMap((reducer) =>
    reducer.fetches.flatMap(({ source, time_s }): TimeChartLink[] => {
      const map = attempts.find((one) => one.isMap && one.index === source?.map && one.attempt === source.attempt)
      if (map === undefined || time_s <= reducer.fetchBarEnd_s) return []
      const end_s = reducer.bars.find(({ from_s }) => from_s >= time_s)?.from_s ?? time_s
      const from = pointOn(map, map.to_s, reducer.index, reduces.length)
      const to = pointOn(reducer, end_s, map.index, maps.length)
      return [{ from, to, sent_s: Math.max(map.to_s, reducer.from_s), colors: diagramColorsOfReducer(reducer.index) }]
    }),
  )

  const silences = groups(
    events.filter(({ kind, worker }) => kind === 'crash' && names.includes(worker)),
    ({ worker, time_s }) => timesOf('detected', worker, time_s)[0] ?? now_s,
  ).map(([to_s, crashes]): TimeChartBar => {
    const silent = crashes.map(({ worker }) => worker).join(' and ')
    return {
      from_s: crashes[0]?.time_s ?? 0,
      to_s,
      look: 'changed',
      labels: [`No heartbeat from ${silent}`, `Waits for ${silent}`, 'Silence'],
    }
  })
  const outages = timesOf('crash', MAPREDUCE_MASTER).map((from_s): TimeChartBar => {
    const [to_s] = timesOf('recover', MAPREDUCE_MASTER, from_s)
    const labels =
      to_s === undefined ? ['Crashed'] : ['Crashes, restarts and aborts the job', 'Aborts the job', 'Crash']
    return { from_s, to_s: to_s ?? now_s, look: 'failed', labels }
  })
  const assigned_s = attempts.at(-1)?.from_s ?? 0
  const assigned = attempts.filter(({ isMap, from_s }) => isMap && from_s === assigned_s)
  const orders = assigned.some(({ state }) => state === 'running') ? assigned : []
  const lostSplit = maps.findIndex(({ split }) => !split.hosts.some((host) => isNodeUp(frame, host)))
  const slot = Math.min(1, silences.length + outages.length)
  const notes: TimeChartBar[] = []
  if (phase === 'failed' && lostSplit >= 0)
    notes.push({ from_s: now_s, to_s: now_s, look: 'failed', labels: [`No copy of split ${lostSplit} is left`], slot })
  else if (orders.length > 0) {
    const tasks = orders.length > 1 ? formatCount(orders.length, 'map task') : `map task ${orders[0]?.index}`
    notes.push({ from_s: assigned_s, to_s: assigned_s, look: 'current', labels: [`Assigns ${tasks}`, 'Assigns'], slot })
  }
  const arrows = orders.map((attempt) => ({
    from: { row: 0, slot, time_s: assigned_s, level: 0.5 },
    to: { ...pointOn(attempt, assigned_s), level: orders.length > 1 ? 0.5 : 0 },
  }))

  const isDetecting = phase !== 'failed' && silences.some(({ to_s }) => to_s === now_s)
  const workers = names.map((worker): TimeChartRow => {
    const node = frame.state(worker)
    const state = node?.role === 'worker' ? node : undefined
    const isUp = isNodeUp(frame, worker)
    const slowdown = slowdownOf(worker)
    const file = (name: string, index: number, look: TimeChartBar['look']) => ({
      look: isUp ? look : 'failed',
      labels: [`${name} ${index}`, `${name[0]}${index}`],
    })
    const splits = maps.flatMap(({ split }, index) =>
      split.hosts.includes(worker) ? file('Split', index, 'group') : [],
    )
    const pairs = Object.values(state?.maps ?? {}).flatMap(({ task, output }) =>
      output.length > 0 ? file('Pairs', task, 'plain') : [],
    )
    const results = reduces.flatMap((_, index) =>
      hdfsBlocksByFile(frame)[nameOfOutputFile(index, chain)]?.some(({ replicas }) => replicas.includes(worker))
        ? { ...file('Result', index, 'data'), colors: diagramColorsOfReducer(index) }
        : [],
    )
    const space = Math.max(0, TIME_CHART_FILES_PER_LINE - pairs.length)
    const files = [
      [...splits, ...results.slice(space)],
      [...pairs, ...results.slice(0, space)],
    ]
    return {
      node: worker,
      titles: [`Worker ${worker}`, worker],
      subtitles: !isUp ? ['crashed', 'down'] : slowdown > 1 ? [`${slowdown}× slower`, 'slow'] : [],
      look: !isUp ? 'failed' : slowdown > 1 ? 'changed' : 'plain',
      ...(maps.length <= MAX_SPLITS_ON_DISKS && { files }),
      bars: drawn.flatMap((attempt) => (attempt.worker === worker ? attempt.bars : [])),
      heartbeats_s: isDetecting ? timesOf('heartbeat', worker) : [],
    }
  })
  const masterLook = isNodeUp(frame, MAPREDUCE_MASTER) ? 'strong' : 'failed'
  const rows: TimeChartRow[] = [
    { node: MAPREDUCE_MASTER, titles: ['Master'], look: masterLook, bars: [...silences, ...outages, ...notes] },
    ...workers,
  ]
  const links = [...shuffle.slice(-MAX_SHUFFLE_LINES), ...arrows]
  const nowLabel = isDone ? 'Job done' : phase === 'failed' ? 'Job failed' : 'Now'
  const legend = isTight && attempts.some(({ isMap }) => !isMap) ? 'R: reducer' : undefined
  const marker = barrier_s === undefined ? undefined : { time_s: barrier_s, label: 'Barrier' }
  return { rows, links, axisStep_s, now_s, nowLabel, marker, legend }
}

/**
 * An attempt ends at its worker's crash, although the master learns that later. A reducer has no bar while it fetches,
 * because the shuffle lines fill that time, and it may then wait for map tasks, or later for a crashed worker's disk.
 */
function listBarsOfAttempt(
  { isMap, index, attempt, state, backup, from_s, to_s: end_s, slot }: Attempt,
  all: readonly Attempt[],
  fetches: WorkerEvents,
  isTight: boolean,
  crash_s = Infinity,
): TimeChartBar[] {
  const to_s = Math.max(from_s, Math.min(end_s, crash_s))
  const isWasted = state !== 'done' && state !== 'running'
  const fate = crash_s < from_s ? 'never started' : isMap && state === 'failed' && crash_s < Infinity ? 'lost' : state
  const suffix = isWasted ? `, ${fate}` : backup ? ', backup' : attempt > 0 ? ', again' : ''
  const [long, short, code] = isMap ? ['Map task ', 'Map ', 'M'] : ['Reducer ', 'R', 'R']
  const name = `${isTight ? short : long}${index}`
  const labels = [
    `${name}${suffix}`,
    `${short}${index}${suffix}`,
    ...(backup ? ['Backup'] : []),
    name,
    `${short}${index}`,
    `${code}${index}`,
  ]
  const look = isWasted ? 'failed' : state === 'running' ? 'current' : isMap ? 'plain' : 'data'
  const colors = isMap ? { '--msg': 'var(--ink-2)' } : diagramColorsOfReducer(index)
  const bar: TimeChartBar = { from_s, to_s, look, labels, slot, colors }
  const complete_s = fetches.find(({ kind }) => kind === 'complete')?.time_s
  if (isMap || (isWasted && complete_s === undefined)) return [bar]
  const fetched_s = complete_s ?? to_s
  const mapEnds_s = all.map((one) => (one.isMap && one.from_s <= fetched_s ? one.to_s : 0))
  const mapsDone_s = Math.min(fetched_s, max(mapEnds_s) ?? 0)
  const idle_s = max(fetches, ({ time_s }) => (time_s < mapsDone_s ? time_s : undefined)) ?? from_s
  const waits = [`${name} waits`, 'Waits']
  const wait =
    idle_s < mapsDone_s ? [{ from_s: idle_s, to_s: mapsDone_s, look: 'planned' as const, labels: waits, slot }] : []
  const [write, retry] = ['writes', 'retries'].map((name) => fetches.find(({ kind }) => kind === name))
  if (complete_s !== undefined && write && retry && state === 'done') {
    // A healthy reducer's bar includes its write, so the wait begins only when the first write is overdue.
    const overdue_s = Math.min(retry.time_s, write.time_s + to_s - retry.time_s)
    const timeouts = [`Waits for ${retry.silentWorker}`, 'Timeout', 'Waits']
    return [
      ...wait,
      { ...bar, from_s: complete_s, to_s: overdue_s },
      { from_s: overdue_s, to_s: retry.time_s, look: 'planned', labels: timeouts, slot },
      { ...bar, from_s: retry.time_s, labels: ['Stores', `${code}${index}`] },
    ]
  }
  if (complete_s !== undefined) return [...wait, { ...bar, from_s: complete_s }]
  return to_s > mapsDone_s ? [...wait, { ...bar, from_s: to_s, labels: [`${name} fetches`, 'Fetches'] }] : wait
}
