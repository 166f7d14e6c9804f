import { sort } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatReasonForWorker } from '../../../narration/mapreduce/placement/placementSentences.ts'
import type { SkipReason } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { listLabelsOfUserPlacement } from '../../../narration/mapreduce/placement/userPlacement.ts'
import { MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { findCrashedFormerWorker } from '../model/mapTasks.ts'
import { countFetchedPartitions } from '../model/reduceTasks.ts'
import { findPlacementOfTask, type MapTaskHosts } from '../model/taskHosts.ts'
import type { JobColumn } from './columnWidths.ts'
import { findJobFigureBox, type JobLayout, type WorkerLabelSpace } from './jobLayout.ts'

/** A worker, drawn as a frame around its splits and tasks. A worker can have several frames. */
export interface WorkerFrame {
  /** Stays the same while the frame grows around a task. */
  readonly key: string
  readonly worker: string
  /**
   * `local` is splits with their map tasks. The two ends of a remote read are a `split` frame and a `map` frame. A `lost`
   * frame is a crashed worker whose map task has moved.
   */
  readonly holds: 'local' | 'split' | 'map' | 'reduce' | 'lost'
  /** The numbers of the splits or tasks in the frame. */
  readonly indices: readonly number[]
  readonly box: PixelRect
  readonly label: WorkerLabelSpace
  /** Versions of the text after the worker's name, longest first. */
  readonly note: readonly string[]
  readonly isDown: boolean
  /** Whether the master has just placed a task here, so that the note is the reason to read. */
  readonly isJustChosen: boolean
  readonly isSelected: boolean
}

type FramePlan = Pick<WorkerFrame, 'worker' | 'holds' | 'isJustChosen'> & {
  readonly indices: number[]
  readonly reasons?: readonly string[]
}

const FRAMED_COLUMNS: Readonly<Record<WorkerFrame['holds'], readonly JobColumn[]>> = {
  local: ['split', 'map', 'combined', 'partition'],
  split: ['split'],
  map: ['map', 'combined', 'partition'],
  reduce: ['reduce', 'result'],
  lost: ['split', 'map', 'combined', 'partition'],
}

const SKIP_LABELS: Readonly<Record<SkipReason, string>> = {
  busy: 'had no free slot',
  dead: 'was marked dead',
  tried: 'had tried the task',
}

/** Neighboring rows share a frame if it would be the same for both. */
function planMapFrames(
  { maps }: JobViewModel,
  hosts: readonly MapTaskHosts[],
  { rows, crashedRows }: JobLayout,
  hasReasons: boolean,
): FramePlan[] {
  const plans: FramePlan[] = []
  let above: FramePlan[] = []
  for (const map of sort(maps, ({ index }) => rows[index]?.y)) {
    const { index, activity } = map
    const crashed = crashedRows?.has(index) ? findCrashedFormerWorker(map) : undefined
    if (crashed !== undefined) {
      plans.push({ worker: crashed, holds: 'lost', indices: [index], isJustChosen: false })
      above = []
    }
    const { splitWorker, taskWorker, read, placement } = hosts[index] as MapTaskHosts
    const isJustChosen = activity === 'starting'
    const own: FramePlan[] = []
    const add = (worker: string | undefined, holds: FramePlan['holds'], reasons?: string[]) => {
      if (worker === undefined) return
      const shared = above.find((plan) => plan.worker === worker && plan.holds === holds && !plan.reasons && !reasons)
      const plan = shared ?? { worker, holds, indices: [], isJustChosen, ...(reasons && { reasons }) }
      plan.indices.push(index)
      own.push(plan)
      if (!shared) plans.push(plan)
    }
    const skipped = placement?.skipped.find(({ worker }) => worker === splitWorker)
    const choice = placement?.byUser && listLabelsOfUserPlacement(placement.byUser)
    if (read === 'local') add(taskWorker, 'local', choice)
    else {
      add(splitWorker, 'split', !hasReasons ? undefined : skipped && [SKIP_LABELS[skipped.reason], skipped.reason])
      add(
        taskWorker,
        'map',
        choice ?? (hasReasons ? [`had a free slot, but not split ${index}`, 'had a free slot'] : []),
      )
    }
    above = own
  }
  return plans
}

function planReducerFrames(frame: Frame<MapReduceState>, { job, reduces }: JobViewModel, hasReasons: boolean) {
  return reduces.flatMap((reduce): FramePlan | [] => {
    const { index, worker, status } = reduce
    if (worker === undefined) return []
    const placement = hasReasons ? findPlacementOfTask(frame, job, 'reduce', reduce) : undefined
    const reason = placement && formatReasonForWorker(placement)
    // After a failure, the master also passes over the workers that have tried the task.
    const reasons =
      !placement || !reason
        ? []
        : placement.purpose !== 'first'
          ? ['had a free slot']
          : [`chosen: ${reason}`, reason, placement.runningTasks === 0 ? 'was idle' : 'fewest tasks']
    const isJustChosen = status === 'copying' && countFetchedPartitions(reduce) === 0
    return { worker, holds: 'reduce', indices: [index], reasons, isJustChosen }
  })
}

/** The note says why the worker has its task. The number of running tasks lets the user check the next choice. */
function describeWorker(frame: Frame<MapReduceState>, { maps }: JobViewModel, plan: FramePlan): string[] {
  const { worker, holds, indices, reasons } = plan
  const master = frame.state(MAPREDUCE_MASTER)
  const tracked = master?.role === 'master' ? master.workers[worker] : undefined
  if (holds === 'lost') {
    const status = tracked?.alive === false ? 'crashed, marked dead' : 'crashed'
    return [`${status} · its work on map task ${indices[0]} is lost`, status, 'crashed']
  }
  if (tracked?.alive === false) return ['marked dead', 'dead']
  if (!isNodeUp(frame, worker)) return ['crashed']
  if (reasons) return [...reasons]
  const stores = `stores ${indices.length > 1 ? 'splits' : 'split'} ${formatTruncatedList(indices.map(String), 4)}`
  if (holds === 'split' || tracked === undefined) return [stores, 'stores']
  // The master still counts a task that the figure draws as done, until the worker's report arrives.
  const mapCount = maps.filter((map) => map.status === 'running' && [map.worker, map.backup].includes(worker)).length
  const running = mapCount + tracked.reduces.length
  // Beside a finished map task, a running task would seem to be that map task.
  const noun = mapCount === 0 ? 'running reducer' : 'running task'
  return [`${stores} · ${running === 0 ? 'idle' : formatCount(running, noun)}`, stores]
}

interface WorkerFrameOptions {
  readonly selected: Address | undefined
  /** False if another scheduler than the job's master chooses the workers. */
  readonly hasReasons: boolean
}

/** Draws each worker around the visible boxes of its splits and tasks. */
export function layOutWorkerFrames(
  frame: Frame<MapReduceState>,
  viewModel: JobViewModel,
  hosts: readonly MapTaskHosts[],
  layout: JobLayout,
  { selected, hasReasons }: WorkerFrameOptions,
): WorkerFrame[] {
  const { framePadding } = layout
  const plans = [
    ...planMapFrames(viewModel, hosts, layout, hasReasons),
    ...planReducerFrames(frame, viewModel, hasReasons),
  ]
  return plans.flatMap((plan) => {
    const { worker, holds, indices, isJustChosen } = plan
    const boxes = indices.flatMap((i) =>
      FRAMED_COLUMNS[holds].flatMap((column) => findJobFigureBox(layout, column, i) ?? []),
    )
    const [first, last] = [boxes[0], boxes.at(-1)]
    if (first === undefined || last === undefined) return []
    const label = layout.workerLabels[holds === 'reduce' ? 'reduce' : 'map']
    const crashedRow = holds === 'lost' ? layout.crashedRows?.get(indices[0] as number) : undefined
    const [x, y] = [first.x - label.left - framePadding, first.y - label.top - framePadding]
    const [right, bottom] = [last.x + last.width + framePadding, last.y + last.height + framePadding]
    return {
      key: `${holds === 'local' ? 'split' : holds} ${indices[0]} ${worker}`,
      worker,
      holds,
      indices,
      box: { x, y, width: right - x, height: bottom - y, ...crashedRow },
      label: crashedRow ? { top: crashedRow.height, left: 0 } : label,
      note: describeWorker(frame, viewModel, plan),
      isDown: !isNodeUp(frame, worker),
      isJustChosen,
      isSelected: worker === selected,
    }
  })
}
