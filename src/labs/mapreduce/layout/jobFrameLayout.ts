import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { KeyStepSubjects } from '../../../engine/scenario/scenario.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { REDUCER_PLACEMENT_PART } from '../../../narration/mapreduce/placement/placementKeySteps.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_MASTER, type MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { type PixelRect, padRect, rectContains, rectsOverlap } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps, type MessageDrawingModel } from '../../../scene/graphics/messagePlacement.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import { currentJobPhase, type JobDisplayPhase } from '../model/jobPhase.ts'
import { type JobViewModel, listNonWorkerNodes, listWorkerNames } from '../model/jobViewModel.ts'
import { listHostsOfMapTasks, type MapTaskHosts } from '../model/taskHosts.ts'
import type { OfferedJobGestures } from '../placing/movableTasks.ts'
import { listActiveBoxes } from './activeBoxes.ts'
import { layOutJobMessages, type MarkedJobKey } from './capsules.ts'
import { layOutColumnHeadings } from './columnHeadings.ts'
import { findJobFigureBox, JOB_TEXT_SIZE, type JobLayout } from './jobLayout.ts'
import type { InputReplicaShape, JobFigureShapes } from './messageCurves.ts'
import type { MapReduceNodeChip } from './nodeChips.ts'
import { layOutMasterRow, layOutNodeChips, OTHER_WORKERS_LABEL } from './nodeChips.ts'
import { layOutPartitionRows, type PartitionRow } from './partitionRows.ts'
import { layOutReduceBarrier } from './reduceBarrier.ts'
import { layOutShuffleLines } from './shuffleLines.ts'
import { layOutMapAndReduceTiles } from './taskTiles.ts'
import { layOutWorkerFrames } from './workerFrames.ts'

const ADD_BUTTON_WIDTHS = { sign: 30, text: 88 } as const
const ADD_BUTTON_GAP = 8
/** The note about a slow worker stays within this distance of its chip. */
const CHIP_NOTE_REACH = 17

/** Everything that the job figure draws at one step of the run. */
export interface JobFigureAtStep extends JobFigureShapes {
  /** The rows of each map task's output box. */
  readonly partitionRows: readonly (readonly PartitionRow[])[]
  readonly hosts: readonly MapTaskHosts[]
  readonly addWorkerBox: PixelRect | undefined
  readonly movableTasks: readonly number[]
  readonly markedKey: string | undefined
  readonly barrier: ReturnType<typeof layOutReduceBarrier>
  /** Whether a key step is about the active boxes, so that the other boxes step back. */
  readonly hasSubject: boolean
  /** The names of the elements that the sentence talks about, such as `map 0` or `partition 0`. */
  readonly active: ReadonlySet<string>
  readonly messages: readonly MessageDrawingModel<MessageTravelPath>[]
}

/** The parts of the job that the figure highlights. By default, they follow from the current event. */
interface JobFigureEmphasis extends OfferedJobGestures {
  readonly marked?: MarkedJobKey | undefined
  /** Undefined if the sentence describes the current event and is not a key step's headline. */
  readonly subjects?: KeyStepSubjects | undefined
  readonly hidesBarrier?: boolean | undefined
  /** False if another scheduler than the job's master chooses the workers. */
  readonly hasReasons?: boolean | undefined
  readonly phase?: JobDisplayPhase
}

