import { greatest } from 'd3-array'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import {
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
  sumResources,
} from '../../../protocols/mesos/resources.ts'
import { namesOf } from '../../../protocols/mesos/scenario/specs.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { layOutAgentGrid } from '../components/agent-map/grid.ts'

/** The position of an agent's resource bars and of the text next to or below them. */
export interface AgentLayout {
  readonly name: string
  /** One bar for each resource that the agent has. */
  readonly bars: readonly { readonly kind: ResourceKind; readonly box: PixelRect }[]
  /** The bounding box of all bars. */
  readonly frame: PixelRect
  /** The point above the agent's bars where its messages start and end. */
  readonly port: Point
  /** The area for the text next to the bars. Undefined if there is space only for the name. */
  readonly textArea: Omit<PixelRect, 'width'> | undefined
  /** The maximum width of the text or the name. */
  readonly maxTextWidth: number
  /** The center of the name below the bars. Undefined if the name is in `textArea` or is not shown. */
  readonly nameAt: Point | undefined
  /** The top center of the row of executors below the name. Undefined if the row does not fit. */
  readonly tagsAt?: Point | undefined
}

export interface MesosStageLayout {
  readonly frameworks: ReadonlyMap<string, PixelRect>
  readonly master: PixelRect
  /** The number of frameworks that the master's box lists. */
  readonly rows: number
  /** The box of the first offer card. Further cards are stacked on top of it with an offset. */
  readonly ticket: PixelRect
  /** The number of text rows that fit on an offer card. Each row lists the resources of one agent. */
  readonly ticketRows: number
  readonly agents: readonly AgentLayout[]
  /** The grid of squares that replaces `agents` when there are too many agents to draw as named bars. */
  readonly map: AgentMapLayout | undefined
  /** The box of the dominant share table. It is shown only if the cluster has one agent, which leaves space for it. */
  readonly shareTable: PixelRect | undefined
  /** Whether the agents' bars are large and labeled. */
  readonly large: boolean
  /** Whether the frameworks' boxes have space for a line of status text. */
  readonly wordy: boolean
  readonly narrow: boolean
  /** The scale factor for lengths and text. */
  readonly zoom: number
}

/** The layout of a large cluster as a grid with one square for each agent, and the agents' names in grid order. */
export type AgentMapLayout = ReturnType<typeof layOutAgentMap>

/** The maximum number of agents that are drawn with large bars. */
const MAX_LARGE_AGENTS = 6
/** If there are more frameworks than this, their boxes are small and wrap into `MAX_FRAMEWORK_ROWS` rows. */
const MAX_LARGE_FRAMEWORKS = 8
const MAX_FRAMEWORK_ROWS = 2
/** A stage narrower than this uses the phone layout. */
const NARROW_WIDTH = 560
/**
 * The number of rows on a large and on a small offer card. Each row lists one agent. If an offer has more agents than
 * rows, the last row says how many agents are not listed.
 */
const OFFER_CARD_ROWS = { large: 4, small: 3 } as const

export interface MesosAgentsAndFrameworks {
  readonly frameworks: readonly string[]
  readonly agents: Agents
}

type Agents = readonly { readonly name: string; readonly total: Resources }[]

const resourceKindsOfAgents = (agents: Agents) => resourceKindsOf(sumResources(agents.map(({ total }) => total)))

