import { group } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceClientState, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { fileBlockKey, type InputSplitViewModel } from './inputSplits.ts'
import { hdfsBlocksByFile } from './nodeStates.ts'

/** The datanodes that an input block passes through. They are drawn beside the first split in that block. */
export interface InputWritePipeline {
  /** The index of the split. */
  readonly split: number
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
  const add = (file: string, index: number, workers: readonly string[]) => {
    const split = splitsByBlock.get(fileBlockKey(file, index))?.[0]
    if (split === undefined || workers.length === 0) return
    const replicas = workers.map((worker) => ({ worker, stored: split.hosts.includes(worker) }))
    found.push({ split: split.index, replicas })
  }
  const files = hdfsBlocksByFile(world)
  for (const { name } of client.input) {
    if (!Object.hasOwn(files, name)) continue
    for (const [index, { replicas }] of (files[name] ?? []).entries()) add(name, index, replicas)
  }
  const { write } = client
  if (write !== null && !Object.hasOwn(files, write.file)) {
    for (const [index, { replicas }] of write.stored.entries()) add(write.file, index, replicas)
    if (write.phase === 'send') add(write.file, write.index, write.pipeline)
  }
  return found
}
