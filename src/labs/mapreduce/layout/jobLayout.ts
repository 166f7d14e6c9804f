import { groups, range, sum } from 'd3-array'
import { createFigureSpace, type FigureSpace, isNarrowBox, type Size } from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobFocus } from '../model/jobPhase.ts'
import { type JobColumn, type JobColumnExtent, type JobDataKind, layOutJobColumns } from './columnWidths.ts'

/** The number of text lines that the boxes of each task need. */
export interface JobContentLines {
  readonly maps: readonly number[]
  readonly reducers: readonly number[]
  /** Counts the lines of a map task with the column widths and the font of a layout, which may exceed the estimate. */
  measureMap(index: number, layout: JobLayout): number
  /** Whether every result of reduce is so short that a narrow column holds it. */
  readonly hasShortResults: boolean
  /** Whether the open boxes of a layout show all their pairs, uncut and in pills of full height. */
  fitsAllPairs(layout: JobLayout): boolean
}

interface VerticalExtent {
  readonly y: number
  readonly height: number
}

/** The space for a worker's name: a line above its boxes, a margin beside them, or neither. */
export interface WorkerLabelSpace {
  readonly top: number
  readonly left: number
}

/** The positions of the nodes, headings, columns and rows on the job stage. */
export interface JobLayout {
  readonly space: FigureSpace
  /** Whether each task is drawn as a box, or as a small tile because boxes do not fit. */
  readonly scale: 'boxes' | 'tiles'
  readonly focus: JobFocus
  /** Whether the columns before the shuffle stay open beside the results. */
  readonly showsAllPhases: boolean
  /** The distance between two columns. */
  readonly gap: number
  /** Whether the row of nodes is drawn, with the messages that start or end there. */
  readonly hasNodes: boolean
  /** Whether the row above the headings has the master and the workers without a frame, in place of all nodes. */
  readonly hasMasterRow: boolean
  /** The distance from a worker's frame to its boxes. */
  readonly framePadding: number
  readonly workerLabels: Readonly<Record<'map' | 'reduce', WorkerLabelSpace>>
  /** For each split, the worker that stores it when the job starts. */
  readonly homes: readonly (string | undefined)[]
  /** The row above the nodes that shows the job's position in a chain. Undefined for a single job. */
  readonly chainRow: VerticalExtent | undefined
  /** The row of nodes at the top. On a narrow stage, the workers have a second line, which starts at `workersY`. */
  readonly nodeRow: VerticalExtent & { readonly workersY: number }
  /** The y coordinate at which control messages travel: below the row of nodes, or between its two lines. */
  readonly corridorY: number
  readonly headings: VerticalExtent
  readonly columns: Readonly<Record<JobColumn, JobColumnExtent>>
  /** The row of each map task. Empty if tasks are drawn as tiles. */
  readonly rows: readonly VerticalExtent[]
  /** By map task, the row of the crashed worker from which the task has moved. */
  readonly crashedRows?: ReadonlyMap<number, VerticalExtent>
  /** The row of each reducer. If the job has no reducers, the row of each map task's output file. */
  readonly reduceRows: readonly VerticalExtent[]
  /** Whether the job has no reducers. */
  readonly isMapOnly: boolean
  /** The top and bottom edges of the columns. */
  readonly top: number
  readonly bottom: number
  /** The height of a box's title. */
  readonly titleHeight: number
  /** The font size of the keys and values in an open column. */
  readonly pairFontSize: number
}

/** The properties of a job that determine its layout. */
interface JobLayoutInputs {
  readonly maps: number
  readonly reducers: number
  /** The number of keys that each reducer has at the end of the run, if known. */
  readonly keys?: readonly number[] | undefined
  /** The lines that the boxes of a small job need. */
  readonly lines?: JobContentLines | undefined
  /** The worker that stores each split. The rows of one worker are neighbors. */
  readonly homes?: readonly (string | undefined)[] | undefined
  /** The map tasks that have moved away from a crashed worker. That worker keeps a low row above the task's row. */
  readonly movedTasks?: readonly number[]
  readonly content?: JobDataKind
  readonly hasCombiner?: boolean
  readonly isChain?: boolean
  readonly hasNodes?: boolean
  /** Whether the user places tasks in every phase, and so needs all workers. */
  readonly isEditable?: boolean
  readonly wantsAllPhases?: boolean
  readonly hidden?: readonly JobColumn[]
}

