import type { World } from '../../engine/kernel/world.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'
import type { MapReduceState } from '../../protocols/mapreduce/state.ts'
import { describeMapReduceNode } from '../mapreduce/text/statusText.ts'
import type { HdfsViewModel } from './model/hdfsViewModel.ts'

/** Returns a one-line summary of a node for the HDFS view. */
export function describeHdfsNode(node: string, world: World<MapReduceState>, { racks }: HdfsViewModel): string {
  const datanode = racks.flatMap(({ datanodes }) => datanodes).find(({ name }) => name === node)
  if (datanode === undefined) return describeMapReduceNode(world, node)
  const { blocks, used, disk, missed, silent_s } = datanode
  const stored = formatCountWithSeparators(blocks.filter(({ status }) => status !== 'coming').length, 'block')
  const fill = disk === undefined ? '' : `, ${used.toLocaleString('en')} of ${disk.toLocaleString('en')} bytes used`
  return `${stored}${fill}${missed > 0 ? `; no heartbeat for ${silent_s} s` : ''}`
}
