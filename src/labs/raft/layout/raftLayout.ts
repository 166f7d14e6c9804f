import { least, range, sort } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { areSeparatedByPartition, type NetworkPartition } from '../../../engine/network/partition.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RaftMajorityProgress } from '../model/majorities.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import type { RaftToggles } from '../model/toggles.ts'

/**
 * The longest log and the highest term in a run. The layout reserves space for them from the start, so that nothing
 * moves later.
 */
export interface MaxLogLengthAndTerm {
  readonly entries: number
  readonly term: number
  /** The run's first network partition, which decides where the clients are drawn. */
  readonly cut?: NetworkPartition | undefined
  /** Set if no client sends a request. The clients then leave their column to the logs. */
  readonly hasIdleClients?: boolean
}

export interface RaftNodePositionAndSize extends Point {
  /** Half of the node's height. */
  readonly radius: number
  readonly width: number
  /** A server's row index. A client has the index of the row beside it, or an index just outside the rows. */
  readonly row: number
}

export type RaftLayout = ReturnType<typeof layOutRaftStage>

/** The props of a component that draws one group of shapes in the Raft figure. */
export interface RaftViewModelAndLayoutProps {
  model: RaftViewModel
  layout: RaftLayout
  majorities: readonly RaftMajorityProgress[]
  indices: readonly number[]
  toggles: RaftToggles
}

const MAX_CELL_WIDTH = 124
const CLIENT_WIDTH = 124
const THIN_LANE_WIDTH = 36
/** A short log is followed by one or two empty slots, so that it still looks like a log. */
const SHORT_LOG = { slots: 3, minCellWidth: 84 }
/** No width is reserved for the count or the clients if that would make the log entries narrower than this. */
const MIN_CELL_WIDTH = { forCount: 40, forClients: 56 }

/** Divides the height between `count` servers. `top` is the top of the first row. */
function measureRows(count: number, width: number, availableHeight: number) {
  const isNarrow = width < 560
  const margin = availableHeight / (count + 2) > 56 ? 38 : 32
  const hasCommitPointer = availableHeight / (count + 2) > 44
  const top = hasCommitPointer ? 52 : margin
  const rowHeight = Math.min(130, (availableHeight - top - margin) / count)
  const height = top + margin + rowHeight * count
  /** Whether the role is above the log instead of beside it. */
  const isStacked = isNarrow && rowHeight >= 40
  const cardHeight = Math.min(
    isStacked ? 104 : 80,
    rowHeight - (rowHeight > 56 ? (isStacked ? 8 : clamp(rowHeight - 60, 11, 16)) : 4),
  )
  return { isNarrow, isStacked, hasCommitPointer, top, height, rowHeight, cardHeight }
}

/** Places the clients in their column or, if `clientWidth` is 0, above and below the message lane. */
function placeClients(
  { servers, clients }: RaftConfig,
  extent: MaxLogLengthAndTerm,
  { top, height, rowHeight, cardHeight }: ReturnType<typeof measureRows>,
  clientWidth: number,
  laneWidth: number,
): Map<Address, RaftNodePositionAndSize> {
  const nodes = new Map<Address, RaftNodePositionAndSize>()
  const freeRows = new Set(servers.keys())
  clients.forEach((name, i) => {
    // The clients are spread evenly from the top, but each stays on its side of the partition.
    const preferred = (i * servers.length) / clients.length
    const cost = (row: number) =>
      Math.abs(row - preferred) + (areSeparatedByPartition(extent.cut, name, servers[row] as string) ? 100 : 0)
    const row = least(freeRows, cost) ?? 0
    freeRows.delete(row)
    const y = top + (row + 0.5) * rowHeight
    nodes.set(name, { x: clientWidth / 2, y, radius: cardHeight / 2, width: clientWidth, row })
  })
  if (clientWidth === 0) {
    const fromTop = sort(clients, (name) => nodes.get(name)?.row)
    const half = Math.ceil(clients.length / 2)
    const wide = Math.min(laneWidth / half - 6, extent.hasIdleClients ? 124 : Infinity)
    fromTop.forEach((name, i) => {
      const [y, row] = i < half ? [14, -1] : [height - 14, servers.length]
      nodes.set(name, { x: (i % half) * (wide + 6) + wide / 2, y, radius: 13, width: wide, row })
    })
  }
  return nodes
}

/**
 * Gives each server one row: a lane for its messages, and a card with its role and its log. One horizontal line
 * can then mark a network partition. The clients have a column on the left, or else are above and below the lane.
 *
 * @param isQuiet set if no message needs a label. The lane then leaves its width to the clients and the logs.
 */