/** The figure is designed for a stage of this size. On a larger stage, everything grows in proportion. */
const NOMINAL_SIZE = { width: 1366, height: 552 } as const
const MARGIN_PX = { wide: 32, narrow: 12 } as const
/** The font size of keys and values on a stage of nominal width, if the rows are tall enough. */
const MONO_FONT_SIZES: Readonly<Record<JobDataKind, Readonly<Record<JobFocus, number>>>> = {
  words: { input: 24, map: 17, shuffle: 15, output: 17 },
  pairs: { input: 30, map: 30, shuffle: 30, output: 30 },
  custom: { input: 20, map: 17, shuffle: 15, output: 16 },
}
const MAX_MONO_FONT_SIZE = 20
/** The font size of labels and notes. No text is smaller. */
export const JOB_TEXT_SIZE = 13
/** Line heights, as multiples of the font size. From `roomy` on, all pills have the same height. */
export const LINE_HEIGHTS = { min: 1.2, roomy: 1.56, max: 1.86 } as const
/** If all lines of a small job fit at this line height, its text grows by `SPARSE_TEXT_FACTOR`. */
const SPARSE_LINE_HEIGHT_PX = 35
const SPARSE_TEXT_FACTOR = 1.2
/** While the reducers are hidden, the other columns are wide enough for larger text. */
const MAP_SIDE_TEXT_FACTOR = 1.5
/** On a narrower stage, the text wraps into more lines than `JobContentLines` estimates. */
const MIN_WIDTH_FOR_ESTIMATE = 796
/** The height of a reducer's box before the shuffle, when it has no keys to show. */
const FOLDED_REDUCER_HEIGHT_PX = 70
/** A reducer's box grows with its number of keys, up to this many keys. */
const MAX_WEIGHTED_KEYS = 10

/** A stage shorter than this, such as on a 1280 x 720 projector, uses tighter spacing. */
const SHORT_STAGE_PX = 460
/** A narrow stage draws the nodes on two lines if it is at least this tall. */
const MIN_TWO_LINE_HEIGHT_PX = 260

/** The distance from a line of nodes to the corridor. It leaves space for an arrowhead beside a message's label. */
const CORRIDOR_DISTANCE_PX = { tall: 25, short: 20 } as const
const COLUMN_GAP_PX = 8

const CRASHED_ROW_HEIGHT_PX = 22
/** The rows of crashed workers are left out if they would make the other rows lower than this. */
const MIN_ROW_BESIDE_CRASHED_PX = 44

const WORKER_LABEL_SIZE = { top: 17, left: 30 } as const
/** In a lower row, a line for the worker's name would displace the pairs. A narrow stage has no other place for it. */
const MIN_ROW_FOR_LABEL_LINE_PX = { wide: 104, narrow: 76 } as const
/** The length of the arrow from a split to its map task, in addition to the gap between the columns. */
const READ_GAP_PX = { wide: 30, narrow: 12 } as const

/** Whether a job has so many tasks that it is drawn as tiles on any stage. */
export const hasTooManyTasksForBoxes = ({ maps, reducers }: JobLayoutInputs): boolean => maps > 12 || reducers > 8

