import { createArray } from '../text/collections.ts'

/** The part of a file that one map task reads. */
export interface InputSplitByteRange {
  readonly offset: number
  readonly length: number
}

/** As in Hadoop, the last split of a file may be up to 10% larger than the split size. */
export const MAX_LAST_SPLIT_SIZE_RATIO = 1.1

/** Returns the number of splits for a file of this size. An empty file has one split, as in Hadoop. */
export function countInputSplits(bytes: number, splitBytes: number): number {
  let fullSplits = Math.max(0, Math.floor(bytes / splitBytes) - 1)
  while ((bytes - fullSplits * splitBytes) / splitBytes > MAX_LAST_SPLIT_SIZE_RATIO) fullSplits++
  return fullSplits + 1
}

/** Returns the splits for a file of this size, like Hadoop's `FileInputFormat.getSplits`. */
export function inputSplitRanges(bytes: number, splitBytes: number): InputSplitByteRange[] {
  const count = countInputSplits(bytes, splitBytes)
  return createArray(count, (i) => {
    const offset = i * splitBytes
    return { offset, length: i === count - 1 ? bytes - offset : splitBytes }
  })
}
