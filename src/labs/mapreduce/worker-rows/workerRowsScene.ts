// While the clock runs or the master's beliefs are shown, the Machines view gives each worker a row with its tasks.
import { group } from 'd3-array'
import { secondsToMicroseconds } from '../../../engine/kernel/time.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Recording } from '../../../engine/record/recording.ts'
import { listTaskPlacements, type TaskPlacement } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import { type FigureDesign, fitFigureIntoBox } from '../../../scene/graphics/figureSpace.ts'
import { type BezierCurve, type PixelRect, type Point, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { candidatePositionsAlongPaths, placeMessages } from '../../../scene/graphics/messagePlacement.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import { createHeartbeatRoute } from '../beliefs/workerHeartbeats.ts'
import { isTaskPending } from '../model/attempts.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { OfferedJobGestures } from '../placing/movableTasks.ts'
import { type AttemptProgress, findAttemptProgress } from './attemptProgress.ts'

export type WorkerRowsScene = NonNullable<ReturnType<typeof buildWorkerRowsScene>>

export interface AttemptInRow extends TaskPlacement, AttemptProgress {
  readonly box: PixelRect
}

const DESIGN: FigureDesign = {
  size: { width: 956, height: 500 },
  maxZoom: 1.6,
  compactSize: { width: 700, height: 330 },
}
const SIZES = {
  wide: { top: 8, gap: 10, name: 150, lane: 110, master: 124, minTask: 96, button: 32 },
  narrow: { top: 2, gap: 4, name: 60, lane: 26, master: 76, minTask: 62, button: 36 },
} as const
/** In figure units, because a projector's large text leaves as little space as a phone has. */
const MIN_WIDE_WIDTH = SIZES.wide.name + 2 * SIZES.wide.minTask + SIZES.wide.lane + SIZES.wide.master
const ROW_HEIGHT = { min: 28, max: 104 }
const QUEUE = { top: 52, itemHeight: 26, gap: 4 }

const curveSideways = (from: Point, to: Point): BezierCurve => {
  const x = (from.x + to.x) / 2
  return { from, control: { x, y: from.y }, control2: { x, y: to.y }, to }
}

/** Returns versions of the text below a worker's name, longest first. */
function describeWorker(
  frame: Frame<MapReduceState>,
  { job, splits }: JobViewModel,
  { name, isUp, state }: MapReduceCluster['workers'][number],
): string[] {
  if (!isUp) {
    const crash = (frame.recording as Recording).steps.findLast(
      ({ index, kind, node }) => index <= frame.cursor && kind === 'crash' && node === name,
    )
    return [`crashed at ${((crash?.time_us ?? 0) / 1e6).toFixed(1)} s`, 'crashed']
  }
  if (state.slow > 1) return [`${state.slow}× slower`, 'slow']
  const stored = splits.filter(({ hosts }) => hosts.includes(name)).map(({ index }) => index)
  if (stored.length === 0) return ['stores no split']
  // A task may have read its split before HDFS copied the split to the task's worker.
  const isNew = (index: number) => job?.maps[index]?.split.hosts.includes(name) === false
  const list = stored.map((index) => `${index}${isNew(index) ? ' (new)' : ''}`)
  const noun = stored.length > 1 ? 'splits' : 'split'
  return [
    `stores ${noun} ${formatTruncatedList(list)}`,
    `${noun} ${list.join(', ')}`,
    `stores ${stored.length} ${noun}`,
  ]
}

/** A full row keeps the attempts that have not ended, and then the latest ones. */
function selectAttempts<Attempt extends AttemptProgress>(attempts: readonly Attempt[], count: number): Attempt[] {
  const hasEnded = ({ status }: Attempt) => Number(status === 'done' || status === 'stopped' || status === 'failed')
  const kept = new Set(attempts.toSorted((a, b) => hasEnded(b) - hasEnded(a)).slice(-count))
  return attempts.filter((attempt) => kept.has(attempt))
}

/** Lays out the workers at the left and the master at the right. Returns undefined if the rows do not fit. */
export function buildWorkerRowsScene(
  input: SceneInput<MapReduceState, MapReduceConfig>,
  model: JobViewModel,
  { canAddWorker = false, movableTasks = [] }: OfferedJobGestures = {},
) {
  const { frame, recording, config } = input
  const { job } = model
  const space = fitFigureIntoBox(input, DESIGN)
  const isNarrow = space.width < MIN_WIDE_WIDTH
  const sizes = SIZES[isNarrow ? 'narrow' : 'wide']
  const { workers } = mapReduceClusterOf(frame)
  const height = Math.min(space.height - sizes.top, workers.length * (ROW_HEIGHT.max + sizes.gap) - sizes.gap)
  const area = { x: 0, y: sizes.top, width: space.width - sizes.lane - sizes.master, height }
  if (rowOfRect(area, workers.length, sizes.gap, 0).height < ROW_HEIGHT.min) return undefined

  const masterHeight = Math.max(height, 2 * QUEUE.top) - (canAddWorker ? sizes.button + sizes.gap : 0)
  const master = { x: space.width - sizes.master, y: area.y, width: sizes.master, height: masterHeight }
  const placements = listTaskPlacements(recording).filter(
    ({ run, assignment }) => run === job?.run && assignment.sentStep <= frame.cursor,
  )
  const attemptsByWorker = group(
    job ? placements.map((placement) => ({ ...placement, ...findAttemptProgress(frame, job, placement) })) : [],
    ({ worker }) => worker,
  )
  const cards = workers.map((worker, i) => {
    const box = rowOfRect(area, workers.length, sizes.gap, i)
    const inner = padRect(box, box.height > 70 ? -10 : -3)
    const taskArea = { ...inner, x: inner.x + sizes.name, width: inner.width - sizes.name }
    const capacity = Math.max(1, Math.floor(taskArea.width / sizes.minTask))
    const shown = selectAttempts(attemptsByWorker.get(worker.name) ?? [], capacity)
    const attempts = shown.map(
      (attempt, column): AttemptInRow => ({
        ...attempt,
        box: columnOfRect(taskArea, Math.max(2, shown.length), isNarrow ? 3 : 8, column),
      }),
    )
    const atMaster = { x: master.x, y: master.y + (master.height * (i + 1)) / (workers.length + 1) }
    return {
      name: worker.name,
      isUp: worker.isUp,
      note: describeWorker(frame, model, worker),
      box,
      nameBox: { ...inner, x: inner.x + 3, width: sizes.name - 4 },
      taskArea,
      attempts,
      path: curveSideways({ x: box.x + box.width, y: rectCenter(box).y }, atMaster),
    }
  })

  const waiting = [
    ...model.maps.filter(isTaskPending).map(({ index }) => ({ id: `m${index}`, map: index })),
    ...model.reduces.filter(isTaskPending).map(({ index }) => ({ id: `r${index}`, map: undefined })),
  ]
  const pitch = QUEUE.itemHeight + QUEUE.gap
  const queueCapacity = Math.max(0, Math.floor((master.height - QUEUE.top) / pitch))
  const queue = waiting.slice(0, queueCapacity).map((task, i) => ({
    ...task,
    box: { ...padRect(master, isNarrow ? -4 : -10), y: master.y + QUEUE.top + i * pitch, height: QUEUE.itemHeight },
  }))
  const drawnMaps = new Set([
    ...queue.map(({ map }) => map),
    ...cards.flatMap(({ attempts }) => attempts.flatMap(({ kind, task }) => (kind === 'map' ? task : []))),
  ])

  const assignments = visibleMessages(frame).flatMap(({ record, look }) => {
    const placement = placements.find(({ assignment }) => assignment.id === (record.copyOf ?? record.id))
    const path = cards.find(({ name }) => name === placement?.worker)?.path
    if (placement === undefined || path === undefined) return []
    return {
      record,
      look: { ...look, tone: look.tone === 'lost' ? look.tone : ('told' as const) },
      label: formatMapReduceTask(placement.id),
      small: isNarrow,
      mayOverlap: true,
      candidates: () => candidatePositionsAlongPaths([curveSideways(path.to, path.from)], [0.5]),
    }
  })
  return {
    space,
    isNarrow,
    height: area.y + height,
    master,
    isMasterUp: isNodeUp(frame, MAPREDUCE_MASTER),
    waitingCount: waiting.length,
    queue,
    cards,
    heartbeats: {
      routes: cards.map(({ name, path }) => createHeartbeatRoute(frame, name, path)),
      interval_us: secondsToMicroseconds(config.heartbeat_s),
    },
    heartbeatLabel: isNarrow ? undefined : { x: master.x - sizes.lane / 2, y: area.y + 10 },
    movableTasks: movableTasks.filter((task) => drawnMaps.has(task)),
    addWorkerBox: canAddWorker
      ? { ...master, y: master.y + master.height + sizes.gap, height: sizes.button }
      : undefined,
    messages: placeMessages(assignments),
  }
}
