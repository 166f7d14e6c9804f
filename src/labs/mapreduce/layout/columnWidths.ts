/** The columns that hold boxes. The shuffle lies between the partitions and the reducers. */
export const JOB_COLUMNS = ['split', 'map', 'partition', 'reduce', 'output'] as const

export type JobColumn = (typeof JOB_COLUMNS)[number]

/** The relative width of each column, and of the gap after it. */
export type JobColumnWidths = Readonly<Record<JobColumn, { readonly width: number; readonly gap: number }>>

/** The kind of data in a job: words and counts, a list of pairs, or the results of custom functions. */
export type JobDataKind = 'words' | 'pairs' | 'custom'

/**
 * The column widths are designed for a figure of this width, at which 13 px text fits. A wider figure scales its
 * columns and text proportionally.
 */
export const NOMINAL_JOB_FIGURE_WIDTH_PX = 784

function widths(
  [split, map, partition, reduce, output]: readonly [number, number, number, number, number],
  shuffle: number,
  gap = 10,
): JobColumnWidths {
  return {
    split: { width: split, gap },
    map: { width: map, gap },
    partition: { width: partition, gap: shuffle },
    reduce: { width: reduce, gap },
    output: { width: output, gap: 0 },
  }
}

/** The widths for a stage that is too small to show the pairs that map emits. */
export const COMPACT_JOB_COLUMN_WIDTHS = widths([130, 124, 200, 220, 120], 116, 20)

/** The widths for a job without reducers, in which each map task writes an output file. */
export const MAP_ONLY_COLUMN_WIDTHS = widths([220, 300, 0, 0, 240], 0)

const WIDTHS: Readonly<Record<JobDataKind, JobColumnWidths>> = {
  words: widths([84, 194, 182, 156, 78], 60),
  pairs: widths([64, 186, 162, 184, 74], 84),
  custom: widths([100, 155, 159, 164, 120], 56),
}

/** The split column is wider when each split lists the workers that store it. */
const WORDS_WITH_NODES = widths([106, 190, 164, 156, 78], 60)

export const chooseJobColumnWidths = (content: JobDataKind, hasNodes: boolean): JobColumnWidths =>
  content === 'words' && hasNodes ? WORDS_WITH_NODES : WIDTHS[content]
