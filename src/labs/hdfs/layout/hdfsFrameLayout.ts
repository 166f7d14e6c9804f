import type { Frame } from '../../../engine/record/frame.ts'
import type { UnderReplicatedBlock } from '../../../protocols/hdfs/state.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { DrawnMessage } from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import type { FixedBlockPositions } from '../model/reservedSlots.ts'
import { layOutHdfsMessages } from './capsules.ts'
import type { HdfsToggleVisibility } from './datanodeCard.ts'
import { type DatanodeShape, layOutDatanodes } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { layOutFilesAtFixedPositions, layOutNamenodeFiles, type NamenodeFilesLayout } from './namenodeFiles.ts'

/** One row of the re-replication queue. */
interface ReplicationQueueRow {
  readonly lack: UnderReplicatedBlock
  readonly y: number
}

/** Everything that the HDFS figure draws at one step of the run. */
export interface HdfsFigureAtStep {
  readonly viewModel: HdfsViewModel
  readonly layout: HdfsLayout
  readonly toggles: HdfsToggleVisibility
  /** The highlighted block: the block that the user selected, or else the block in the current event. */
  readonly block: string | undefined
  readonly map: NamenodeFilesLayout
  readonly queue: { readonly rows: readonly ReplicationQueueRow[]; readonly rowHeight: number }
  readonly datanodes: readonly DatanodeShape[]
  readonly messages: readonly DrawnMessage<RoundedPolyline>[]
}

export function layOutHdfsFigureAtStep(
  frame: Frame<MapReduceState>,
  viewModel: HdfsViewModel,
  layout: HdfsLayout,
  toggles: HdfsToggleVisibility,
  block: string | undefined,
  slots?: FixedBlockPositions,
): HdfsFigureAtStep {
  const datanodeModels = viewModel.racks.flatMap((rack) => rack.datanodes)
  const datanodes = layOutDatanodes(layout, datanodeModels, toggles, slots)
  return {
    viewModel,
    layout,
    toggles,
    block,
    map:
      (slots && layOutFilesAtFixedPositions(layout, viewModel, slots)) ??
      layOutNamenodeFiles(layout, viewModel.files, viewModel.targetReplicas),
    queue: layOutQueue(viewModel.lacking, layout),
    datanodes,
    messages: layOutHdfsMessages(frame, layout, datanodes, toggles),
  }
}

function layOutQueue(
  lacking: readonly UnderReplicatedBlock[],
  { queue, fontSizes, zoom, isShort }: HdfsLayout,
): HdfsFigureAtStep['queue'] {
  const rowHeight = isShort ? fontSizes.text + 6 * zoom : 31 * zoom
  const top = queue.y + fontSizes.text + (isShort ? 9 : 22) * zoom
  const fits = Math.max(1, Math.floor((queue.y + queue.height - top - (isShort ? 0 : 4 * zoom)) / rowHeight))
  return { rows: lacking.slice(0, fits).map((lack, i) => ({ lack, y: top + i * rowHeight })), rowHeight }
}
