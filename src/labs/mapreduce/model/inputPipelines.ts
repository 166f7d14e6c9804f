import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { type MapReduceClientState, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { fileBlockKey, type InputSplitViewModel } from './inputSplits.ts'

/** The datanodes that an input block passes through. They are drawn beside the first split in that block. */
export interface InputWritePipeline {
  /** The index of the split. */
  readonly split: number
  /**
   * The block's ID in HDFS. `name` identifies the same block by its file and its index in that file (see
   * `fileBlockKey`).
   */
  readonly id: string
  readonly name: string
  readonly replicas: readonly { readonly worker: string; readonly stored: boolean }[]
}

/** Returns the pipelines that are known so far: those of the stored input blocks and of the block being written. */
export function findInputWritePipelines(
  world: World<MapReduceState>,
  client: MapReduceClientState,
  splits: readonly InputSplitViewModel[],
  { block_bytes }: Pick<MapReduceConfig, 'block_bytes'>,
): InputWritePipeline[] {
  const splitOf = new Map<string, number>()
  for (const { file, offset, index } of splits) {
    const name = fileBlockKey(file, Math.floor(offset / block_bytes))
    if (!splitOf.has(name)) splitOf.set(name, index)
  }
  const found: InputWritePipeline[] = []
  const add = (file: string, index: number, id: string, workers: readonly string[]) => {
    const name = fileBlockKey(file, index)
    const split = splitOf.get(name)
    if (split === undefined || workers.length === 0) return
    const { hosts } = splits[split] as InputSplitViewModel
    const replicas = workers.map((worker) => ({ worker, stored: hosts.includes(worker) }))
    found.push({ split, id, name, replicas })
  }
  const namenode = world.state(NAMENODE)
  const files = namenode?.role === 'namenode' ? namenode.files : {}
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
