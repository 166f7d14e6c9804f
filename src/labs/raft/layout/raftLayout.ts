import { range, sort } from 'd3-array'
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
}

export interface RaftNodePositionAndSize extends Point {
  /** Half of the node's height. */
  readonly radius: number
  readonly width: number
  /** A server's row index. A client has an index just outside the rows. */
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

const MAX_CELL_WIDTH = 190
/** A short log is followed by one or two empty slots, so that it still looks like a log. */
const SHORT_LOG = { slots: 3, minCellWidth: 84 }
/** No width is reserved for the count if that would make the log entries narrower than this. */
const MIN_CELL_WIDTH_FOR_COUNT = 40
/** The width that the label after a log needs. */
const MIN_LOG_LABEL_WIDTH = 106

/**
 * Gives each server one row: a lane for its messages, and a card with its role and its log. One horizontal line
 * can then mark a network partition. The clients are above and below the lane.
 */
export function layOutRaftStage(
  config: RaftConfig,
  extent: MaxLogLengthAndTerm,
  width: number,
  availableHeight: number,
) {
  const { servers, clients } = config
  const isNarrow = width < 560
  const margin = availableHeight / (servers.length + 2) > 56 ? 38 : 32
  const top = margin > 32 && !isNarrow ? 46 : margin
  const rowHeight = Math.min(130, (availableHeight - top - margin) / servers.length)
  const height = top + margin + rowHeight * servers.length
  /** Whether the role is above the log instead of beside it. */
  const isStacked = isNarrow && rowHeight >= 40
  const entries = Math.max(2, extent.entries)
  const laneWidth = isNarrow ? width * (isStacked ? (entries > 8 ? 0.4 : 0.47) : 0.25) : clamp(width * 0.21, 204, 250)
  const cardHeight = Math.min(
    isStacked ? 104 : 80,
    rowHeight - (rowHeight > 56 ? (isStacked ? 8 : clamp(rowHeight - 60, 11, 16)) : 4),
  )
  /** On a phone, a long log needs the whole width of its card, so the server moves up beside its role. */
  const lift = isStacked && entries > 4 && cardHeight >= 44 ? cardHeight / 2 - 14 : 0
  const radius = isNarrow
    ? isStacked && !lift
      ? 15
      : clamp(rowHeight / 2 - 0.5, 10, 12)
    : clamp(cardHeight * 0.35, 10, 26)
  const nodeWidth = 2 * radius + (isNarrow ? 10 : 26)
  const roleWidth = isStacked ? 0 : isNarrow ? 106 : width < 1000 ? 152 : 166
  const logs = laneWidth + (lift ? 5 : nodeWidth + roleWidth)
  const available = width - logs - (isNarrow ? 6 : 16)
  // The count is about as wide as the lane, which centers the cards.
  const countWidth = clamp(width * 0.19, 196, 230)
  const hasCountAfterLog = !isNarrow && (available - countWidth) / entries >= MIN_CELL_WIDTH_FOR_COUNT
  const free = available - (hasCountAfterLog ? countWidth : 0)
  const filled = clamp(Math.floor(free / (5 + 9 * String(extent.term).length)), 1, entries)
  const columns = clamp(Math.floor(free / SHORT_LOG.minCellWidth), filled, Math.max(filled + 1, SHORT_LOG.slots))
  const logWidth = Math.min(free, columns * MAX_CELL_WIDTH)
  const cell = {
    width: logWidth / columns,
    gap: clamp(logWidth / columns / 10, 2, 9),
    height: isStacked
      ? Math.min(62, cardHeight - (lift ? 30 : 26))
      : Math.max(15, cardHeight - clamp((cardHeight - 34) / 2, 2, 16)),
    /** The offset of the cells from the middle of their row. */
    y: lift ? 12 : isStacked ? 8 : 0,
  }
  const logsEnd = logs + logWidth + (isStacked ? 6 : 0)
  const nodes = new Map<Address, RaftNodePositionAndSize>(
    servers.map((name, row) => [
      name,
      { x: laneWidth + nodeWidth / 2, y: top + (row + 0.5) * rowHeight, radius, width: 2 * radius, row },
    ]),
  )
  // The clients on the first server's side of the partition come first, so that they are above the rows.
  const fromTop = sort(clients, (name) => areSeparatedByPartition(extent.cut, name, servers[0] as string))
  const half = Math.ceil(clients.length / 2)
  const clientWidth = Math.min(laneWidth / half - 6, 190)
  fromTop.forEach((name, i) => {
    const [radius, row] = i < half ? [top > margin ? 17 : 13, -1] : [13, servers.length]
    const [x, y] = [(i % half) * (clientWidth + 6) + clientWidth / 2, row < 0 ? radius + 1 : height - 14]
    nodes.set(name, { x, y, radius, width: clientWidth, row })
  })
  return {
    width,
    height,
    nodes,
    /** The top of the first row. */
    top,
    rowHeight,
    /** Whether there is space below each log to name its commitIndex. */
    hasCommitLabels: !isNarrow && rowHeight - cell.height >= 22,
    /** The distance by which a server is drawn above the middle of its row. */
    lift,
    cardHeight,
    isNarrow,
    isStacked,
    /** Whether a timer fits around its server. Otherwise it is drawn on the server's outline. */
    hasTimerRing: !lift && rowHeight >= 2 * radius + 10,
    /** Whether the counts of the majorities have a column after the logs. If not, a caption shows the first count. */
    hasCountAfterLog,
    cell,
    columns,
    x: {
      cards: laneWidth,
      roles: laneWidth + nodeWidth,
      logs,
      logsEnd,
      /** On a phone, the role is above the log and can be as wide. */
      rolesEnd: isStacked ? logsEnd - 6 : logs - (isNarrow ? 4 : 8),
    },
  }
}

/** Whether every log leaves space for a label. If not, a caption below the rows explains the dashed entries. */
export const hasSpaceForRaftLogLabels = ({ columns, cell }: RaftLayout, model: RaftViewModel): boolean =>
  cell.height >= 28 && (columns - model.longestLogLength) * cell.width >= MIN_LOG_LABEL_WIDTH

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
