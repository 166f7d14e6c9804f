/** Chooses the blocks for `slots` rows or boxes: all blocks if they fit, or else the first blocks, a gap and the last. */
export function listShownBlockIndexes(blockCount: number, slots: number): (number | undefined)[] {
  const first = (length: number) => Array.from({ length }, (_, index) => index)
  return blockCount <= slots ? first(blockCount) : [...first(slots - 2), undefined, blockCount - 1]
}