/** Lays out the stage: the frameworks at the top, the master below them, and the agents at the bottom. */
export function layOutMesosStage(
  participants: MesosAgentsAndFrameworks,
  size: ElementSize,
  zoom: number,
  bottomSpace: number,
): MesosStageLayout {
  const { agents, frameworks } = participants
  const narrow = size.width < NARROW_WIDTH
  const side = narrow ? 14 : 32
  const width = size.width - 2 * side
  const large = agents.length <= MAX_LARGE_AGENTS
  const crowded = !large || frameworks.length > MAX_LARGE_FRAMEWORKS
  const isCompact = crowded || size.height - bottomSpace < 430 * zoom
  const isTight = narrow || isCompact
  const frameworkRow = layOutFrameworks(frameworks, { x: side, y: 6, width }, zoom, isTight)
  const isSmallPhone = narrow && size.height - bottomSpace < 300 * zoom
  const gap = (isSmallPhone ? 20 : isTight ? 40 : 58) * zoom
  const rows = Math.min(frameworks.length, isTight ? 3 : 4)
  const ticketRows = OFFER_CARD_ROWS[isTight ? 'small' : 'large']
  const ticketHeight = (isTight ? 92 : 40 + 23 * ticketRows) * zoom
  // The fraction of the width that the master's box gets. The rest must be wide enough for the three columns of the
  // offer card.
  const share = narrow ? 0.52 : width < 700 * zoom ? 0.5 : 0.56
  const beside = (narrow ? 30 : width < 700 * zoom ? 40 : 70) * zoom
  const masterHeight = Math.max(ticketHeight * 0.8, (46 + rows * (isTight ? 24 : 30)) * zoom)
  const master = {
    x: side,
    y: frameworkRow.bottom + gap,
    width: Math.min(narrow ? width : 486 * zoom, width * share),
    height: masterHeight,
  }
  const kinds = resourceKindsOfAgents(agents)
  const ticketWidth = Math.min((252 + 66 * (kinds.length - 2)) * zoom, width - master.width - beside)
  const ticket = {
    x: narrow ? size.width - side - ticketWidth : master.x + master.width + beside,
    y: master.y + (masterHeight - ticketHeight) / 2,
    width: ticketWidth,
    height: ticketHeight,
  }
  const top =
    Math.max(master.y + masterHeight, ticket.y + ticketHeight) +
    (isSmallPhone ? 20 : narrow ? 30 : isCompact ? 28 : 62) * zoom
  const area = { x: side, y: top, width, height: size.height - bottomSpace - top }
  const small = large ? undefined : layOutSmallAgents(agents, area, zoom)
  const shareTable = shareTableBox(participants, kinds.length, area, zoom)
  const agentArea = shareTable === undefined ? area : { ...area, width: shareTable.x - area.x }
  return {
    frameworks: frameworkRow.boxes,
    master,
    rows,
    ticket,
    ticketRows,
    agents: large ? layOutAgentsWithLargeBars(agents, agentArea, zoom, narrow ? 'narrow' : 'wide') : (small ?? []),
    map: large || small !== undefined ? undefined : layOutAgentMap(agents, area, zoom),
    shareTable,
    large,
    wordy: frameworkRow.wordy,
    narrow,
    zoom,
  }
}

/** The sizes for placing the dominant share table beside a single agent, in pixels before zoom. */
const SHARE_TABLE = {
  /** The width reserved for an agent with two kinds of resources. */
  agent: 345,
  /** The width reserved for an agent with more than two kinds of resources. */
  wideAgent: 470,
  minWidth: 330,
  maxWidth: 560,
  /** The height of the table's header. */
  header: 20,
  /** The minimum height of a table row. */
  minRow: 26,
} as const

function shareTableBox(
  { agents, frameworks }: MesosAgentsAndFrameworks,
  kinds: number,
  area: PixelRect,
  zoom: number,
): PixelRect | undefined {
  const { agent, wideAgent, minWidth, maxWidth, header, minRow } = SHARE_TABLE
  const offset = (kinds > 2 ? wideAgent : agent) * zoom
  const width = Math.min(maxWidth * zoom, area.width - offset)
  const fits = width >= minWidth * zoom && area.height >= (header + minRow * frameworks.length) * zoom
  return agents.length === 1 && frameworks.length > 1 && fits ? { ...area, x: area.x + offset, width } : undefined
}

function layOutFrameworks(
  names: readonly string[],
  { x, y, width }: Omit<PixelRect, 'height'>,
  zoom: number,
  tight: boolean,
) {
  const many = names.length > MAX_LARGE_FRAMEWORKS
  const gap = (many ? 6 : tight ? 10 : 24) * zoom
  const fitting = Math.floor((width + gap) / (96 * zoom + gap))
  const perRow = Math.max(1, many ? Math.ceil(names.length / MAX_FRAMEWORK_ROWS) : Math.min(names.length, fitting))
  const boxWidth = Math.min(354 * zoom, (width - gap * (perRow - 1)) / perRow)
  // The horizontal distance from one box to the next. Two frameworks are placed at opposite ends of the row, so that
  // their messages to the master do not overlap.
  const step = names.length === 2 ? width - boxWidth : boxWidth + gap
  const wordy = !tight && boxWidth >= 190 * zoom && names.length <= perRow
  const height = (wordy ? 78 : many ? 26 : 40) * zoom
  const rowHeight = height + (many ? 5 : 8) * zoom
  const boxes: ReadonlyMap<string, PixelRect> = new Map(
    names.map((name, i) => [
      name,
      { x: x + (i % perRow) * step, y: y + Math.floor(i / perRow) * rowHeight, width: boxWidth, height },
    ]),
  )
  const lines = Math.max(1, Math.ceil(names.length / perRow))
  return { boxes, bottom: y + (lines - 1) * rowHeight + height, wordy }
}

/**
 * The minimum width of an agent's column at which text fits next to the agent's bars. `tight` is the minimum with small
 * gaps, and `roomy` is the minimum with normal gaps.
 */
const SIDE_TEXT_MIN_WIDTH = { tight: 215, roomy: 250 } as const

/** The height needed for the name, the capacity and three executors next to an agent's bars. */
const SIDE_TEXT_HEIGHT = 156

/**
 * Lays out agents whose bar heights are proportional to their resources. For each resource, the agent with the largest
 * amount gets the full height.
 */
