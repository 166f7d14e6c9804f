import type { Recording } from '../../engine/record/recording.ts'
import { distinctItems, idsOfItems } from '../../engine/text/collections.ts'
import { getOrCompute } from '../../protocols/collections.ts'
import type { BlockId } from '../../protocols/hdfs/state.ts'
import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { createChartSpace, createFigureSpace, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { type HdfsFigureToggle, layOutHdfsFigureAtStep } from './layout/hdfsFrameLayout.ts'
import { layOutHdfsFigure } from './layout/hdfsLayout.ts'
import { listFileStrips } from './model/fileStrips.ts'
import { buildHdfsViewModel, type HdfsViewModel } from './model/hdfsViewModel.ts'
import { type ReservedBlockPositions, reserveBlockPositionsForRun } from './model/reservedSlots.ts'
import { hasCompletePipeline, summarizeFirstBlockPlacement } from './model/tradeOffs.ts'

type DiagramToggle = 'repair' | 'race' | 'blockSize' | 'cluster'
type HdfsToggle = HdfsFigureToggle | DiagramToggle | 'client' | 'namenode' | 'highlight' | 'placement'
export type HdfsSceneInput = SceneInput<MapReduceState, MapReduceConfig, HdfsToggle>

export type HdfsRacksScene = Extract<ReturnType<typeof buildHdfsScene>, { kind: 'racks' }>

/** In a box that is larger than this, the whole figure grows in proportion. */
const NOMINAL_SIZE = { width: 1366, height: 552 }
const PLACEMENT_BOARD_HEIGHT = 76

const getViewModel = memoizeLast(buildHdfsViewModel)
const slotsOfRuns = new WeakMap<Recording<MapReduceState>, ReservedBlockPositions | undefined>()

/** Returns the chart or diagram that replaces the racks, if one is on and has something to show. */
function chooseDiagram(input: HdfsSceneInput, viewModel: HdfsViewModel) {
  const { toggles, box } = input
  if (toggles.repair) return { kind: 'repair', failure: toggles.diskFailure ? 'disk failed' : 'crashed' } as const
  if (toggles.race && hasCompletePipeline(input)) return { kind: 'race' } as const
  const file = toggles.blockSize && listFileStrips(viewModel).find(({ bytes }) => bytes)
  if (file) return { kind: 'blockSize', file } as const
  return toggles.cluster && !isNarrowBox(box) ? ({ kind: 'cluster' } as const) : undefined
}

/**
 * Lays out the namenode's metadata above the racks and their datanodes, or else chooses a diagram.
 *
 * @param followedBlock the block to shade while the user has selected no block.
 */
export function buildHdfsScene(input: HdfsSceneInput, followedBlock?: BlockId) {
  const { frame, recording, config, box, textScale, toggles, chosen } = input
  // A key step that an author wrote for the end sums up the run.
  const viewModel = getViewModel(frame, config, !frame.next && input.keyStep?.isDerived === false)
  const blocks = distinctItems(viewModel.datanodes.flatMap((datanode) => idsOfItems(datanode.blocks)))
  const diagram = chooseDiagram(input, viewModel)
  if (diagram) return { ...diagram, viewModel, blocks, space: createChartSpace(input) }

  const bottom = toggles.placement ? PLACEMENT_BOARD_HEIGHT * textScale : 0
  const zoom = clamp((box.height - bottom) / NOMINAL_SIZE.height, textScale, box.width / NOMINAL_SIZE.width)
  const space = createFigureSpace(box, zoom, { bottom })
  const layout = layOutHdfsFigure(space, viewModel.racks, {
    hasNamenode: toggles.namenode,
    hasClient: toggles.client,
    hasTableFooter: toggles.durability,
  })
  const slots = recording.complete
    ? getOrCompute(slotsOfRuns, recording, () => reserveBlockPositionsForRun(recording, config))
    : undefined
  const shown = toggles.highlight ? viewModel : { ...viewModel, currentBlocks: [] }
  const block = blocks.find((id) => id === chosen) ?? followedBlock
  return {
    kind: 'racks',
    space,
    blocks,
    chosen,
    isAnimating: input.isAnimating,
    // A task asks for a click on a datanode, and its blocks cover most of its card.
    canSelectReplicas: input.taskSubjects === undefined,
    placement: toggles.placement ? summarizeFirstBlockPlacement(viewModel, recording) : undefined,
    ...layOutHdfsFigureAtStep(frame, shown, layout, toggles, block, slots),
  } as const
}
