import { range } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { areSeparatedByPartition, type NetworkPartition } from '../../../engine/network/partition.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'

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
}

const TALLY_WIDTH = 112

/**
 * Places the servers around an oval, each at the same y coordinate as the row that shows its log. One horizontal line
 * can then mark a network partition for both the servers and the logs.
 */
export function layOutRaftStage(
  config: RaftConfig,
  extent: MaxLogLengthAndTerm,
  width: number,
  availableHeight: number,
) {
  const { servers, clients } = config
  const isNarrow = width < 520
  const top = availableHeight / (servers.length + 2) > 56 ? 40 : 32
  const rowHeight = Math.min(110, (availableHeight - 2 * top) / servers.length)
  const height = 2 * top + rowHeight * servers.length
  const entries = Math.max(isNarrow ? 2 : 4, extent.entries)
  const heads = Math.min(400, width * (entries > 8 ? 0.3 : 0.41))
  const logs = heads + (isNarrow ? 76 : 100)
  const counts = (width - logs - TALLY_WIDTH) / entries >= 40 ? TALLY_WIDTH : 0
  const free = width - logs - counts
  const columns = clamp(Math.floor(free / (5 + 9 * String(extent.term).length)), 1, entries)
  const cell = { width: Math.min(104, free / columns), height: Math.min(46, rowHeight * 0.72) }
  const radius = Math.max(12, Math.min(33, rowHeight / 2 - 6, heads / 8.5))
  const middle = (heads - 10) / 2
  const nodes = new Map<Address, RaftNodePositionAndSize>()
  servers.forEach((name, row) => {
    const level = servers.length < 3 ? 0.6 : 0.93 * ((2 * row) / (servers.length - 1) - 1)
    const out = (middle - radius - 7) * (servers.length === 3 ? 0.85 : Math.sqrt(1 - level ** 2))
    nodes.set(name, {
      x: middle + (row % 2 ? out : -out),
      y: top + (row + 0.5) * rowHeight,
      radius,
      width: 2 * radius,
      row,
    })
  })
  const isBelow = (name: string, i: number) => {
    const [first, last] = [0, -1].map((end) => areSeparatedByPartition(extent.cut, name, servers.at(end) as string))
    return clients.length > 2 || first === last ? i % 2 === 1 : first
  }
  for (const below of [false, true])
    clients
      .filter((name, i) => isBelow(name, i) === below)
      .forEach((name, i, { length }) => {
        const end = isNarrow || length > 1 ? logs - 10 : heads + 40
        const wide = Math.min(156, end / length - 8)
        nodes.set(name, {
          x: end - (length - i - 0.5) * (wide + 8),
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
    isNarrow,
    cell,
    columns,
    x: { heads, logs, counts: counts > 0 ? logs + columns * cell.width + 12 : undefined },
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
