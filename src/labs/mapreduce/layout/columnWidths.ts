import { sum } from 'd3-array'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { JobFocus } from '../model/jobPhase.ts'

/**
 * The columns from left to right. `combined` summarizes the combiner while `partition` is part of the shuffle, `lanes`
 * is the space that the shuffled pairs cross, and `result` holds the results of reduce.
 */
export const JOB_COLUMNS = ['split', 'map', 'combined', 'partition', 'lanes', 'reduce', 'result', 'output'] as const

export type JobColumn = (typeof JOB_COLUMNS)[number]

/** The kind of data in a job: words and counts, a list of pairs, or the results of custom functions. */
export type JobDataKind = 'words' | 'pairs' | 'custom'

export function jobDataKindOf({ job, input }: MapReduceConfig): JobDataKind {
  if (job !== 'wordcount') return 'custom'
  return input !== undefined && 'pairs' in input ? 'pairs' : 'words'
}

export interface JobColumnExtent {
  readonly x: number
  /** The width is 0 if the column is hidden. */
  readonly width: number
  /** Whether the column shows its keys and values. A folded column shows only a summary. */
  readonly isOpen: boolean
}

interface ColumnPlan {
  /** Each open column has a width that it needs, and a share of the space that is left. */
  readonly open: Partial<Record<JobColumn, readonly [needed: number, share: number]>>
  /** The folded columns, in the order in which they are hidden when space is short. */
  readonly folded: readonly JobColumn[]
}

const PLANS: Readonly<Record<JobFocus | 'shortResults' | 'allPhases' | 'mapOnly' | 'tiles', ColumnPlan>> = {
  input: {
    open: { split: [200, 0.35], map: [200, 0.35] },
    folded: ['result', 'output', 'reduce', 'lanes', 'partition'],
  },
  map: {
    open: { split: [110, 0.18], map: [191, 0.45], partition: [176, 0.37] },
    folded: ['result', 'output', 'reduce', 'lanes'],
  },
  shuffle: {
    open: { partition: [176, 0.18], lanes: [220, 0.66], reduce: [176, 0.16] },
    folded: ['combined', 'split', 'result', 'output', 'map'],
  },
  output: {
    open: { reduce: [210, 0.35], result: [100, 0.35], output: [120, 0.3] },
    folded: ['split', 'map', 'partition', 'lanes'],
  },
  shortResults: {
    open: { reduce: [200, 0.6], result: [86, 0], output: [144, 0.4] },
    folded: ['split', 'map', 'partition', 'lanes'],
  },
  allPhases: {
    open: { split: [92, 0.15], map: [114, 0.3], partition: [114, 0.25], reduce: [156, 0.2], result: [68, 0.4] },
    folded: ['output', 'lanes'],
  },
  mapOnly: { open: { split: [100, 0.3], map: [140, 0.4], output: [110, 0.3] }, folded: [] },
  tiles: { open: { map: [170, 0.55], lanes: [90, 0.1], reduce: [100, 0.35] }, folded: [] },
}

const FOLDED_WIDTHS: Readonly<Record<JobColumn, number>> = {
  split: 104,
  map: 80,
  combined: 80,
  partition: 80,
  lanes: 70,
  reduce: 134,
  result: 62,
  output: 70,
}

/** The lanes also get some of the spare width in the other phases, because they show the shape of the whole job. */
const FOLDED_LANES_SHARE = 0.45

/** Custom functions emit longer keys and values than word count, and a list of pairs has shorter ones. */
const CONTENT_WIDTH_FACTORS: Readonly<Record<JobDataKind, number>> = { words: 1, pairs: 0.8, custom: 1.4 }

/** Returns the columns that the toggles remove from the figure. */
export const listHiddenJobColumns = (showsMapOutput: boolean, showsReducers: boolean): JobColumn[] => [
  ...(showsMapOutput ? [] : (['combined', 'partition'] as const)),
  ...(showsReducers ? [] : (['lanes', 'reduce', 'result', 'output'] as const)),
]

interface ColumnOptions {
  readonly hidden: readonly JobColumn[]
  readonly plan: keyof typeof PLANS
  readonly content: JobDataKind
  readonly hasCombiner: boolean
  readonly gap: number
  /** The space before the first column, for the names of the workers. */
  readonly indent: number
  /** The additional space between a split and its map task, for the arrow of the read. */
  readonly readGap: number
}

/** Divides a width among the columns. The open columns get all the space that the folded columns leave. */
export function layOutJobColumns(
  width: number,
  { plan, hidden, content, hasCombiner, gap, indent, readGap }: ColumnOptions,
): Record<JobColumn, JobColumnExtent> {
  const open = { ...PLANS[plan].open }
  for (const column of hidden) delete open[column]
  // Without the results of reduce, the file is the only place that shows them.
  if (open.output && open.reduce && !open.result) open.output = open.reduce
  const neededBy = (column: JobColumn) => {
    const needed = open[column]?.[0] ?? 0
    if (column === 'lanes') return Math.min(needed, width * 0.26)
    // A list of pairs has a large font, so a reducer needs more width for the values of one key.
    // Without a combiner, a key also has more values.
    const hasLongLists = content === 'pairs' || (plan === 'shuffle' && !hasCombiner)
    return needed * CONTENT_WIDTH_FACTORS[hasLongLists && column === 'reduce' ? 'custom' : content]
  }
  const needed = sum(JOB_COLUMNS, neededBy)
  const folded = PLANS[plan].folded.filter(
    (column) => !hidden.includes(column) && (column !== 'combined' || (hasCombiner && content !== 'pairs')),
  )
  const spaceForRead = () => (open.split || folded.includes('split') ? readGap : 0)
  const spaceForOpen = () =>
    width -
    indent -
    spaceForRead() -
    gap * (Object.keys(open).length - 1) -
    sum(folded, (column) => FOLDED_WIDTHS[column] + gap)
  while (folded.length > 0 && spaceForOpen() < needed) {
    const dropped = folded.shift()
    // Without the boxes at one of their ends, the lanes would be an empty column.
    if ((dropped === 'partition' || dropped === 'reduce') && folded[0] === 'lanes') folded.shift()
  }
  const spare = spaceForOpen() - needed
  const shareOf = (column: JobColumn) => {
    if (spare < 0) return neededBy(column)
    const share = open[column]?.[1] ?? (column === 'lanes' && folded.includes(column) ? FOLDED_LANES_SHARE : 0)
    // The long values of a custom job need the spare width more than the lanes do.
    return column === 'lanes' && content === 'custom' ? share / 4 : share
  }
  const columns = {} as Record<JobColumn, JobColumnExtent>
  let x = indent
  for (const column of JOB_COLUMNS) {
    const base = folded.includes(column) ? FOLDED_WIDTHS[column] : neededBy(column)
    const own = base + (spare * shareOf(column)) / (sum(JOB_COLUMNS, shareOf) || 1)
    // A list of pairs is so short that it fits into a folded column.
    columns[column] = { x, width: own, isOpen: column in open || content === 'pairs' }
    if (own > 0) x += own + gap + (column === 'split' ? readGap : 0)
  }
  return columns
}