/** Lays out the job figure for a stage of the given size. The columns of `focus` get most of the width. */
export function layOutJobFigure(box: Size, textScale: number, job: JobLayoutInputs, focus: JobFocus): JobLayout {
  const { maps, reducers, content = 'words', hasCombiner = false, hasNodes = true, hidden = [], homes = [] } = job
  const zoom = Math.max(1, textScale, Math.min(box.width / NOMINAL_SIZE.width, box.height / NOMINAL_SIZE.height))
  const isNarrow = isNarrowBox(box)
  const isShort = box.height / zoom < SHORT_STAGE_PX
  // A projector's stage is short in proportion to its text, but its chips need not be large enough for a finger.
  const isFlat = isShort && !isNarrow
  const verticalMargins = isShort ? { top: 4, bottom: 6 } : { top: 12, bottom: 14 }
  const space = createFigureSpace(box, zoom, { left: MARGIN_PX[isNarrow ? 'narrow' : 'wide'], ...verticalMargins })
  const { width, height: bottom } = space
  const isBeforeShuffle = focus === 'input' || focus === 'map'
  // From the shuffle on, a short stage needs the master's row for keys.
  const hasMasterRow =
    !hasNodes && (isBeforeShuffle || !isFlat || job.isEditable === true) && box.height / zoom >= MIN_TWO_LINE_HEIGHT_PX
  const hasTwoLines = hasNodes && isNarrow && box.height >= MIN_TWO_LINE_HEIGHT_PX
  const chainRow = job.isChain ? { y: -4, height: isShort ? 20 : 26 } : undefined
  const firstLine = { y: chainRow?.height ?? 0, height: hasMasterRow ? (isFlat ? 18 : 22) : isShort ? 24 : 26 }
  const distanceToCorridor = CORRIDOR_DISTANCE_PX[isShort ? 'short' : 'tall']
  const corridorY = firstLine.y + firstLine.height + distanceToCorridor
  const nodeRow = { ...firstLine, workersY: hasTwoLines ? corridorY + distanceToCorridor : firstLine.y }
  const nodesEnd = nodeRow.workersY + nodeRow.height
  const belowNodes = hasTwoLines ? nodesEnd + 2 : corridorY + (isShort ? 17 : 15)
  const headingsY = hasNodes ? belowNodes : hasMasterRow ? nodesEnd + (isFlat ? 0 : 2) : nodeRow.y
  const headings = { y: headingsY, height: isFlat && hasMasterRow ? 20 : isShort ? 24 : 28 }
  const top = headings.y + headings.height + (isShort ? 6 : 8)
  const framePadding = isShort || maps > 6 ? 2 : 4
  const frameGap = isFlat ? 2 : isShort || maps > 6 ? 3 : 7
  const heightOfFrame = (count: number) => (bottom - top + frameGap) / Math.max(1, count) - frameGap
  // From the shuffle on, a small stage needs every line for keys. The titles of the tasks then name the workers.
  const fitsLabelLine = (count: number) =>
    ((isBeforeShuffle && !hidden.includes('split')) || !(isNarrow || isShort)) &&
    heightOfFrame(count) >= MIN_ROW_FOR_LABEL_LINE_PX[isNarrow ? 'narrow' : 'wide']
  const hasTiles = hasTooManyTasksForBoxes(job) || heightOfFrame(Math.max(maps, reducers)) < 18 + 2 * framePadding
  const workerLabels = {
    map: {
      top: fitsLabelLine(maps) ? WORKER_LABEL_SIZE.top : 0,
      left: fitsLabelLine(maps) || isNarrow || hasTiles ? 0 : WORKER_LABEL_SIZE.left,
    },
    // The shuffle arrives at the left edge of a reducer.
    reduce: { top: fitsLabelLine(reducers) ? WORKER_LABEL_SIZE.top : 0, left: 0 },
  }
  const [aboveMap, aboveReducer] = [workerLabels.map.top + framePadding, workerLabels.reduce.top + framePadding]
  const fullRow = heightOfFrame(maps) - aboveMap - framePadding
  const crashedPitch = CRASHED_ROW_HEIGHT_PX + frameGap
  const shrinkage = ({ length }: readonly number[]) => (length * crashedPitch) / Math.max(1, maps)
  const { movedTasks = [] } = job
  const moved = !hasTiles && fullRow - shrinkage(movedTasks) >= MIN_ROW_BESIDE_CRASHED_PX ? movedTasks : []
  const row = fullRow - shrinkage(moved)
  const reducerRow = heightOfFrame(reducers) - aboveReducer - framePadding
  const titleHeight = Math.min(row, reducerRow) >= 100 ? 31 : isShort ? 20 : 23
  const order = groups(range(hasTiles ? 0 : maps), (i) => homes[i] ?? i).flatMap(([, splits]) => splits)
  const rows = order.map((_, i) => ({
    y:
      top +
      order.indexOf(i) * (heightOfFrame(maps) - shrinkage(moved) + frameGap) +
      moved.filter((task) => order.indexOf(task) <= order.indexOf(i)).length * crashedPitch +
      aboveMap,
    height: row,
  }))
  const crashedRows = new Map(
    moved.map((task) => [task, { y: (rows[task]?.y ?? 0) - aboveMap - crashedPitch, height: CRASHED_ROW_HEIGHT_PX }]),
  )

  // Even a single key may need several lines: it can have many values, and those of a custom job can be long.
  const keys = range(reducers).map((i) =>
    isBeforeShuffle
      ? 1
      : clamp(
          Math.max(job.keys?.[i] ?? 1, job.lines?.reducers[i] ?? 1),
          content === 'custom' ? 3 : 1,
          MAX_WEIGHTED_KEYS,
        ),
  )
  // If space is short, each box first gets one line. Otherwise a box with few keys would look empty.
  const bodiesHeight = (reducerRow - titleHeight - 5) * reducers
  const isCrowded = (bodiesHeight * Math.min(...keys)) / sum(keys) < 16
  const emptyHeight = Math.min(titleHeight + (isCrowded ? 21 : 5), reducerRow)
  const heightPerKey = ((reducerRow - emptyHeight) * reducers) / sum(keys)
  let nextY = top + aboveReducer
  const reduceRows = keys.map((count) => {
    const reduceRow = { y: nextY, height: emptyHeight + count * heightPerKey }
    nextY += reduceRow.height + framePadding + frameGap + aboveReducer
    return reduceRow
  })

  const isMapOnly = reducers === 0 && maps > 0
  const needed = width >= MIN_WIDTH_FOR_ESTIMATE && !isMapOnly ? job.lines : undefined
  const heightOfLines = (count = Number.POSITIVE_INFINITY) =>
    titleHeight + (Math.max(2, count) * SPARSE_LINE_HEIGHT_PX + 8)
  const isSparse =
    rows.every(({ height }, i) => heightOfLines(needed?.maps[i]) <= height) &&
    reduceRows.every(({ height }, i) => heightOfLines(needed?.reducers[i]) <= height)
  const showsAllPhases = job.wantsAllPhases === true && focus === 'output' && needed !== undefined
  const heightOfReducer = (i: number) =>
    isBeforeShuffle ? FOLDED_REDUCER_HEIGHT_PX : heightOfLines(needed?.reducers[i])
  const textFactor = (isSparse ? SPARSE_TEXT_FACTOR : 1) * (hidden.includes('reduce') ? MAP_SIDE_TEXT_FACTOR : 1)
  const mono = Math.min(
    MAX_MONO_FONT_SIZE,
    (MONO_FONT_SIZES[content][focus] * textFactor * width) / (NOMINAL_SIZE.width - 2 * MARGIN_PX.wide),
    (focus === 'output'
      ? heightPerKey
      : (row - titleHeight - 6) / (content === 'pairs' ? 2 : focus === 'input' ? 3.6 : 3)) / LINE_HEIGHTS.roomy || 0,
  )
  const gap = COLUMN_GAP_PX
  const indent = workerLabels.map.left
  const readGap = indent + READ_GAP_PX[isNarrow || !isBeforeShuffle ? 'narrow' : 'wide']
  const focusPlan = focus === 'output' && content === 'custom' && job.lines?.hasShortResults ? 'shortResults' : focus
  const plan = hasTiles ? 'tiles' : isMapOnly ? 'mapOnly' : showsAllPhases ? 'allPhases' : focusPlan
  const estimated: JobLayout = {
    space,
    scale: hasTiles ? 'tiles' : 'boxes',
    focus,
    showsAllPhases,
    isMapOnly,
    gap,
    hasNodes,
    hasMasterRow,
    framePadding,
    workerLabels,
    homes,
    chainRow,
    nodeRow,
    corridorY,
    headings,
    columns: layOutJobColumns(width, { plan, hidden, content, hasCombiner, gap, indent, readGap }),
    rows,
    ...(moved.length > 0 && { crashedRows }),
    reduceRows: hasTiles || isMapOnly ? rows : reduceRows.map((extent, i) => limitHeight(extent, heightOfReducer(i))),
    top,
    bottom,
    titleHeight,
    pairFontSize: Math.max(JOB_TEXT_SIZE, mono),
  }
  const layout = job.lines && plan === focusPlan ? fitFontToPairs(estimated, job.lines) : estimated
  if (needed === undefined) return layout
  const heightOfMap = (i: number) => heightOfLines(Math.max(needed.maps[i] ?? Infinity, needed.measureMap(i, layout)))
  // Rows of different heights would have uneven gaps.
  const tallest = Math.max(...rows.map((_, i) => heightOfMap(i)))
  return { ...layout, rows: rows.map((extent) => limitHeight(extent, tallest)) }
}

