import { greatest, groups } from 'd3-array'
import { capitalize, formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { explainRemoteRead, formatReasonForWorker } from '../../../narration/mapreduce/placement/placementSentences.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { columnOfRect } from '../../../scene/graphics/evenDivision.ts'
import { type FigureDesign, fitFigureIntoBox, isNarrowBox } from '../../../scene/graphics/figureSpace.ts'
import { type PixelRect, padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { candidatePositionsAlongPaths, placeMessages } from '../../../scene/graphics/messagePlacement.ts'
import type { SceneInput } from '../../../scene/sceneInput.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { OfferedJobGestures } from '../placing/movableTasks.ts'
import { arrangeMachinesInColumns, arrangeMachinesInRows, arrangeRacks } from './machinesLayout.ts'
import {
  buildMachinesModel,
  type FileRead,
  listFileReads,
  type MachinesModel,
  type PlacedTask,
} from './machinesModel.ts'

export type MachinesScene = ReturnType<typeof buildMachinesScene>

const DESIGN: FigureDesign = {
  size: { width: 1366, height: 552 },
  maxZoom: 1.6,
  compactSize: { width: 880, height: 350 },
}
const MAX_HEIGHT = 640
/** Above narrower workers, traveling tasks would hide each other. They become dots, and their slots give the reason. */
const MIN_WIDTH_FOR_TASK_CARDS = 115
const ADD_BUTTON = { width: 96, height: 32 }
const QUEUE_TITLE_WIDTH = 150
const QUEUE_ITEM_WIDTH = { min: 78, max: 160 }
/** A larger job shows only the numbers of its splits. */
const MAX_SIZE_WITH_TEXT = { workers: 6, splits: 4 }

export const formatPlacedTask = ({ id, purpose }: PlacedTask): string =>
  capitalize(`${purpose === 'first' ? '' : `${purpose}: `}${formatMapReduceTask(id)}`)

/** A task that has ended gives its reason in the past tense, because replicas may have moved since. */
export function formatReasonForPlacedTask(placed: PlacedTask): string {
  const { state, read, worker, task, byUser } = placed
  if (state === 'running' || byUser || read === undefined) return formatReasonForWorker(placed)
  return {
    local: `${worker} had split ${task}`,
    newReplica: 'had a new replica',
    sameRack: `rack had split ${task}`,
    remote: `${worker} had no replica`,
  }[read]
}

/** Returns the line below the workers. It is about the data that crosses the network. */
function describeTraffic({ kind, queue, job }: MachinesModel, reads: readonly FileRead[]): string {
  const remote = reads.filter(({ task, source }) => source !== task.worker)
  // The user's latest choice is assigned last.
  const chosen = remote.filter(({ task }) => task.byUser)
  const first = greatest(chosen, ({ task }) => task.assignment.id) ?? remote[0]
  if (kind === 'reduce') {
    const sources = groups(remote, ({ source }) => source).map(([source]) => source)
    if (first === undefined) return ''
    const hasEmpty = job?.maps.some(({ report }) => report?.partitions[first.task.task]?.records === 0)
    return `Reducer ${first.task.task} fetches from ${formatTruncatedList(sources, 4)} over the network.${hasEmpty ? ' Not every output has pairs for it.' : ''}`
  }
  const placed = queue.flatMap(({ latest }) => latest ?? [])
  const local = placed.filter((task) => !isRemoteRead(task)).length
  const localReads = placed.length > 0 ? `Local reads: ${local} of ${count(placed.length, 'map task')}` : ''
  // The sentence above the figure explains the current placement.
  if (first === undefined || !isRemoteRead(first.task) || first.task.isCurrent) return localReads
  return first.task.byUser
    ? `${localReads}. Split ${first.file.index} crosses the network.`
    : `Split ${first.file.index} crosses the network, because ${explainRemoteRead(first.task, true)}.`
}

/** Lays out the master's queue above the workers, each with its running tasks and the files on its disk. */
export function buildMachinesScene(
  input: SceneInput<MapReduceState>,
  job: JobViewModel,
  { canAddWorker = false, movableTasks = [] }: OfferedJobGestures = {},
) {
  const { frame, recording, keyStep, isAnimating } = input
  const space = fitFigureIntoBox(input, DESIGN)
  const isNarrow = isNarrowBox(input.box)
  const model = buildMachinesModel(frame, job, keyStep?.step)
  const { machines, queue } = model
  const height = Math.min(MAX_HEIGHT, space.height)

  const titleWidth = isNarrow ? 62 : QUEUE_TITLE_WIDTH
  const masterWidth = Math.min(space.width, titleWidth + 16 + Math.max(3, queue.length) * QUEUE_ITEM_WIDTH.max)
  const master = {
    x: (space.width - masterWidth) / 2,
    y: isNarrow ? 4 : 12,
    width: masterWidth,
    height: height < 430 || isNarrow ? 54 : 76,
  }
  const inner = padRect(master, master.height < 60 ? -6 : -11)
  const queueBox = { ...inner, x: inner.x + titleWidth, width: inner.width - titleWidth }
  const hasQueueItems = queueBox.width / queue.length >= (isNarrow ? 60 : QUEUE_ITEM_WIDTH.min)
  const queueItems = hasQueueItems
    ? queue.map((item, i) => ({ ...item, box: columnOfRect(queueBox, queue.length, isNarrow ? 4 : 10, i) }))
    : []

  const caption = { x: space.width / 2, y: height - (isNarrow ? 26 : 10) }
  const top = master.y + master.height + 8
  const bottom = caption.y - 12
  const isButtonBesideMaster = (space.width - masterWidth) / 2 > ADD_BUTTON.width + 8
  // A lesson needs the height for its workers. There the master's actions can add a worker.
  const hasButtonRow = canAddWorker && !isButtonBesideMaster && input.canBuild
  const addWorkerBox = hasButtonRow
    ? { ...ADD_BUTTON, x: 0, y: bottom - ADD_BUTTON.height }
    : canAddWorker && isButtonBesideMaster
      ? { ...ADD_BUTTON, x: space.width - ADD_BUTTON.width, y: master.y + master.height - ADD_BUTTON.height }
      : undefined
  const area = { x: 0, y: top, width: space.width, height: bottom - top - (hasButtonRow ? ADD_BUTTON.height + 6 : 0) }
  const reads = machines.length <= 12 ? listFileReads(model, recording) : []
  const arrangement = (isNarrow ? arrangeMachinesInRows : arrangeMachinesInColumns)(machines, reads, area)
  const cards = arrangement?.cards ?? []
  const slots = new Map(cards.flatMap(({ tasks }) => tasks.map(({ task, box }) => [task, box])))
  const files = new Map(cards.flatMap((card) => card.files.map(({ file, box }) => [file, box])))
  const routes = [...slots].flatMap(([task, slot]) => {
    const item = task.kind === model.kind ? queueItems[task.task]?.box : undefined
    const x = item
      ? rectCenter(item).x
      : rectCenter(master).x + (rectCenter(slot).x / space.width - 0.5) * (master.width - 40)
    const from = item && !isNarrow ? item.y + item.height : master.y + master.height
    return arrangement ? { task, path: arrangement.routeTask({ x, y: from }, slot) } : []
  })
  const assignments = visibleMessages(frame).flatMap(({ record, look }) => {
    const { task, path } = routes.find((route) => route.task.assignment.id === (record.copyOf ?? record.id)) ?? {}
    if (task === undefined || path === undefined) return []
    // A task that is placed on its own waits at the queue, so that it travels the whole way.
    const isLeaving = isAnimating && task.isCurrent && record.endStep === keyStep?.step && task.kind === 'map'
    return {
      record,
      look: { ...look, tone: look.tone === 'lost' ? look.tone : ('told' as const) },
      label: formatPlacedTask(task),
      secondLine: formatReasonForWorker(task),
      small: isNarrow || cards.some(({ box }) => box.width < MIN_WIDTH_FOR_TASK_CARDS),
      mayOverlap: isLeaving,
      candidates: () =>
        candidatePositionsAlongPaths([path], isLeaving ? [0.1] : isNarrow ? [0.97] : [0.55, 0.66, 0.44, 0.76, 0.32]),
    }
  })
  const racks = arrangement ? [] : groups(machines, ({ rack }) => rack)
  const boxOfRack = arrangeRacks(Math.max(1, racks.length), area)
  return {
    ...model,
    space,
    isNarrow,
    master,
    addWorkerBox,
    movableTasks: model.kind === 'map' && queueItems.length > 0 ? movableTasks : [],
    queueBox,
    queueItems,
    cards,
    hasRacks: machines.some(({ rack }) => rack !== machines[0]?.rack),
    showsText: machines.length <= MAX_SIZE_WITH_TEXT.workers && job.splits.length <= MAX_SIZE_WITH_TEXT.splits,
    racks: racks.map(([name, members], i) => ({ name, machines: members, box: boxOfRack(i) })),
    arrivals: isNarrow ? [] : routes.filter(({ task }) => task.hasArrived),
    reads: reads.flatMap((read, lane) => {
      const [file, slot] = [files.get(read.file), slots.get(read.task)] as (PixelRect | undefined)[]
      const isLocal = read.source === read.task.worker
      const corners = file && slot && arrangement?.routeRead(read, file, slot, model.kind === 'map' ? lane : 0)
      return corners ? { ...read, isLocal, corners } : []
    }),
    caption: { ...caption, text: describeTraffic(model, reads) },
    messages: placeMessages(assignments, {
      obstacles: isAnimating ? [] : [master, ...cards.map(({ box }) => box)],
      area: { left: 0, right: space.width },
    }),
  }
}
