import type { Frame } from '../../../engine/record/frame.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { HdfsViewModel } from './hdfsViewModel.ts'

/**
 * Removes the locations on datanodes that have sent no block report since the namenode's latest crash. A real namenode
 * keeps locations only in memory, so it knows no others.
 */
export function keepReportedLocations(
  { recording, cursor }: Frame<MapReduceState>,
  viewModel: HdfsViewModel,
): HdfsViewModel {
  const reporters = new Set<unknown>()
  for (let index = cursor; index > 0; index--) {
    const step = recording.step(index)
    if (step?.node !== NAMENODE) continue
    if (step.kind === 'message' && (step.input as MapReduceMessage).kind === 'heartbeat') reporters.add(step.from)
    if (step.kind !== 'crash') continue
    const blocks = viewModel.blocks.map((block) => ({
      ...block,
      locations: block.locations.filter(({ datanode }) => reporters.has(datanode)),
    }))
    return { ...viewModel, blocks }
  }
  return viewModel
}
