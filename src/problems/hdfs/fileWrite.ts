import { range, sum } from 'd3-array'
import * as v from 'valibot'
import { sumOfField } from '../../protocols/collections.ts'
import { chooseReplicaTargets } from '../../protocols/hdfs/namenode/replicaPlacement.ts'
import { mapReduceConfigSchema } from '../../protocols/mapreduce/config.ts'
import { createInitialNamenodeState } from '../../protocols/mapreduce/initialNodes.ts'

export interface DatanodeInRack {
  readonly name: string
  readonly rack: string
}

export interface HdfsSystem {
  /** Their order determines the placement. */
  readonly datanodes: readonly DatanodeInRack[]
  readonly blockBytes: number
  readonly replication: number
}

/** One file that is written to an empty cluster. */
export interface HdfsFileWriteParameters extends HdfsSystem {
  readonly fileBytes: number
  /** The node that writes the file: `client`, or the name of a datanode. */
  readonly writer: string
}

export interface HdfsFilePlacement {
  readonly blockCount: number
  readonly lastBlockBytes: number
  /** The replication factor, limited to the number of datanodes. */
  readonly replicasPerBlock: number
  readonly storedBytes: number
  readonly datanodes: readonly (DatanodeInRack & { readonly replicaCount: number; readonly bytes: number })[]
  /** Returns a block by its position in the file, from 0. Its replicas are in pipeline order. */
  blockAt(index: number): { readonly bytes: number; readonly replicas: readonly string[] }
}

/** Returns the datanodes w1, w2, … in the racks r1, r2, … */
export function createDatanodesInRacks(racks: number, datanodesPerRack: number): DatanodeInRack[] {
  return range(racks * datanodesPerRack).map((i) => ({
    name: `w${i + 1}`,
    rack: `r${Math.floor(i / datanodesPerRack) + 1}`,
  }))
}

export const configOfHdfsSystem = ({ blockBytes, replication, datanodes }: HdfsSystem) => ({
  block_bytes: blockBytes,
  replication,
  workers: datanodes,
})

/**
 * Returns the write pipelines (lists of datanodes) of the first blocks. The namenode chooses datanodes round robin, so
 * later blocks repeat these pipelines in order.
 */
function findRepeatingPipelines(write: HdfsFileWriteParameters): string[][] {
  const namenode = createInitialNamenodeState(v.parse(mapReduceConfigSchema, configOfHdfsSystem(write)))
  const request = { source: write.writer, has: [], count: write.replication, bytes: write.blockBytes, excluded: [] }
  const start = namenode.nextDatanode
  const pipelines: string[][] = []
  do pipelines.push(chooseReplicaTargets(namenode, request).map(({ datanode }) => datanode))
  while (namenode.nextDatanode !== start)
  return pipelines
}

/** Computes the blocks, placement and storage of a file. The running time does not depend on the number of blocks. */
export function placeHdfsFile(write: HdfsFileWriteParameters): HdfsFilePlacement {
  const { fileBytes, blockBytes } = write
  const pipelines = findRepeatingPipelines(write)
  const blockCount = Math.ceil(fileBytes / blockBytes)
  const blockAt = (index: number) => ({
    bytes: Math.min(blockBytes, fileBytes - index * blockBytes),
    replicas: pipelines[index % pipelines.length] ?? [],
  })
  const last = blockAt(blockCount - 1)
  const datanodes = write.datanodes.map((datanode) => {
    const replicaCount = sum(pipelines, (pipeline, i) =>
      pipeline.includes(datanode.name) ? Math.ceil((blockCount - i) / pipelines.length) : 0,
    )
    const unusedBytes = last.replicas.includes(datanode.name) ? blockBytes - last.bytes : 0
    return { ...datanode, replicaCount, bytes: replicaCount * blockBytes - unusedBytes }
  })
  return {
    blockCount,
    lastBlockBytes: last.bytes,
    replicasPerBlock: last.replicas.length,
    storedBytes: sumOfField(datanodes, 'bytes'),
    datanodes,
    blockAt,
  }
}

/** Several files of the same size. */
export interface HdfsFileGroup {
  readonly count: number
  readonly fileBytes: number
}

/** Places one file of each group, and adds up all files. Each file has blocks of its own. */
export function placeHdfsFiles(write: Omit<HdfsFileWriteParameters, 'fileBytes'>, groups: readonly HdfsFileGroup[]) {
  const files = groups.map((group) => ({ ...group, ...placeHdfsFile({ ...write, fileBytes: group.fileBytes }) }))
  return {
    files,
    fileCount: sumOfField(files, 'count'),
    blockCount: sum(files, ({ count, blockCount }) => count * blockCount),
    storedBytes: sum(files, ({ count, storedBytes }) => count * storedBytes),
  }
}
