import { group, max } from 'd3-array'
import { type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, type FrameworkStylesByName, formatMesosTaskLabel } from '../model/frameworkStyle.ts'
import type { LaunchInFlight } from '../model/offersAndLaunches.ts'
import type { AgentLayout } from './agentCards.ts'
import type { AgentShape } from './nodeShapes.ts'
import { heightOfResourceCells, type ResourceCellScale, widthOfResourceCells } from './resourceCells.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** The tasks that the master has sent to one agent. They have the same cells as the space that they will fill. */
export interface TaskCardShape {
  readonly place: AgentLayout
  readonly launches: readonly [LaunchInFlight, ...LaunchInFlight[]]
  /** The point on the master's edge from which the card grows. */
  readonly origin: Point
  /** The distance from the card's cells to the cells that they will fill on the agent. */
  readonly landingDistance: number
  readonly identity: FrameworkStyle
  /** From the longest version to the shortest. */
  readonly titles: readonly string[]
  readonly amount: Resources
  /** The place at which the card waits after the master has forwarded its tasks. */
  readonly box: PixelRect
  readonly scale: ResourceCellScale
}

const MIN_CARD_WIDTH = 70
/** The space on both sides of a card that the arrow needs. */
const ARROW_SPACE = 32
const LABELED_ARROW_SPACE = 64
/** The card fades while its cells travel this far into the agent. */
const FADE_DISTANCE = 60
/** The position of a card between two steps, as it moves from the master (0) to the agent (1). */
export const TASK_CARD_REST = 0.5

/** Returns a card for each agent that tasks are traveling to, unless the gap beside the master is too narrow. */
export function layOutTaskCards(
  agents: readonly AgentShape[],
  launches: readonly LaunchInFlight[],
  identities: FrameworkStylesByName,
  layout: MesosStageLayout,
): TaskCardShape[] {
  const launchesByAgent = group(
    launches.filter(({ isForwarded }) => isForwarded),
    ({ agent }) => agent,
  )
  // The cards of all tasks form one column.
  const left = max(layout.agents, ({ name, box }) => (launchesByAgent.has(name) ? box.x + box.width : 0)) ?? 0
  return agents.flatMap((agent) =>
    buildTaskCard(agent, launchesByAgent.get(agent.name) ?? [], identities, layout, left),
  )
}

/**
 * Returns how a card is drawn at a position on its way. It grows out of the master's edge and stops at the agent's
 * edge. Only its cells go on, along the agent's own cells, so a task never covers any text.
 */
export function locateTaskCard({ box, place, landingDistance, launches }: TaskCardShape, position: number) {
  const growth = Math.min(1, position / TASK_CARD_REST)
  // The tasks for one agent share a card, which lands with the last of them.
  const landing = launches.length > 1 ? 0 : Math.max(0, position - TASK_CARD_REST) / (1 - TASK_CARD_REST)
  const cellsShift = landing * landingDistance
  const cardShift = Math.min(cellsShift, box.x - place.box.x - place.box.width)
  const opacity = 1 - Math.min(1, (cellsShift - cardShift) / Math.min(FADE_DISTANCE, landingDistance - cardShift))
  return { growth, cardShift, cellsShift, opacity }
}

function buildTaskCard(
  { place, cells }: AgentShape,
  arriving: readonly LaunchInFlight[],
  identities: FrameworkStylesByName,
  { master, hasRows }: MesosStageLayout,
  left: number,
): TaskCardShape[] {
  const { padding } = place.density
  const { box, cellsAt, scale } = place
  const [first, ...others] = arriving
  const gap = master.x - left
  if (first === undefined || !hasRows || gap - ARROW_SPACE < MIN_CARD_WIDTH) return []
  const launches = [first, ...others.filter((one) => one.framework === first.framework)] as const
  const used = sumResources(cells.filter(({ use }) => use === 'task').map(({ amount }) => amount))
  const identity = identities.get(first.framework) as FrameworkStyle
  const labels = launches.map(({ task, job }) => formatMesosTaskLabel(identity, task, job)).join(', ')
  const amount = sumResources(launches)
  const cellsWidth = widthOfResourceCells(scale, amount)
  const width = Math.min(gap - ARROW_SPACE, Math.max(116, cellsWidth + 2 * padding))
  const shrink = Math.min(1, (width - 2 * padding + 4) / cellsWidth)
  const y = Math.max(box.y, cellsAt.y - 38)
  const bottom = Math.min(box.y + box.height, cellsAt.y + heightOfResourceCells(scale) + 37)
  const x = master.x - width - clamp(gap - width - LABELED_ARROW_SPACE, 13, (gap - width) / 2)
  return [
    {
      place,
      launches,
      origin: { x: master.x, y: place.middle },
      landingDistance: x + padding - cellsAt.x - widthOfResourceCells(scale, used),
      identity,
      titles:
        launches.length > 1 ? [`Tasks ${labels}`, labels, `${launches.length} tasks`] : [`Task ${labels}`, labels],
      amount,
      box: { x, y, width, height: bottom - y },
      scale: {
        pitch: Math.max(12, scale.pitch * shrink),
        rows: scale.rows.map(({ kind, unit }) => ({ kind, unit: unit * shrink })),
      },
    },
  ]
}
