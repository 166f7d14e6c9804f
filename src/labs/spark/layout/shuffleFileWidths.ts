import { sum } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { LineageOfWholeRun } from '../model/lineageModel.ts'
import { type RddColumnOrPlaceholder, totalWidthOfLineageColumns } from './visibleColumns.ts'

/** The space between a partition and its shuffle file. */
export const SHUFFLE_FILE_GAP = 6
/** The width of a shuffle file that does not show its records. */
export const COLLAPSED_SHUFFLE_FILE_WIDTH = 9
/** The minimum width of a shuffle file that shows its records. It leaves space for the title "Shuffle file". */
const MIN_OPEN_FILE_WIDTH = 72
/** The height that a block needs for one line of text. */
const MIN_OPEN_BLOCK_PITCH = 16

/** Returns the width that a shuffle file adds to the gap after its column. */
export const extraWidthOfShuffleFile = (fileWidth: number | undefined): number =>
  fileWidth === undefined ? 0 : fileWidth - COLLAPSED_SHUFFLE_FILE_WIDTH

/**
 * Returns, for each column, the width that its shuffle files need to show their records. Returns an empty list if any
 * shuffle file has too little space for its records.
 */
export function widthsOfExpandedShuffleFiles(
  slots: readonly RddColumnOrPlaceholder[],
  { shuffleBlockTexts }: LineageOfWholeRun,
  { width, boxHeight }: { width: number; boxHeight: number },
): (number | undefined)[] {
  if (slots.some(({ isFold }) => isFold)) return []
  const columns = slots.flatMap((slot) => slot.columns)
  const shuffles = columns.flatMap(({ rdd, dependencies }) =>
    dependencies.flatMap((dependency) => (dependency.kind === 'shuffle' ? { ...dependency, reader: rdd } : [])),
  )
  if (shuffles.some(({ reader }) => boxHeight / reader.partitions < MIN_OPEN_BLOCK_PITCH)) return []
  const widths = columns.map(({ rdd }) => {
    const texts = shuffleBlockTexts.get(shuffles.find(({ parent }) => parent === rdd.id)?.shuffle ?? null)
    return texts?.reduce((max, text) => Math.max(max, estimateTextWidth(text, 13, 'code') + 12), MIN_OPEN_FILE_WIDTH)
  })
  const total = totalWidthOfLineageColumns(slots) + sum(widths, extraWidthOfShuffleFile)
  return total <= width ? widths : []
}
