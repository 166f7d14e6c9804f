import { mean, range, sort, sum } from 'd3-array'
import { createMap, maxOverItems } from '../../../engine/text/collections.ts'
import { nonzeroResourceKinds, sumResources } from '../../../protocols/mesos/resources.ts'
import type { CardDensity } from '../../../scene/graphics/cardLayout.ts'
import {
  createFigureSpace,
  type FigureArea,
  type FigureSpace,
  isNarrowBox,
} from '../../../scene/graphics/figureSpace.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  AGENT_PART_HEIGHTS,
  type AgentCapacities,
  type AgentLayout,
  layOutAgentCards,
  MAX_AGENT_HEIGHT,
  MAX_AGENT_ROW_HEIGHT,
  widthOfPreferredCells,
} from './agentCards.ts'
import { type AgentGridGeometry, layOutAgentGrid } from './agentGrid.ts'
import { divideIntoGrid } from './divideIntoGrid.ts'
import { chooseFrameworkDensity, heightOfLowestFrameworkCard } from './frameworkCards.ts'

export interface MesosAgentsAndFrameworks {
  readonly frameworks: readonly string[]
  /** The tasks of each framework, which determine the position of its card. */
  readonly tasks: readonly (readonly { readonly prefers: readonly string[] }[])[]
  /** The tasks of each framework at the end of the run, so that its card keeps one size. */
  readonly tasksAtEnd?: readonly (readonly unknown[])[] | undefined
  readonly agents: AgentCapacities
  /** The masters other than the leader. */
  readonly standbys: readonly string[]
}

export interface MesosStageLayout {
  readonly space: FigureSpace
  /** The whole figure, without its margins. */
  readonly area: PixelRect
  /** Whether the frameworks are to the right of the master. In a narrow figure, they are above the master. */
  readonly isWide: boolean
  readonly frameworks: ReadonlyMap<string, PixelRect>
  readonly frameworkColumn: PixelRect
  readonly frameworkDensity: CardDensity
  readonly master: PixelRect
  /** The space between the master and the frameworks, in which offers travel. */
  readonly offerLane: PixelRect
  readonly offerWidth: number
  /** The small cards of the masters other than the leader, below the leader's card. */
  readonly standbys: ReadonlyMap<string, PixelRect>
  readonly agentArea: PixelRect
  /** Whether each agent has its own row, beside its part of the offer. Otherwise the agents form a grid. */
  readonly hasRows: boolean
  readonly agents: readonly AgentLayout[]
  /** One square for each agent. It replaces `agents` if there are too many agents for cards. */
  readonly grid: AgentGridGeometry | undefined
  /** The row below the cards in which the user's own cluster has its add buttons. */
  readonly addRow: PixelRect | undefined
}

/** The size of the stage on a laptop. On a larger stage, the figure is enlarged. */
const REFERENCE_SIZE = { width: 1366, height: 552 } as const
const MIN_WIDE_WIDTH = 800
const HEADING_HEIGHT = 48
/** The height that a framework's card gets beside a grid of agents, including the gap to the next card. */
const FRAMEWORK_PITCH_BESIDE_GRID = 100
const MAX_FRAMEWORK_HEIGHT = 240
const SHORT_FRAMEWORK_CARD = { maxTasks: 2, height: 160, extraHeight: 44 } as const
const STANDBY_CARD = { minWidth: 88, height: 40, gap: 8 } as const
/** The narrowest gap that holds a task's card. */
const MIN_TASK_LANE_WIDTH = 104
const MIN_FRAMEWORK_SIZE = { width: 88, height: 26 } as const
const MIN_GRID_CARD_WIDTH = 72
/** In a narrow figure, offers travel below the frameworks. `lines` is the height with one line for each of 3 agents. */
const OFFER_LANE_HEIGHTS = { min: 60, lines: 94, max: 148 } as const
/** The height of an agent's card with its executors, including the gap to the next card. */
const AGENT_PITCH_WITH_EXECUTORS = 86
const MIN_GRID_HEIGHT = 150
const ADD_ROW = { height: 36, gap: 16 } as const

/** Divides the height below the frameworks of a narrow figure. The agents keep their executors if they can. */
function chooseOfferLaneHeight(height: number, agentCount: number, rowsHeight: number): number {
  const { min, lines, max } = OFFER_LANE_HEIGHTS
  const spare = height - Math.max(MIN_GRID_HEIGHT, agentCount * AGENT_PITCH_WITH_EXECUTORS)
  return spare >= min ? Math.min(spare, max) : clamp(height - rowsHeight, min, lines)
}

/**
 * Lays out the figure as three columns: the agents, the master and the frameworks. Tasks travel in the gap to the left
 * of the master, and offers in the gap to its right.
 */
