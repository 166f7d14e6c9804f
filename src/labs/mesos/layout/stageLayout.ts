import { mean, range, sort, sum } from 'd3-array'
import { createArray, createMap, maxOverItems } from '../../../engine/text/collections.ts'
import { nonzeroResourceKinds, type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import {
  createFigureSpace,
  type FigureArea,
  type FigureSpace,
  isNarrowBox,
} from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { type AgentGridGeometry, layOutAgentGrid } from './agentGrid.ts'
import {
  fitResourceCells,
  heightOfResourceCells,
  type ResourceCellScale,
  widthOfResourceCells,
} from './resourceCells.ts'

type Agents = readonly { readonly name: string; readonly total: Resources }[]

export interface MesosAgentsAndFrameworks {
  readonly frameworks: readonly string[]
  /** The tasks of each framework, which determine the position of its card. */
  readonly tasks: readonly (readonly { readonly prefers: readonly string[] }[])[]
  /** The tasks of each framework at the end of the run, so that its card keeps one size. */
  readonly tasksAtEnd?: readonly (readonly unknown[])[] | undefined
  readonly agents: Agents
  /** The masters other than the leader. */
  readonly standbys: readonly string[]
}

/** The position of an agent's card and of its three parts: the title, the cells and the executors. */
export interface AgentLayout {
  readonly name: string
  readonly total: Resources
  readonly box: PixelRect
  readonly padding: number
  readonly titleY: number
  /** The top left corner of the cells. The names of the resources are to its left, if there is space. */
  readonly cellsAt: Point
  readonly scale: ResourceCellScale
  /** The vertical center of the cells. */
  readonly middle: number
  /** The vertical center of the executors. Undefined if they do not fit. */
  readonly executorsY: number | undefined
}

export interface MesosStageLayout {
  readonly space: FigureSpace
  /** The whole figure, without its margins. */
  readonly area: PixelRect
  /** Whether the frameworks are to the right of the master. In a narrow figure, they are above the master. */
  readonly isWide: boolean
  readonly frameworks: ReadonlyMap<string, PixelRect>
  /** The height of the title and of each line in a framework's card. */
  readonly frameworkLineHeight: number
  readonly master: PixelRect
  /** The small cards of the masters other than the leader, below the leader's card. */
  readonly standbys: ReadonlyMap<string, PixelRect>
  readonly agentArea: PixelRect
  /** Whether each agent has its own row, beside its part of the offer. Otherwise the agents form a grid. */
  readonly hasRows: boolean
  readonly agents: readonly AgentLayout[]
  /** One square for each agent. It replaces `agents` if there are too many agents for cards. */
  readonly grid: AgentGridGeometry | undefined
}

/** The size of the stage on a laptop. On a larger stage, the figure is enlarged. */
const REFERENCE_SIZE = { width: 1366, height: 552 } as const
const MIN_WIDE_WIDTH = 800
const HEADING_HEIGHT = 48
/** The height that a framework's card gets beside a grid of agents, including the gap to the next card. */
const FRAMEWORK_PITCH_BESIDE_GRID = 100
const MAX_ROW_HEIGHT = 190
/** A single agent's card is as high as the cards of two frameworks. */
const MAX_AGENT_HEIGHT = 340
const MAX_FRAMEWORK_HEIGHT = 240
const SHORT_FRAMEWORK_CARD = { maxTasks: 2, height: 160, extraHeight: 44 } as const
const STANDBY_CARD = { minWidth: 88, height: 40, gap: 8 } as const
/** The gaps beside the master become narrower before the agents' cells become smaller than this. */
const PREFERRED_CELL_WIDTH = 18
/** The narrowest gaps that hold a task's card and a message's label. */
const MIN_LANE_WIDTHS = { task: 104, offer: 100 } as const
const MIN_FRAMEWORK_SIZE = { width: 88, height: 26 } as const
const MIN_GRID_CARD_WIDTH = 72
const MIN_SHORTENED_CARD_WIDTH = 346
/** The heights of the parts of an agent's card. `labeledRow` is a row of cells that has a name beside it. */
const CARD_HEIGHTS = { title: 22, executors: 26, labeledRow: 16, unlabeledRow: 8 } as const

/**
 * Lays out the figure as three columns: the agents, the master and the frameworks. Tasks travel in the gap to the left
 * of the master, and offers in the gap to its right.
 */
export function layOutMesosStage(
  { agents, frameworks, tasks, standbys, tasksAtEnd }: MesosAgentsAndFrameworks,
  { box, textScale }: Pick<FigureArea, 'box' | 'textScale'>,
): MesosStageLayout {
  const zoom = Math.max(1, textScale, Math.min(box.width / REFERENCE_SIZE.width, box.height / REFERENCE_SIZE.height))
  const space = createFigureSpace(box, zoom, { left: isNarrowBox(box) ? 12 : 32 })
  const area = {
    x: 0,
    y: 8,
    width: space.width,
    height: space.height - (box.height < 380 || isNarrowBox(box) ? 18 : 24),
  }
  const { width } = area
  const isWide =
    width >= MIN_WIDE_WIDTH && frameworks.length * MIN_FRAMEWORK_SIZE.height <= area.height - HEADING_HEIGHT

  const perRow = clamp(Math.floor(width / MIN_FRAMEWORK_SIZE.width), 1, frameworks.length)
  const frameworkRows = Math.ceil(frameworks.length / perRow)
  const frameworkPitch = frameworkRows > 1 ? MIN_FRAMEWORK_SIZE.height : clamp(area.height - 324, 30, 84)
  const top = isWide ? HEADING_HEIGHT : frameworkRows * frameworkPitch + 52
  const available = area.height - top - (standbys.length > 0 ? STANDBY_CARD.height + STANDBY_CARD.gap : 0)
  const height = Math.min(
    available,
    Math.max(MAX_AGENT_HEIGHT, Math.max(agents.length, 0.8 * frameworks.length) * MAX_ROW_HEIGHT),
  )
  const y = area.y + top + (isWide ? (available - height) / 2 : 0)

  const frameworkWidth = clamp(0.16 * width, 164, 220)
  const masterWidth = isWide
    ? clamp(Math.max(0.21 * width, 0.44 * width - 229), 168, 284)
    : clamp(0.3 * width, 132, 254)
  const lanes = { task: clamp(0.3 * width - 190, 120, 220), offer: clamp(0.25 * width - 150, 116, 160) }
  const cellsWidth = width - frameworkWidth - masterWidth - lanes.task - lanes.offer - 100
  const shortage = isWide ? Math.max(0, widthOfPreferredCells(agents) - cellsWidth) : 0
  const taskLane = isNarrowBox(area) ? 26 : Math.max(MIN_LANE_WIDTHS.task, lanes.task - shortage / 2)
  const offerLane = Math.max(MIN_LANE_WIDTHS.offer, lanes.offer - shortage / 2)
  const right = width - (isWide ? frameworkWidth + offerLane : 0)

  const kindCount = nonzeroResourceKinds(sumResources(agents.map(({ total }) => total))).length
  const hasRows = height / agents.length >= CARD_HEIGHTS.title + kindCount * CARD_HEIGHTS.labeledRow + 10
  // Beside a grid, the master and the frameworks have few lines, so their cards would be mostly empty at full height.
  const cardsHeight =
    hasRows || !isWide ? height : Math.min(height, Math.max(3, frameworks.length) * FRAMEWORK_PITCH_BESIDE_GRID)
  const master = { x: right - masterWidth, y: y + (height - cardsHeight) / 2, width: masterWidth, height: cardsHeight }
  const agentArea = { x: 0, y, width: master.x - (hasRows ? taskLane : Math.min(taskLane, 64)), height }
  const maxGridRows = Math.floor(height / (CARD_HEIGHTS.title + kindCount * CARD_HEIGHTS.unlabeledRow + 14))
  const columns = hasRows ? 1 : Math.max(2, Math.ceil(agents.length / maxGridRows))
  const hasCards = hasRows || agentArea.width / columns >= MIN_GRID_CARD_WIDTH

  const maxTaskCount = tasksAtEnd ? maxOverItems(tasksAtEnd, ({ length }) => length, 0) : Infinity
  const cardHeight = maxTaskCount > SHORT_FRAMEWORK_CARD.maxTasks ? MAX_FRAMEWORK_HEIGHT : SHORT_FRAMEWORK_CARD.height
  const columnHeight = Math.min(master.height, frameworks.length * cardHeight)
  const frameworkColumn = { x: width - frameworkWidth, y: master.y, width: frameworkWidth, height: columnHeight }
  const frameworkBoxes = isWide
    ? divideIntoGrid(frameworkColumn, frameworks.length, 1)
    : divideIntoGrid({ ...area, height: frameworkRows * frameworkPitch }, frameworks.length, perRow)
  const slotHeight = frameworkBoxes[0]?.height ?? 0
  const frameworkLineHeight = Math.min(slotHeight, slotHeight < 110 ? 24 : slotHeight < 150 ? 32 : 36)
  // A framework is drawn near the agents that its tasks prefer, so that its replies travel in a straight line.
  const preferredRow = (i: number) =>
    mean(tasks[i]?.flatMap(({ prefers }) => prefers) ?? [], (agent) => agents.findIndex(({ name }) => name === agent))
  const order = sort(range(frameworks.length), (i) => (isWide && hasRows ? preferredRow(i) : undefined) ?? i)
  // Two waiting tasks are cramped in a short card, so such cards share the free space below the column.
  const crampedRows = order.flatMap((i, row) =>
    isWide && maxTaskCount === SHORT_FRAMEWORK_CARD.maxTasks && tasksAtEnd?.[i]?.length === maxTaskCount ? row : [],
  )
  const extraHeight = Math.min(
    SHORT_FRAMEWORK_CARD.extraHeight,
    (master.height - columnHeight) / (crampedRows.length || 1),
  )
  // High cards divide their column by their numbers of tasks.
  const counts = order.map((i) => Math.min(3, tasksAtEnd?.[i]?.length ?? 0))
  const heightPerTask = slotHeight > 200 ? SHORT_FRAMEWORK_CARD.extraHeight : 0
  const extras = counts.map((count, row) =>
    crampedRows.includes(row) ? extraHeight : heightPerTask * (count - (mean(counts) ?? 0)),
  )
  const frameworkCards = frameworkBoxes.map((card, row) => ({
    ...card,
    y: card.y + sum(extras.slice(0, row)),
    height: card.height + (extras[row] ?? 0),
  }))
  const standbysWidth = Math.max(masterWidth, standbys.length * STANDBY_CARD.minWidth)
  const standbyRow = {
    x: Math.min(master.x + (masterWidth - standbysWidth) / 2, width - standbysWidth),
    y: y + height + STANDBY_CARD.gap,
    width: standbysWidth,
    height: STANDBY_CARD.height,
  }
  const standbyBoxes = divideIntoGrid(standbyRow, standbys.length, standbys.length)
  return {
    space,
    area,
    isWide,
    frameworks: createMap(frameworks, (_, i) => frameworkCards[order.indexOf(i)] as PixelRect),
    frameworkLineHeight,
    master,
    standbys: createMap(standbys, (_, i) => standbyBoxes[i] as PixelRect),
    agentArea,
    hasRows,
    agents: hasCards ? layOutAgentCards(agents, agentArea, columns) : [],
    grid: hasCards ? undefined : layOutAgentGrid(agents.length, agentArea),
  }
}

/** Returns the width that the longest row of cells should have. A row with very many cells is drawn as a bar. */
function widthOfPreferredCells(agents: Agents): number {
  const counts = agents.flatMap(({ total }) => [total.cpus, total.mem_gb]).filter((count) => count <= 40)
  return PREFERRED_CELL_WIDTH * maxOverItems(counts, (count) => count, 0)
}

/** Returns equal boxes that fill an area row by row. Small boxes get small gaps. */
function divideIntoGrid(area: PixelRect, count: number, columns: number): PixelRect[] {
  const rows = Math.ceil(count / columns)
  const gap = clamp((area.height / rows - 56) / 8, 4, 14)
  const [across, down] = [(area.width + gap) / columns, (area.height + gap) / rows]
  return createArray(count, (i) => ({
    x: area.x + (i % columns) * across,
    y: area.y + Math.floor(i / columns) * down,
    width: across - gap,
    height: down - gap,
  }))
}

/** Lays out the agents' cards in a grid. All cards have the same cell size. */
export function layOutAgentCards(agents: Agents, area: PixelRect, columns: number): AgentLayout[] {
  const slots = divideIntoGrid(area, agents.length, columns)
  const totals = agents.map(({ total }) => total)
  const kindCount = nonzeroResourceKinds(sumResources(totals)).length
  const { title, executors, labeledRow, unlabeledRow } = CARD_HEIGHTS
  const { width, height: slotHeight } = slots[0] ?? area
  const height = Math.min(slotHeight, columns === 1 ? MAX_AGENT_HEIGHT : MAX_ROW_HEIGHT)
  const spare = height - title - kindCount * labeledRow
  const hasLabels = width >= 150 && spare >= 0
  const footer = hasLabels && spare >= executors + 4 ? executors : 0
  const padding = width >= 300 ? 16 : 8
  const indent = padding + (hasLabels ? (width >= Math.max(300, widthOfPreferredCells(agents) + 100) ? 70 : 36) : 0)
  const minPitch = hasLabels ? labeledRow : unlabeledRow
  const maxPitch = clamp((0.62 * (height - title - footer)) / kindCount, minPitch, height > MAX_ROW_HEIGHT ? 60 : 32)
  const scale = fitResourceCells(totals, width - indent - padding + 3, minPitch, maxPitch)
  const cellsHeight = heightOfResourceCells(scale)
  const gap = (height - title - cellsHeight - footer) / (footer > 0 ? 4 : 3)
  // In a single column, small agents get shorter cards, which leaves more space for the tasks that travel to them.
  const cardWidthOf = (total: Resources) =>
    columns === 1
      ? Math.min(width, Math.max(indent + widthOfResourceCells(scale, total) + padding, MIN_SHORTENED_CARD_WIDTH))
      : width
  return agents.map(({ name, total }, i) => {
    const slot = slots[i] as PixelRect
    const y = slot.y + (slotHeight - height) / 2
    const cellsY = y + title + 2 * gap
    return {
      name,
      total,
      box: { x: slot.x, y, width: cardWidthOf(total), height },
      padding,
      titleY: y + gap + title / 2,
      cellsAt: { x: slot.x + indent, y: cellsY },
      scale,
      middle: cellsY + cellsHeight / 2,
      executorsY: footer > 0 ? cellsY + cellsHeight + gap + footer / 2 : undefined,
    }
  })
}