/** Chooses the largest font in which all pairs fit. Only the results may be larger than the estimate. */
function fitFontToPairs(layout: JobLayout, { fitsAllPairs }: JobContentLines): JobLayout {
  const { focus } = layout
  if (focus === 'shuffle') return layout
  const largest = focus === 'output' ? MAX_MONO_FONT_SIZE : layout.pairFontSize
  const withFont = (pairFontSize: number) => ({ ...layout, pairFontSize })
  const fitting = [...range(largest, JOB_TEXT_SIZE, -1), JOB_TEXT_SIZE].map(withFont).find(fitsAllPairs)
  return fitting ?? (focus === 'output' ? layout : withFont(JOB_TEXT_SIZE))
}

/** Shrinks a row around its middle. A row that is only a little too high stays as high as its neighbors. */
function limitHeight({ y, height }: VerticalExtent, maxHeight: number): VerticalExtent {
  const limited = height > 1.15 * maxHeight ? maxHeight : height
  return { y: y + (height - limited) / 2, height: limited }
}

/** Returns the box at the given column and row, or undefined if the figure does not show it. */
export function findJobFigureBox(layout: JobLayout, column: JobColumn, index: number): PixelRect | undefined {
  const isAfterShuffle = column === 'reduce' || column === 'result' || column === 'output'
  const row = (isAfterShuffle ? layout.reduceRows : layout.rows)[index]
  const { x, width } = layout.columns[column]
  return width > 0 ? row && { x, width, ...row } : undefined
}
