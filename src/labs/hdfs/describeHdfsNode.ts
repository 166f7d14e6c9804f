import type { World } from '../../engine/kernel/world.ts'
import { formatBinarySize } from '../../engine/text/binarySize.ts'
import { findByName } from '../../engine/text/collections.ts'
import { formatCountWithSeparators, formatWithSeparators } from '../../engine/text/plural.ts'
import { MAX_SIMULATED_FILE_CONTENT_BYTES } from '../../protocols/hdfs/fileData.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { describeMapReduceNode } from '../mapreduce/text/statusText.ts'
import type { HdfsViewModel } from './model/hdfsViewModel.ts'

function formatDiskSpace(used: number, disk: number | undefined): string {
  if (used > MAX_SIMULATED_FILE_CONTENT_BYTES) {
    return `, ${formatBinarySize(used)}${disk === undefined ? '' : ` of ${formatBinarySize(disk)}`} used`
  }
  return disk === undefined ? '' : `, ${formatWithSeparators(used)} of ${formatWithSeparators(disk)} bytes used`
}

/** Returns a one-line summary of a node for the HDFS view. */
export function describeHdfsNode(node: string, world: World<MapReduceState>, { datanodes }: HdfsViewModel): string {
  const datanode = findByName(datanodes, node)
  if (datanode === undefined) return describeMapReduceNode(world, node)
  const { blocks, used, disk, silent_s } = datanode
  const stored = formatCountWithSeparators(blocks.filter(({ status }) => status !== 'coming').length, 'block')
  return `${stored}${formatDiskSpace(used, disk)}${silent_s > 0 ? `; no heartbeat for ${silent_s} s` : ''}`
}
