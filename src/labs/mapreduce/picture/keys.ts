import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { KeyValuePair, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { outputPictures } from './outputs.ts'
import { shapeOf } from './picture.ts'

/** Returns the words in the output with their counts, most frequent first. Empty until there is output. */
export function keysOf(world: World<MapReduceState>, config: MapReduceConfig): readonly KeyValuePair[] {
  const { reducers } = shapeOf(world, config)
  const outputs = outputPictures(world, Array(reducers).fill(false), true)
  return outputs
    .flatMap(({ pairs }) => pairs)
    .sort(([a, x], [b, y]) => Number(y) - Number(x) || (a < b ? -1 : a > b ? 1 : 0))
}
