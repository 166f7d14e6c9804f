import type { World } from '../../../engine/kernel/world.ts'
import type { NamenodeState } from '../../../protocols/hdfs/state.ts'
import { NAMENODE } from '../../../protocols/mapreduce/constants.ts'
import type { MapReduceClientState, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'

export function findClientState(world: World<MapReduceState>): MapReduceClientState | undefined {
  const client = world.state(MAPREDUCE_CLIENT)
  return client?.role === 'client' ? client : undefined
}

export function findNamenodeState(world: World<MapReduceState>): NamenodeState | undefined {
  const namenode = world.state(NAMENODE)
  return namenode?.role === 'namenode' ? namenode : undefined
}

/** Returns the blocks of each complete HDFS file, by file name. */
export const hdfsBlocksByFile = (world: World<MapReduceState>): NamenodeState['files'] =>
  findNamenodeState(world)?.files ?? {}
