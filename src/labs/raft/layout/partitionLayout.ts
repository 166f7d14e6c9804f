import { sort } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import {
  areSeparatedByPartition,
  groupMembershipsOfNodes,
  hasOverlappingGroups,
  type NetworkPartition,
} from '../../../engine/network/partition.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { RaftLayout, RaftNodePositionAndSize } from './raftLayout.ts'

/**
 * Returns the y coordinates of the lines that show a network partition between the rows. Lines are enough only if each
 * group's nodes are in adjacent rows. Otherwise `sides` gives each node a group number to display, unless there are
 * only two sides, of which the stage outlines one.
 */
export function layOutRaftPartition(
  partition: NetworkPartition | undefined,
  { nodes: seats, top, rowHeight }: RaftLayout,
): { lines: number[]; sides: (RaftNodePositionAndSize & { side: string })[]; needsOutlines?: boolean } {
  const nodes = sort(seats, ([, { row }]) => row)
  if (partition !== undefined && hasOverlappingGroups(partition)) {
    // If a node belongs to several groups of the partition, no line can separate the groups. Each node is then labeled
    // with the numbers of its groups.
    const numbersOf = (name: Address) =>
      groupMembershipsOfNodes(partition)
        .get(name)
        ?.map((group) => group + 1)
        .join(',') ?? '✕'
    return { lines: [], sides: nodes.map(([name, box]) => ({ ...box, side: numbersOf(name) })) }
  }
  const firsts = nodes.map(([name]) => nodes.findIndex(([other]) => !areSeparatedByPartition(partition, name, other)))
  const groups = distinctItems(firsts)
  const sides = nodes.map(([, box], i) => ({ ...box, side: String(groups.indexOf(firsts[i] as number) + 1) }))
  const turns = sides.filter(({ side }, i) => i > 0 && side !== sides[i - 1]?.side)
  const between = turns.filter((turn) => sides.find(({ row }) => row === turn.row) === turn)
  const isPlain = turns.length === groups.length - 1 && between.length === turns.length
  if (!isPlain && groups.length === 2) return { lines: [], sides: [], needsOutlines: true }
  return { lines: between.map(({ row }) => top + row * rowHeight), sides: isPlain ? [] : sides }
}
