import type { World } from '../../../engine/kernel/world.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { allHdfsFileNames } from '../../../protocols/hdfs/namenode/writeLeases.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_CLIENT, type MapReduceState } from '../../../protocols/mapreduce/state.ts'

/** The last block is half full, which shows that a block takes only the space of its data. */
const BLOCKS_OF_NEW_FILE = 2.5

/**
 * Returns "notes.txt", or "notes2.txt" and so on. It also avoids the names in earlier requests, because the
 * namenode may not know a file yet.
 */
export function unusedFileName(world: World<MapReduceState>): string {
  const taken = new Set<unknown>([
    ...allHdfsFileNames(mapReduceClusterOf(world).namenode),
    ...world.operations.map(({ description }) => fieldsOf(description).file),
  ])
  for (let i = 1; ; i++) {
    const name = `notes${i === 1 ? '' : i}.txt`
    if (!taken.has(name)) return name
  }
}

export const createAddFileAction = (world: World<MapReduceState>, { block_bytes }: MapReduceConfig) => ({
  do: 'write' as const,
  client: MAPREDUCE_CLIENT,
  file: unusedFileName(world),
  bytes: Math.ceil(BLOCKS_OF_NEW_FILE * block_bytes),
})
