import { range } from 'd3-array'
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
  /**
   * The run's first network partition. Each client is drawn near the servers that it can reach during that partition.
   */
  readonly cut?: NetworkPartition | undefined
}

export interface RaftNodePositionAndSize extends Point {
  /** Half of the node's height. */
  readonly radius: number
  readonly width: number
  /** A server's row index. For a client, -1 (above the first row) or the number of servers (below the last row). */
  readonly row: number
}

export type RaftLayout = ReturnType<typeof layOutRaftStage>

/** The props of a component that draws one group of shapes in the Raft figure. */
export interface RaftViewModelAndLayoutProps {
  model: RaftViewModel
  layout: RaftLayout
  majorities: readonly RaftMajorityProgress[]
  toggles: RaftToggles
}

const COUNT_WIDTH = 150
const MAX_CELL_WIDTH = 132

/**
 * Gives each server one row: a lane for its messages, a card with its role and its log, and the count toward its
 * majority. One horizontal line can then mark a network partition. The clients are above and below the lane.
 */
export function layOutRaftStage(
  config: RaftConfig,
  extent: MaxLogLengthAndTerm,
  width: number,
  availableHeight: number,
) {
  const { servers, clients } = config
  const isNarrow = width < 560
  const top = availableHeight / (servers.length + 2) > 56 ? 38 : 32
  const rowHeight = Math.min(130, (availableHeight - 2 * top) / servers.length)
  const height = 2 * top + rowHeight * servers.length
  /** Whether the role is above the log instead of beside it. */
  const isStacked = isNarrow && rowHeight >= 40
  const entries = Math.max(2, extent.entries)
  const laneWidth = isNarrow
    ? width * (isStacked ? (entries > 8 ? 0.4 : 0.47) : 0.25)
    : clamp(width * (entries > 8 ? 0.22 : 0.3), 190, 360)
  const cardHeight = Math.min(84, rowHeight - (rowHeight > 56 ? 12 : 4))
  const radius = isNarrow ? 12 : clamp(cardHeight / 2 - 10, 10, 22)
  const nodeWidth = 2 * radius + (isNarrow ? 12 : 26)
  const roleWidth = isStacked ? 0 : isNarrow ? 90 : 146
  const spaceForLogs = width - laneWidth - nodeWidth - roleWidth - 6
  const countWidth = !isNarrow && (spaceForLogs - COUNT_WIDTH) / entries >= 40 ? COUNT_WIDTH : 0
  const free = spaceForLogs - countWidth
  const columns = clamp(Math.floor(free / (5 + 9 * String(extent.term).length)), 1, entries)
  const cell = {
    width: Math.min(MAX_CELL_WIDTH, free / columns),
    height: Math.min(42, isStacked ? cardHeight - 26 : Math.max(15, cardHeight - 14)),
    /** The offset of the cells from the middle of their row. */
    y: isStacked ? 7 : -2,
  }
  const left = (free - columns * cell.width) / 2
  const cards = left + laneWidth
  const roles = cards + nodeWidth
  const logs = roles + roleWidth
  const cardsEnd = logs + columns * cell.width + 6
  const nodes = new Map<Address, RaftNodePositionAndSize>(
    servers.map((name, row) => [
      name,
      { x: cards + nodeWidth / 2, y: top + (row + 0.5) * rowHeight, radius, width: 2 * radius, row },
    ]),
  )
  const isBelow = (name: string, i: number) => {
    const [first, last] = [0, -1].map((end) => areSeparatedByPartition(extent.cut, name, servers.at(end) as string))
    return clients.length > 2 || first === last ? i % 2 === 1 : first
  }
  for (const below of [false, true])
    clients
      .filter((name, i) => isBelow(name, i) === below)
      .forEach((name, i, { length }) => {
        const wide = Math.min(170, laneWidth / length - 6)
        nodes.set(name, {
          x: left + i * (wide + 6) + wide / 2,
          y: below ? height - 14 : 14,
          radius: 13,
          width: wide,
          row: below ? servers.length : -1,
        })
      })
  return {
    width,
    height,
    nodes,
    /** The y coordinate of the top of the first row. */
    top,
    rowHeight,
    cardHeight,
    isNarrow,
    isStacked,
    cell,
    columns,
    x: {
      left,
      cards,
      roles,
      logs,
      cardsEnd,
      counts: countWidth > 0 ? cardsEnd + 14 : undefined,
      right: cardsEnd + countWidth,
    },
  }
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
