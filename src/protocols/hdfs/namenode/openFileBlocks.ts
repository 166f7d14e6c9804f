// The namenode repairs the finished blocks of a file that a user is still writing, like those of a complete file. It
// skips only the last block, because its pipeline may still be filling it (Hadoop's `scheduleReconstruction`).

import { distinctItems } from '../../../engine/text/collections.ts'
import type { BlockId, BlockInfo, NamenodeState } from '../state.ts'
import { findBlockById } from './blockIndex.ts'
import { liveDatanodesOfBlock } from './blockMetadata.ts'
import { acknowledgedBlocks } from './writeLeases.ts'

/** Returns the name and the finished blocks of each file that a user is writing. */
export const listFinishedBlocksOfOpenFiles = (n: NamenodeState): [string, readonly BlockInfo[]][] =>
  Object.values(n.open).flatMap(({ lease, ...open }): [string, readonly BlockInfo[]][] =>
    lease === undefined ? [] : [[open.file, acknowledgedBlocks({ ...open, lease })]],
  )

/** Finds a block of a complete file, or a finished block of an open file. */
export function findRepairableBlock(n: NamenodeState, block: BlockId): BlockInfo | undefined {
  for (const { blocks, lease } of Object.values(n.open)) {
    const entry = blocks.at(-1) === block ? undefined : lease?.blocks[blocks.indexOf(block)]
    if (entry !== undefined) return { id: block, bytes: entry.bytes, replicas: [...entry.targets] }
  }
  return findBlockById(n, block)?.info
}

/** Records a new replica if the block belongs to an open file. */
export function addReplicaToOpenFile(n: NamenodeState, block: BlockId, datanode: string): void {
  for (const { blocks, lease } of Object.values(n.open)) {
    const entry = lease?.blocks[blocks.indexOf(block)]
    if (entry === undefined || entry.targets.includes(datanode)) continue
    entry.targets = [...entry.targets, datanode]
    entry.reportedBy = distinctItems([...entry.reportedBy, datanode])
    if (lease?.reserved) lease.reserved[datanode] = (lease.reserved[datanode] ?? 0) + entry.bytes
  }
}

/** Whether the last block of an open file has fewer than `wanted` live datanodes. Its repair has to wait. */
export const hasUnderReplicatedLastBlock = (n: NamenodeState, wanted: number): boolean =>
  Object.values(n.open).some(({ lease }) => {
    const last = lease?.blocks.at(-1)
    return last !== undefined && liveDatanodesOfBlock(n, { replicas: last.targets }).length < wanted
  })

/** Adds the replicas that were made while the file was open, which its writer does not know. */
export function withReportedReplicas(n: NamenodeState, writer: string, blocks: readonly BlockInfo[]): BlockInfo[] {
  const open = n.open[writer]
  return blocks.map((info, index) => {
    const reportedBy = open?.blocks[index] === info.id ? (open.lease?.blocks[index]?.reportedBy ?? []) : []
    return { ...info, replicas: distinctItems([...info.replicas, ...reportedBy]) }
  })
}
