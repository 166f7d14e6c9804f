import { group } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceClientState, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { fileBlockKey, type InputSplitViewModel } from './inputSplits.ts'
import { hdfsBlocksByFile } from './nodeStates.ts'

/** The datanodes that an input block passes through. They are drawn beside the first split in that block. */
export interface InputWritePipeline {
  /** The index of the split. */
  readonly split: number
  /** The block's ID in HDFS. */
  readonly id: string
  /** The block's file and its index in that file, as returned by `fileBlockKey`. */
  readonly name: string
  readonly replicas: readonly { readonly worker: string; readonly stored: boolean }[]
}

/** Returns the pipelines that are known so far: those of the stored input blocks and of the block being written. */
export function findInputWritePipelines(
  world: World<MapReduceState>,
  client: MapReduceClientState,
  splits: readonly InputSplitViewModel[],
  blockBytes: number,
): InputWritePipeline[] {
  const splitsByBlock = group(splits, ({ file, offset }) => fileBlockKey(file, Math.floor(offset / blockBytes)))
  const found: InputWritePipeline[] = []
  const add = (file: string, index: number, id: string, workers: readonly string[]) => {
    const name = fileBlockKey(file, index)
    const split = splitsByBlock.get(name)?.[0]
    if (split === undefined || workers.length === 0) return
    const replicas = workers.map((worker) => ({ worker, stored: split.hosts.includes(worker) }))
    found.push({ split: split.index, id, name, replicas })
  }
  const files = hdfsBlocksByFile(world)
  for (const { name } of client.input) {
    if (!Object.hasOwn(files, name)) continue
    for (const [index, { id, replicas }] of (files[name] ?? []).entries()) add(name, index, id, replicas)
  }
  const { write } = client
  if (write !== null && !Object.hasOwn(files, write.file)) {
    for (const [index, { id, replicas }] of write.stored.entries()) add(write.file, index, id, replicas)
    if (write.phase === 'send') add(write.file, write.index, write.block ?? '', write.pipeline)
  }
  return found
}
