import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { MessageDrawingModel } from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import type { ReservedBlockPositions } from '../model/reservedSlots.ts'
import { layOutHdfsMessages } from './capsules.ts'
import type { HdfsViewToggles } from './datanodeCard.ts'
import { type DatanodeShape, layOutDatanodes } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { layOutFilesAtReservedPositions, layOutNamenodeFiles, type NamenodeFilesLayout } from './namenodeFiles.ts'

/** Everything that the HDFS figure draws at one step of the run. */
export interface HdfsFigureAtStep {
  readonly viewModel: HdfsViewModel
  readonly layout: HdfsLayout
  readonly toggles: HdfsViewToggles
  /** The highlighted block: the block that the user selected, or else the block in the current event. */
  readonly block: string | undefined
  readonly map: NamenodeFilesLayout
  readonly datanodes: readonly DatanodeShape[]
  readonly messages: readonly MessageDrawingModel<RoundedPolyline>[]
}

export function layOutHdfsFigureAtStep(
  frame: Frame<MapReduceState>,
  viewModel: HdfsViewModel,
  layout: HdfsLayout,
  toggles: HdfsViewToggles,
  block: string | undefined,
  slots?: ReservedBlockPositions,
): HdfsFigureAtStep {
  const datanodes = layOutDatanodes(layout, viewModel.datanodes, toggles, slots)
  return {
    viewModel,
    layout,
    toggles,
    block,
    map:
      (slots && layOutFilesAtReservedPositions(layout, viewModel, slots)) ??
      layOutNamenodeFiles(layout, viewModel.files, viewModel.targetReplicas),
    datanodes,
    messages: layOutHdfsMessages(frame, layout, datanodes, toggles),
  }
}