export function layOutRaftStage(
  config: RaftConfig,
  extent: MaxLogLengthAndTerm,
  width: number,
  availableHeight: number,
  isQuiet = false,
) {
  const { servers, clients } = config
  const rows = measureRows(servers.length, width, availableHeight)
  const { isNarrow, isStacked, hasCommitPointer, top, rowHeight, cardHeight } = rows
  const entries = Math.max(2, extent.entries)
  const hasClientColumn = !extent.hasIdleClients && clients.length <= servers.length && cardHeight >= 40
  const hasThinLane = isQuiet && hasClientColumn && !isNarrow
  const laneWidth = isNarrow
    ? width * (isStacked ? (entries > 8 ? 0.4 : 0.47) : 0.25)
    : hasThinLane
      ? THIN_LANE_WIDTH
      : clamp(width * 0.21, 204, 250)
  const radius = isNarrow ? (isStacked ? 15 : clamp(rowHeight / 2 - 0.5, 10, 12)) : clamp(cardHeight * 0.35, 10, 26)
  const nodeWidth = 2 * radius + (isNarrow ? 10 : 26)
  const roleWidth = isStacked ? 0 : isNarrow ? 106 : width < 1000 ? 152 : 166
  // In a narrow box, the clients stay above and below the rows, which then extend under them.
  const overhang = isQuiet && isStacked && hasCommitPointer ? laneWidth - THIN_LANE_WIDTH / 2 : 0
  let free =
    width + overhang - laneWidth - nodeWidth - roleWidth - (isNarrow ? 6 : 16) - (hasThinLane ? CLIENT_WIDTH : 0)
  const reserve = (wanted: number, minCellWidth: number) => {
    if (isNarrow || (free - wanted) / entries < minCellWidth) return 0
    free -= wanted
    return wanted
  }
  const countWidth = reserve(clamp(width * 0.19, 196, 230), MIN_CELL_WIDTH.forCount)
  const clientWidth = hasThinLane
    ? CLIENT_WIDTH
    : hasClientColumn
      ? reserve(CLIENT_WIDTH, MIN_CELL_WIDTH.forClients)
      : 0
  const filled = clamp(Math.floor(free / (5 + 9 * String(extent.term).length)), 1, entries)
  const columns = clamp(Math.floor(free / SHORT_LOG.minCellWidth), filled, Math.max(filled + 1, SHORT_LOG.slots))
  const logWidth = Math.min(free, columns * MAX_CELL_WIDTH)
  const cell = {
    width: logWidth / columns,
    gap: clamp(logWidth / columns / 10, 2, 9),
    height: isStacked ? Math.min(62, cardHeight - 26) : Math.max(15, cardHeight - clamp((cardHeight - 34) / 2, 2, 16)),
    /** The offset of the cells from the middle of their row. */
    y: isStacked ? 8 : 0,
  }
  // The messages get the width that a short log leaves.
  const cards = clientWidth + laneWidth - overhang + Math.min(free - logWidth, 110)
  const roles = cards + nodeWidth
  const logs = roles + roleWidth
  const logsEnd = logs + columns * cell.width + (isStacked ? 6 : 0)
  const nodes = new Map<Address, RaftNodePositionAndSize>(
    servers.map((name, row) => [
      name,
      { x: cards + nodeWidth / 2, y: top + (row + 0.5) * rowHeight, radius, width: 2 * radius, row },
    ]),
  )
  return {
    width,
    ...rows,
    nodes: new Map([...nodes, ...placeClients(config, extent, rows, clientWidth, laneWidth)]),
    /** Whether there is space above the log indices to point at the leader's commitIndex. */
    hasCommitPointer: hasCommitPointer && overhang === 0,
    /** Whether a timer fits around its server. Otherwise it is drawn on the server's outline. */
    hasTimerRing: rowHeight >= 2 * radius + 10,
    /** Whether the counts of the majorities have a column after the logs. */
    hasCountAfterLog: countWidth > 0,
    /** Whether a candidate's count fits into its card. */
    hasCountInCard: !isNarrow && cardHeight >= 34,
    cell,
    columns,
    x: {
      lane: clientWidth,
      cards,
      captions: Math.max(cards, laneWidth),
      roles,
      logs,
      logsEnd,
      /** In a narrow box, the role is above the log and can be as wide. */
      rolesEnd: isStacked ? logsEnd - 6 : logs - (isNarrow ? 4 : 8),
    },
  }
}

/** Returns where the count of a majority is drawn: after the logs, in its collector's card, or below the rows. */
export function getCountPosition({ kind }: RaftMajorityProgress, layout: RaftLayout) {
  if (layout.hasCountAfterLog) return 'column'
  return kind === 'votes' && layout.hasCountInCard ? 'card' : 'caption'
}

/**
 * Returns the log indices to show. If the logs are too long, returns a range that contains `index`. The range moves by
 * half its length at a time.
 */
export function getVisibleLogIndices({ columns }: RaftLayout, index: number): number[] {
  const stride = Math.ceil(columns / 2)
  const before = Math.ceil(Math.max(0, index - columns) / stride) * stride
  return range(before + 1, before + columns + 1)
}

/** Returns the first and the last row of each group of adjacent rows. */
export function groupAdjacentRows(rows: readonly number[]): [first: number, last: number][] {
  const lasts = sort(rows.filter((row) => !rows.includes(row + 1)))
  return sort(rows.filter((row) => !rows.includes(row - 1))).map((first, i) => [first, lasts[i] ?? first])
}
