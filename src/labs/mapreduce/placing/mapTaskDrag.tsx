import { distinctItems } from '../../../engine/text/collections.ts'
import { describeUserPlacement, noteLaterCrash } from '../../../narration/mapreduce/placement/userPlacement.ts'
import { nodeInSentence, say } from '../../../narration/sentence.ts'
import { cacheByIdentity, getOrCompute } from '../../../protocols/collections.ts'
import type { MapReduceScenario } from '../../../protocols/mapreduce/config.ts'
import { distance, type PixelRect, type Point, padRect, rectContains } from '../../../scene/graphics/geometry.ts'
import type { DragBehavior } from '../../../ui/stage/drag/dragBehavior.ts'
import { PlacementPreview } from './PlacementPreview.tsx'
import { type PlacementTrial, tryMapTaskOnWorker } from './placeMapTask.ts'

export interface WorkerTarget {
  readonly worker: string
  readonly box: PixelRect
}

interface MapTaskDragInputs {
  readonly task: number
  /** The scenario to which the choice is added. */
  readonly scenario: MapReduceScenario
  /** The live workers in the order of the arrow keys. A worker can have several boxes. */
  readonly targets: readonly WorkerTarget[]
  readonly figureWidth: number
  onPlace(trial: PlacementTrial): void
}

/** A press that moves less than this is a slip, although the task may lie inside a worker's frame. */
const MIN_DISTANCE = 20
/** The chip of a worker is smaller than a finger. */
const TARGET_MARGIN = 10

/** Each pointer event asks for a preview, so the trial runs are kept. */
const trialsOf = cacheByIdentity(
  (_scenario: MapReduceScenario) => new Map<string, { trial: PlacementTrial | undefined }>(),
)

/** Lets the pointer or the arrow keys choose a worker for a map task. */
export function createMapTaskDrag(inputs: MapTaskDragInputs): DragBehavior<string | undefined> {
  const { task, scenario, targets, figureWidth, onPlace } = inputs
  const workers = distinctItems(targets.map(({ worker }) => worker))
  const findTrial = (worker: string) =>
    getOrCompute(trialsOf(scenario), `${task} ${worker}`, () => ({
      trial: tryMapTaskOnWorker(scenario, { task, worker }),
    })).trial
  const findBox = (name: string | null | undefined, pointer?: Point) => {
    const boxes = targets.filter(({ worker }) => worker === name).map(({ box }) => box)
    return boxes.find((box) => pointer && rectContains(box, pointer)) ?? boxes[0]
  }
  return {
    title: `Choose a worker for map task ${task}`,
    start: workers[0],
    targetAt({ from, to }) {
      const findAt = (margin: number) => targets.find(({ box }) => rectContains(padRect(box, margin), to))?.worker
      return distance(from, to) < MIN_DISTANCE ? undefined : (findAt(0) ?? findAt(TARGET_MARGIN))
    },
    adjacentTarget: (worker = '', side) => workers.at((workers.indexOf(worker) + side) % workers.length),
    preview(worker, pointer) {
      const trial = worker === undefined ? undefined : findTrial(worker)
      const { placement } = trial ?? {}
      const description = placement
        ? describeUserPlacement(noteLaterCrash(placement, (name) => workers.includes(name)))
        : worker === undefined
          ? say`Drag map task ${task} onto a worker, to see whether the task can read its split locally.`
          : say`Map task ${task} cannot start on worker ${nodeInSentence(worker)} in this run.`
      const boxes = { box: findBox(worker, pointer), masterBox: findBox(placement?.masterChoice, pointer) }
      return {
        description,
        actions: [],
        ghost: <PlacementPreview {...{ task, placement, pointer, figureWidth }} {...boxes} />,
        ...(trial && { onDrop: () => onPlace(trial) }),
      }
    },
  }
}