export function layOutAgentsWithLargeBars(
  agents: Agents,
  area: PixelRect,
  zoom: number,
  captions: 'wide' | 'narrow' | 'none',
): AgentLayout[] {
  const column = area.width / Math.max(1, agents.length)
  const kinds = resourceKindsOfAgents(agents)
  const gaps = kinds.length - 1
  const beside = captions !== 'none' && column >= SIDE_TEXT_MIN_WIDTH.tight * zoom
  const isTight = column < SIDE_TEXT_MIN_WIDTH.roomy * zoom
  const between = (!beside ? 8 : isTight ? 10 : 15) * zoom
  const apart = beside ? (isTight ? 132 : 150) * zoom : captions === 'none' ? 24 : 14
  const bar = Math.min((kinds.length > 2 ? 44 : 60) * zoom, (column - apart - gaps * between) / kinds.length)
  const caption = { wide: 22, narrow: 18, none: 0 }[captions] * zoom
  const hasNameBelow = !beside && captions !== 'none'
  const hasTags = hasNameBelow && area.height >= 100 * zoom
  const under = (hasTags ? 42 : hasNameBelow ? 20 : 0) * zoom
  const highest = Math.max(24, area.height - caption - under)
  const maxAmount = (kind: ResourceKind) => Math.max(1, ...agents.map(({ total }) => resourceAmount(total, kind)))

  const width = kinds.length * bar + gaps * between
  const floor = area.y + highest
  const textHeight = Math.min(area.height, SIDE_TEXT_HEIGHT * zoom)
  const textY = area.y + area.height - textHeight
  return agents.map(({ name, total }, i) => {
    const x = area.x + i * column
    const bars = kinds.flatMap((kind, index) => {
      const amount = resourceAmount(total, kind)
      const height = Math.max(14, amount * (highest / maxAmount(kind)))
      const box = { x: x + index * (bar + between), y: floor - height, width: bar, height }
      return amount === 0 ? [] : [{ kind, box }]
    })
    const top = Math.min(...bars.map(({ box }) => box.y))
    const middle = x + width / 2
    return {
      name,
      bars,
      frame: { x, y: top, width, height: floor - top },
      port: { x: middle, y: top - 8 * zoom },
      maxTextWidth: beside ? column - width - (isTight ? 16 : 24) * zoom : Math.max(column, width) - 6,
      textArea: beside ? { x: x + width + (isTight ? 10 : 14) * zoom, y: textY, height: textHeight } : undefined,
      nameAt: hasNameBelow ? { x: middle, y: floor + caption + 12 * zoom } : undefined,
      tagsAt: hasTags ? { x: middle, y: floor + caption + 19 * zoom } : undefined,
    }
  })
}

function layOutAgentMap(agents: Agents, area: PixelRect, zoom: number) {
  const names = namesOf(agents)
  return { grid: layOutAgentGrid(names.length, area, zoom), names, indexOf: new Map(names.map((name, i) => [name, i])) }
}

/** The minimum size of a small agent with its name, in pixels before zoom. */
const MIN_SMALL_AGENT_SIZE = { width: 42, height: 52 } as const

/** The gap between the bars of a small agent, in pixels. */
const SMALL_GAP = 3

/** Lays out many agents as a grid of small, equally tall bars. Returns undefined if their names do not fit. */
function layOutSmallAgents(agents: Agents, area: PixelRect, zoom: number): AgentLayout[] | undefined {
  const count = agents.length
  const named = { width: MIN_SMALL_AGENT_SIZE.width * zoom, height: MIN_SMALL_AGENT_SIZE.height * zoom }
  if (count > (area.width * area.height) / (named.width * named.height)) return undefined
  const fits = (columns: number) => {
    const rows = Math.ceil(count / columns)
    return Math.min(area.width / columns / 40, area.height / rows / 44)
  }
  const columns = greatest(inclusiveIntegerRange(1, count), fits) ?? 1
  const cell = { width: area.width / columns, height: Math.min(120 * zoom, area.height / Math.ceil(count / columns)) }
  if (cell.width < named.width || cell.height < named.height) return undefined
  const kinds = resourceKindsOfAgents(agents)
  const bar = Math.min(16 * zoom, (cell.width * 0.64) / kinds.length)
  const width = kinds.length * bar + (kinds.length - 1) * SMALL_GAP
  const height = cell.height - 24
  return agents.map(({ name, total }, i) => {
    const x = area.x + (i % columns) * cell.width
    const y = area.y + Math.floor(i / columns) * cell.height
    const middle = x + width / 2
    return {
      name,
      bars: kinds.flatMap((kind, index) => {
        const box = { x: x + index * (bar + SMALL_GAP), y, width: bar, height }
        return resourceAmount(total, kind) === 0 ? [] : [{ kind, box }]
      }),
      frame: { x, y, width, height },
      port: { x: middle, y: y - 3 },
      textArea: undefined,
      maxTextWidth: cell.width - 1,
      nameAt: { x: middle, y: y + height + 15 },
    }
  })
}
