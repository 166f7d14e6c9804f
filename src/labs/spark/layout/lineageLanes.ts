import { range, sum } from 'd3-array'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { LineageGrid } from './lineageGrid.ts'

/** The height of the lines above a lane: the stage header, the RDD's name and its operation, which may follow the name. */
const HEADER_HEIGHT = { tall: 62, inline: 54, stacked: 43 }
const LANE_GAP = 3
/** The height of the line above a partition's box that names its executor. It grows with the row. */
const NOTE_HEIGHT = { min: 16, max: 24 }
/** The space below a box for arrows that pass it. */
const BYPASS_HEIGHT = 7
const MIN_BOX_HEIGHT = 19
const MAX_BOX_HEIGHT = 120
/** If the records matter more than the notes, a box must fit four records before it gets a note. */
const MIN_FULL_BOX_HEIGHT = 55
const MIN_PITCH = MIN_BOX_HEIGHT + BYPASS_HEIGHT
/** In a row of this height, a box fits a note and four records. */
const MIN_PITCH_FOR_NOTES_IN_BOXES = 110
/** The height of a box whose task has no records yet, while other rows have records. */
const FOLDED_BOX_HEIGHT = 30
/** The height that a note takes from the records of its box. */
export const NOTE_IN_BOX_HEIGHT = 18

/** A horizontal band of columns. Row `p` holds partition `p` of each of its RDDs. */
export interface LineageLane {
  /** The top of the stage headers. */
  readonly headerTop: number
  /** The vertical extent of the rows. */
  readonly top: number
  readonly bottom: number
  readonly rows: readonly { readonly partition: number; readonly y: number; readonly height: number }[]
}

/** Returns the height of a row if all rows are visible. */
function pitchOf({ laneRows, mergedRows }: LineageGrid, height: number, header: number): number {
  const forLanes = height + LANE_GAP - laneRows.length * (header + LANE_GAP)
  return Math.min(forLanes / sum(laneRows), (height - header) / mergedRows)
}

export const canShowAllLineageRows = (grid: LineageGrid, height: number): boolean =>
  pitchOf(grid, height, HEADER_HEIGHT.tall) >= MIN_PITCH

/** Gives the height of the rows without records to the rows with records. */
export function foldEmptyLineageRows(lane: LineageLane, hasRecords: (partition: number) => boolean): LineageLane {
  const full = sum(lane.rows, ({ partition }) => Number(hasRecords(partition)))
  const spare = (lane.rows[0]?.height ?? 0) - FOLDED_BOX_HEIGHT
  if (full === 0 || spare <= 0) return lane
  let shift = 0
  const rows = lane.rows.map(({ partition, y, height }) => {
    const growth = hasRecords(partition) ? (spare * (lane.rows.length - full)) / full : -spare
    shift += growth
    return { partition, y: y + shift - growth, height: height + growth }
  })
  return { ...lane, rows }
}

/** Divides the height among the lanes. If a single lane has too many rows, it shows the page with `focusedRow`. */
export function layOutLineageLanes(
  grid: LineageGrid,
  {
    height,
    focusedRow,
    hasInlineOperations,
    prefersRecords,
    hasWideBoxes,
  }: {
    height: number
    focusedRow: number
    hasInlineOperations: boolean
    prefersRecords: boolean
    hasWideBoxes: boolean
  },
) {
  const header = HEADER_HEIGHT[hasInlineOperations ? (grid.laneRows.length > 1 ? 'stacked' : 'inline') : 'tall']
  const fullPitch = pitchOf(grid, height, header)
  const minBoxHeight = prefersRecords ? MIN_FULL_BOX_HEIGHT : MIN_BOX_HEIGHT
  const hasNotes = fullPitch >= NOTE_HEIGHT.min + minBoxHeight + BYPASS_HEIGHT
  const hasNotesInBoxes = hasWideBoxes && fullPitch >= MIN_PITCH_FOR_NOTES_IN_BOXES
  const maxNoteHeight = hasNotesInBoxes ? NOTE_HEIGHT.min : NOTE_HEIGHT.max
  const noteHeight = hasNotes ? clamp((fullPitch - minBoxHeight - 1) / 2.5, NOTE_HEIGHT.min, maxNoteHeight) : 0
  const rowsPerPage = Math.max(1, Math.floor((height - header) / MIN_PITCH))
  const pagePitch = fullPitch >= MIN_PITCH ? fullPitch : (height - header) / rowsPerPage
  const pitch = Math.min(pagePitch, noteHeight + MAX_BOX_HEIGHT + BYPASS_HEIGHT)
  const createLane = (headerTop: number, top: number, rowCount: number): LineageLane => {
    const shown = Math.min(rowCount, rowsPerPage)
    const firstRow = Math.min(focusedRow - (focusedRow % shown), rowCount - shown)
    const rows = range(shown).map((index) => ({
      partition: firstRow + index,
      y: top + index * pitch + noteHeight,
      height: pitch - noteHeight - BYPASS_HEIGHT,
    }))
    return { headerTop, top, bottom: top + shown * pitch, rows }
  }
  const lanes: LineageLane[] = []
  for (const rowCount of grid.laneRows) {
    const headerTop = (lanes.at(-1)?.bottom ?? -LANE_GAP) + LANE_GAP
    lanes.push(createLane(headerTop, headerTop + header, rowCount))
  }
  const mergedHeight = grid.mergedRows * pitch
  const bottom = Math.max(lanes.at(-1)?.bottom ?? 0, header + mergedHeight)
  const merged = createLane(0, (header + bottom - mergedHeight) / 2, grid.mergedRows)
  return {
    lanes,
    merged,
    /** The bottom of the last row. */
    bottom,
    /** Whether there is space above each box to name its executor. */
    hasNotes,
    /** Whether a note is the first line of its box instead, so that it does not crowd the column titles. */
    hasNotesInBoxes,
    /** The distance from a note's baseline to its box. */
    noteGap: Math.max(4, noteHeight / 4),
  }
}
