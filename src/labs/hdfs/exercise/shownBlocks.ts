import { range } from 'd3-array'

/**
 * Returns the indexes of the blocks to show in `slots` rows or boxes. If not all blocks fit, returns the first indexes,
 * then `undefined` for the omitted blocks, and then the last index.
 */
export function listShownBlockIndexes(blockCount: number, slots: number): (number | undefined)[] {
  return blockCount <= slots ? range(blockCount) : [...range(slots - 2), undefined, blockCount - 1]
}