/** Positions the nodes, boxes and messages of one step within the job's columns. */
export function layOutJobFigureAtStep(
  frame: Frame<MapReduceState>,
  viewModel: JobViewModel,
  layout: JobLayout,
  selected: Address | undefined,
  {
    marked,
    subjects,
    hidesBarrier,
    hasReasons = true,
    canAddWorker = false,
    movableTasks = [],
    phase = currentJobPhase(viewModel, frame.last),
  }: JobFigureEmphasis = {},
): JobFigureAtStep {
  const replicas = layout.focus === 'input' ? layOutReplicas(viewModel, layout) : []
  const hasFrames = layout.scale === 'boxes' && replicas.length === 0
  const hosts = hasFrames ? listHostsOfMapTasks(frame, viewModel, layout.homes) : []
  const workers = hasFrames ? layOutWorkerFrames(frame, viewModel, hosts, layout, { selected, hasReasons }) : []
  const isUnframed = (name: string) => !workers.some(({ worker }) => worker === name)
  const { chipPositions, addWorkerBox } = layOutNodeRow(frame, layout, isUnframed, canAddWorker)
  const { nodes } = getDisplayedStepDetails(frame)
  const chips = chipPositions.map((place): MapReduceNodeChip => {
    const state = frame.state(place.address)
    return {
      ...place,
      status: isNodeUp(frame, place.address) ? 'up' : 'down',
      slow: state?.role === 'worker' ? state.slow : 1,
      noteSide: !layout.hasNodes ? undefined : place.y < layout.corridorY ? 'below' : 'above',
      active: layout.hasNodes && nodes.includes(place.address),
      selected: place.address === selected,
    }
  })
  const tiles = layout.scale === 'tiles' ? layOutMapAndReduceTiles(viewModel, layout) : undefined
  const titles = layOutColumnHeadings(layout, viewModel.shape.combiner, replicas.length > 0, phase)
  const markedKey = marked?.word
  const partitionRows = tiles ? [] : viewModel.maps.map((map) => layOutPartitionRows(map, layout, markedKey))
  const isMoving = (map: number, reducer: number) =>
    frame.inFlight.some((record) => {
      const message = record.message as MapReduceMessage
      return message.kind === 'piece' && message.map === map && tryParseAttemptId(message.reducer)?.task === reducer
    })
  const shuffle = layOutShuffleLines(viewModel, layout, partitionRows, isMoving, markedKey)
  const shapes = { viewModel, layout, chips, workers, titles, replicas, tiles, shuffle }
  const messages = layOutJobMessages(frame, shapes, marked, subjects !== undefined)
  const parts = subjects?.parts ?? []
  return {
    ...shapes,
    chips: hideCrossedNotes(chips, messages),
    partitionRows,
    hosts,
    addWorkerBox,
    movableTasks: hasFrames ? movableTasks : [],
    markedKey,
    barrier: hidesBarrier ? undefined : layOutReduceBarrier(shapes, parts.includes('barrier'), addWorkerBox),
    hasSubject: parts.some((part) => part !== 'barrier' && part !== REDUCER_PLACEMENT_PART),
    active: new Set(subjects ? parts : listActiveBoxes(frame.last, viewModel)),
    messages,
  }
}

/** A slow worker keeps its color while a message takes the place of its note. */
function hideCrossedNotes(chips: readonly MapReduceNodeChip[], messages: JobFigureAtStep['messages']) {
  const isCrossed = (chip: MapReduceNodeChip) => {
    const surroundings = padRect(chip, CHIP_NOTE_REACH)
    return messages.some(
      (message) =>
        rectsOverlap(surroundings, getMessageRectBetweenSteps(message)) ||
        ('corners' in message.curve && message.curve.corners.some((corner) => rectContains(surroundings, corner))),
    )
  }
  return chips.map((chip) => (chip.slow !== 1 && isCrossed(chip) ? { ...chip, noteSide: undefined } : chip))
}

/** Places the chips above the columns, and the add button after the last worker. */
function layOutNodeRow(
  frame: Frame<MapReduceState>,
  layout: JobLayout,
  isUnframed: (worker: string) => boolean,
  canAddWorker: boolean,
) {
  const { space, nodeRow, hasNodes, hasMasterRow } = layout
  if (!hasNodes && !hasMasterRow) return { chipPositions: [], addWorkerBox: undefined }
  // From the shuffle on, a narrow row needs the button's place for the barrier's label and for more workers.
  const isEarly = layout.focus === 'input' || layout.focus === 'map'
  const hasButton = canAddWorker && (hasNodes || isEarly || space.width >= OTHER_WORKERS_LABEL.minStageWidth)
  const width = ADD_BUTTON_WIDTHS[hasNodes ? 'sign' : 'text']
  const row = hasButton ? { ...layout, space: { ...space, width: space.width - width - ADD_BUTTON_GAP } } : layout
  const chipPositions = hasNodes
    ? layOutNodeChips(row, listNonWorkerNodes(frame), listWorkerNames(frame))
    : layOutMasterRow(row, MAPREDUCE_MASTER, listWorkerNames(frame).filter(isUnframed))
  const y = nodeRow.workersY
  const end = maxOverItems(chipPositions, (chip) => (chip.y >= y ? chip.x + chip.width : 0))
  const addWorkerBox = hasButton ? { x: end + ADD_BUTTON_GAP, y, width, height: nodeRow.height } : undefined
  return { chipPositions, addWorkerBox }
}

/** Places the replicas of each input block in a row to the right of its split. */
function layOutReplicas({ pipelines }: JobViewModel, layout: JobLayout): InputReplicaShape[] {
  return pipelines.flatMap(({ split, replicas }) => {
    const row = findJobFigureBox(layout, 'map', split)
    if (row === undefined) return []
    const longest = maxOverItems(replicas, ({ worker }) => worker.length)
    const width = Math.max(40, (longest * 0.6 + 1.6) * JOB_TEXT_SIZE)
    const pitch = Math.min(150, (row.width - width) / Math.max(1, replicas.length - 1))
    const height = Math.min(row.height, 34)
    return replicas.map(({ worker, stored }, i) => ({
      split,
      worker,
      stored,
      x: row.x + i * pitch,
      y: row.y + (row.height - height) / 2,
      width,
      height,
    }))
  })
}
