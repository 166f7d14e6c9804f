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
import { isOffered } from './controls/isOffered.ts'
import { createAddFileAction } from './controls/newFile.ts'
import { placeAddDatanodeButton, placeAddFileButton } from './layout/addButtons.ts'
import { type HdfsFigureAtStep, type HdfsFigureToggle, layOutHdfsFigureAtStep } from './layout/hdfsFrameLayout.ts'
import { layOutHdfsFigure } from './layout/hdfsLayout.ts'
import { layOutReplicaCallouts } from './layout/replicaCallouts.ts'
import { listFileStrips } from './model/fileStrips.ts'
import { buildHdfsViewModel, type HdfsViewModel } from './model/hdfsViewModel.ts'
import { explainReplicasOfBlock } from './model/placementReasons.ts'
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

/** Removes the lines and labels that the reasons for a block's replicas replace. A message in flight keeps its path. */
function withClearCorridor(figure: HdfsFigureAtStep): HdfsFigureAtStep {
  const hops = figure.messages.every(({ small }) => small) ? [] : figure.hops
  return { ...figure, hops, hopNumbers: [], links: [], heartbeatLines: [], captions: [], roles: new Map() }
}

/** The belief card counts the seconds without a heartbeat. The figure then shows only the truth. */
const withoutSilence = (viewModel: HdfsViewModel): HdfsViewModel => ({
  ...viewModel,
  datanodes: viewModel.datanodes.map((datanode) => ({ ...datanode, silent_s: 0 })),
})

/**
 * Lays out the namenode's metadata above the racks and their datanodes, or else chooses a diagram.
 *
 * @param followedBlock the block to shade while the user has selected no block.
 * @param hasLimitedMoves whether a task or a challenge decides what the user may do.
 * @param hasBeliefCard whether the namenode's beliefs are shown beside the figure.
 */
export function buildHdfsScene(
  input: HdfsSceneInput,
  followedBlock?: BlockId,
  hasLimitedMoves = false,
  hasBeliefCard = false,
) {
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
    isBesideBeliefs: hasBeliefCard && !toggles.durability,
  })
  const slots = recording.complete
    ? getOrCompute(slotsOfRuns, recording, () => reserveBlockPositionsForRun(recording, config))
    : undefined
  const highlighted = toggles.highlight ? viewModel : { ...viewModel, currentBlocks: [] }
  const shown = hasBeliefCard ? withoutSilence(highlighted) : highlighted
  const chosenBlock = blocks.find((id) => id === chosen)
  const figure = layOutHdfsFigureAtStep(frame, shown, layout, toggles, chosenBlock ?? followedBlock, slots)
  const showsReasons = chosenBlock !== undefined && toggles.reasons && !input.keyStep?.isQuestion
  const callouts = showsReasons
    ? layOutReplicaCallouts(layout, explainReplicasOfBlock(frame, viewModel, chosenBlock))
    : []
  const canAdd = input.canEdit && !hasLimitedMoves
  const canAddFile =
    canAdd &&
    toggles.client &&
    config.input === undefined &&
    isOffered(createAddFileAction(frame, config), frame, config)
  return {
    kind: 'racks',
    space,
    blocks,
    chosen,
    isAnimating: input.isAnimating,
    // A task asks for a click on a datanode, and its blocks and its rack would catch that click.
    canSelectParts: input.taskSubjects === undefined,
    placement: toggles.placement ? summarizeFirstBlockPlacement(viewModel, recording) : undefined,
    ...(callouts.length > 0 ? withClearCorridor(figure) : figure),
    callouts,
    frame,
    addFileButton: canAddFile ? placeAddFileButton(layout, figure.clientHost !== undefined) : undefined,
    addDatanodeButtons:
      canAdd && toggles.racks && isOffered({ do: 'addWorker' }, frame, config)
        ? new Map(layout.racks.map(({ name, label }) => [name, placeAddDatanodeButton(label)]))
        : undefined,
  } as const
}