export function layOutMesosStage(
  { agents, frameworks, tasks, standbys, tasksAtEnd }: MesosAgentsAndFrameworks,
  { box, textScale, canBuild = false }: Pick<FigureArea, 'box' | 'textScale'> & { readonly canBuild?: boolean },
): MesosStageLayout {
  const zoom = Math.max(1, textScale, Math.min(box.width / REFERENCE_SIZE.width, box.height / REFERENCE_SIZE.height))
  const space = createFigureSpace(box, zoom, { left: isNarrowBox(box) ? 12 : 32 })
  const area = {
    x: 0,
    y: 8,
    width: space.width,
    height:
      space.height - (box.height < 380 || isNarrowBox(box) ? 18 : 24) - (canBuild ? ADD_ROW.height + ADD_ROW.gap : 0),
  }
  const { width } = area
  const isWide =
    width >= MIN_WIDE_WIDTH && frameworks.length * MIN_FRAMEWORK_SIZE.height <= area.height - HEADING_HEIGHT

  const perRow = clamp(Math.floor(width / MIN_FRAMEWORK_SIZE.width), 1, frameworks.length)
  const frameworkRows = Math.ceil(frameworks.length / perRow)
  const kindCount = nonzeroResourceKinds(sumResources(agents.map(({ total }) => total))).length
  const rowsHeight = agents.length * (AGENT_PART_HEIGHTS.title + kindCount * AGENT_PART_HEIGHTS.labeledRow + 10)
  const standbysHeight = standbys.length > 0 ? STANDBY_CARD.height + STANDBY_CARD.gap : 0
  const taskCount = maxOverItems<readonly unknown[]>(tasksAtEnd ?? tasks, ({ length }) => length, 0)
  // Questions need the sizes of the tasks, so the frameworks get a line for each task before the agents get spare height.
  const sharedHeight = area.height - OFFER_LANE_HEIGHTS.min - standbysHeight
  const spareHeight = sharedHeight - (rowsHeight + 30 <= sharedHeight ? rowsHeight : MIN_GRID_HEIGHT)
  const pitchWithSizes = Math.min(heightOfLowestFrameworkCard(taskCount), Math.floor(spareHeight))
  // In the user's own cluster, a card needs space for a task and for the button that adds one.
  const minPitch = canBuild ? 68 : 30
  const frameworkPitch =
    frameworkRows > 1 ? MIN_FRAMEWORK_SIZE.height : clamp(Math.max(area.height - 352, pitchWithSizes), minPitch, 84)
  const frameworksHeight = frameworkRows * frameworkPitch
  const laneHeight = chooseOfferLaneHeight(area.height - standbysHeight - frameworksHeight, agents.length, rowsHeight)
  const top = isWide ? HEADING_HEIGHT : frameworksHeight + laneHeight
  const available = area.height - top - standbysHeight
  const height = Math.min(
    available,
    Math.max(MAX_AGENT_HEIGHT, Math.max(agents.length, 0.8 * frameworks.length) * MAX_AGENT_ROW_HEIGHT),
  )
  const y = area.y + top + (isWide ? (available - height) / 2 : 0)

  const frameworkWidth = clamp(0.16 * width, 164, 220)
  const masterWidth = isWide ? clamp(0.2 * width, 168, 240) : clamp(0.33 * width, 150, 254)
  // An offer fits into the master, and into its lane with some distance to travel.
  const offerWidth = masterWidth - (masterWidth > 160 ? 12 : 0)
  const laneWidth = offerWidth + clamp(0.1 * width - 46, 44, 84)
  const widestTaskLane = clamp(0.3 * width - 190, 120, 220)
  const cellsWidth = width - frameworkWidth - masterWidth - widestTaskLane - laneWidth - 100
  const shortage = isWide ? Math.max(0, widthOfPreferredCells(agents) - cellsWidth) : 0
  const taskLane = isNarrowBox(area) ? 26 : Math.max(MIN_TASK_LANE_WIDTH, widestTaskLane - shortage / 2)
  const right = width - (isWide ? frameworkWidth + laneWidth : 0)

  const hasRows = height >= rowsHeight
  // Beside a grid, the master and the frameworks have few lines, so their cards would be mostly empty at full height.
  const cardsHeight =
    hasRows || !isWide ? height : Math.min(height, Math.max(3, frameworks.length) * FRAMEWORK_PITCH_BESIDE_GRID)
  const master = { x: right - masterWidth, y: y + (height - cardsHeight) / 2, width: masterWidth, height: cardsHeight }
  const agentArea = { x: 0, y, width: master.x - (hasRows ? taskLane : Math.min(taskLane, 64)), height }
  const maxGridRows = Math.floor(height / (AGENT_PART_HEIGHTS.title + kindCount * AGENT_PART_HEIGHTS.unlabeledRow + 14))
  const columns = hasRows ? 1 : Math.max(2, Math.ceil(agents.length / maxGridRows))
  const hasCards = hasRows || agentArea.width / columns >= MIN_GRID_CARD_WIDTH

  const maxTaskCount = tasksAtEnd ? taskCount : Infinity
  const cardHeight = maxTaskCount > SHORT_FRAMEWORK_CARD.maxTasks ? MAX_FRAMEWORK_HEIGHT : SHORT_FRAMEWORK_CARD.height
  const columnHeight = Math.min(master.height, frameworks.length * cardHeight)
  const frameworkColumn = { x: width - frameworkWidth, y: master.y, width: frameworkWidth, height: columnHeight }
  const frameworkBoxes = isWide
    ? divideIntoGrid(frameworkColumn, frameworks.length, 1)
    : divideIntoGrid({ ...area, height: frameworkRows * frameworkPitch }, frameworks.length, perRow)
  const slotHeight = frameworkBoxes[0]?.height ?? 0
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
    frameworkColumn,
    frameworkDensity: chooseFrameworkDensity(frameworkCards, taskCount),
    master,
    offerLane: isWide
      ? { ...master, x: right, width: laneWidth }
      : { x: 0, y: y - laneHeight, width, height: laneHeight },
    offerWidth,
    standbys: createMap(standbys, (_, i) => standbyBoxes[i] as PixelRect),
    agentArea,
    hasRows,
    agents: hasCards ? layOutAgentCards(agents, agentArea, columns) : [],
    grid: hasCards ? undefined : layOutAgentGrid(agents.length, agentArea),
    addRow: canBuild
      ? { x: 0, y: y + height + standbysHeight + ADD_ROW.gap, width, height: ADD_ROW.height }
      : undefined,
  }
}
