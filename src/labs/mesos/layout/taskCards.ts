import { group, max, sort } from 'd3-array'
import { type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { clamp, easeInOut, type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import { pointOnTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { StepAnimation } from '../../../store/player/stepAnimation.ts'
import { type FrameworkStyle, type FrameworkStylesByName, formatMesosTaskLabel } from '../model/frameworkStyle.ts'
import type { LaunchInFlight } from '../model/offersAndLaunches.ts'
import type { AgentLayout } from './agentCards.ts'
import type { AgentShape, FrameworkShape } from './nodeShapes.ts'
import { heightOfResourceCells, type ResourceCellScale, widthOfResourceCells } from './resourceCells.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/** The tasks that a framework is launching on one agent. They have the same cells as the space that they will fill. */
export interface TaskCardShape {
  readonly place: AgentLayout
  readonly launches: readonly [LaunchInFlight, ...LaunchInFlight[]]
  /** The places of the card's top left corner: beside its framework, on the master, and on its agent. */
  readonly route: { readonly fromFramework: readonly Point[]; readonly atMaster: Point; readonly atAgent: Point }
  /** The part of a move, in 0..1, in which this card travels. The cards of one reply take turns. */
  readonly turn: readonly [start: number, end: number]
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
const FRAMEWORK_GAP = 4

/** Returns a card for each agent that tasks are traveling to, unless the gap beside the master is too narrow. */
export function layOutTaskCards(
  agents: readonly AgentShape[],
  frameworks: readonly FrameworkShape[],
  launches: readonly LaunchInFlight[],
  identities: FrameworkStylesByName,
  layout: MesosStageLayout,
): TaskCardShape[] {
  const launchesByAgent = group(launches, ({ agent }) => agent)
  // The cards of all tasks form one column.
  const left = max(layout.agents, ({ name, box }) => (launchesByAgent.has(name) ? box.x + box.width : 0)) ?? 0
  const cards = agents.flatMap((agent) =>
    buildTaskCard(agent, launchesByAgent.get(agent.name) ?? [], frameworks, identities, layout, left),
  )
  const inLaunchOrder = sort(cards, (card) => launches.indexOf(card.launches[0]))
  return cards.map((card) => {
    const { sentStep } = card.launches[0].record
    const sentTogether = inLaunchOrder.filter((other) => other.launches[0].record.sentStep === sentStep)
    const position = sentTogether.indexOf(card)
    return { ...card, turn: [position / sentTogether.length, (position + 1) / sentTogether.length] }
  })
}

/**
 * Returns the top left corner of a card at a moment of the animation, or undefined while its tasks are still drawn in
 * their framework's card. Cards never cover each other, because only one card at a time is outside its agent's row.
 */
export function locateTaskCard(
  { launches, route, turn: [start, end], box }: TaskCardShape,
  { phase, progress }: StepAnimation,
): Point | undefined {
  const [{ isForwarded, look }] = launches
  const along = (corners: readonly Point[], t: number) => pointOnTravelPath({ corners }, easeInOut(clamp(t, 0, 1)))
  const ownProgress = (progress - start) / (end - start)
  const isLanding = phase === 'landing' && look.arrives
  if (!isForwarded)
    return isLanding && ownProgress > 0 && route.fromFramework.length > 0
      ? along([...route.fromFramework, route.atMaster], ownProgress)
      : undefined
  if (isLanding && launches.length === 1) return along([box, route.atAgent], progress)
  if (look.sentNow && phase === 'changing') return route.atMaster
  return look.sentNow && phase === 'settingOut' ? along([route.atMaster, box], ownProgress) : box
}

function buildTaskCard(
  { place, cells }: AgentShape,
  arriving: readonly LaunchInFlight[],
  frameworks: readonly FrameworkShape[],
  identities: FrameworkStylesByName,
  { master, hasRows, isWide }: MesosStageLayout,
  left: number,
): Omit<TaskCardShape, 'turn'>[] {
  const { padding } = place.density
  const { box, cellsAt, scale } = place
  const [first, ...others] = arriving
  const gap = master.x - left
  if (first === undefined || !hasRows || gap - ARROW_SPACE < MIN_CARD_WIDTH) return []
  const launches = [
    first,
    ...others.filter((one) => one.framework === first.framework && one.isForwarded === first.isForwarded),
  ] as const
  const used = sumResources(cells.filter(({ use }) => use === 'task').map(({ amount }) => amount))
  const identity = identities.get(first.framework) as FrameworkStyle
  const labels = launches.map(({ task, job }) => formatMesosTaskLabel(identity, task, job)).join(', ')
  const amount = sumResources(launches)
  const cellsWidth = widthOfResourceCells(scale, amount)
  const source = isWide ? frameworks.find(({ name }) => name === first.framework) : undefined
  // A card must be able to pass the cards that wait on the master.
  const maxWidth = source ? (source.box.x - master.x) / 2 - FRAMEWORK_GAP : Infinity
  const width = Math.min(gap - ARROW_SPACE, maxWidth, Math.max(116, cellsWidth + 2 * padding))
  const shrink = Math.min(1, (width - 2 * padding + 4) / cellsWidth)
  const y = Math.max(box.y, cellsAt.y - 38)
  const bottom = Math.min(box.y + box.height, cellsAt.y + heightOfResourceCells(scale) + 37)
  const taskBox = source?.lines.find(({ task }) => task === formatMesosTaskLabel(identity, first.task, first.job))?.box
  const startY =
    source &&
    clamp(rectCenter(taskBox ?? source.box).y - (bottom - y) / 2, master.y, master.y + master.height - (bottom - y))
  const startX = (source?.box.x ?? 0) - width - FRAMEWORK_GAP
  return [
    {
      place,
      launches,
      route: {
        fromFramework:
          startY === undefined
            ? []
            : [
                { x: startX, y: startY },
                { x: startX, y },
              ],
        atMaster: { x: master.x, y },
        atAgent: { x: cellsAt.x + widthOfResourceCells(scale, used) - padding, y },
      },
      identity,
      titles:
        launches.length > 1 ? [`Tasks ${labels}`, labels, `${launches.length} tasks`] : [`Task ${labels}`, labels],
      amount,
      box: {
        x: master.x - width - clamp(gap - width - LABELED_ARROW_SPACE, 13, (gap - width) / 2),
        y,
        width,
        height: bottom - y,
      },
      scale: {
        pitch: Math.max(12, scale.pitch * shrink),
        rows: scale.rows.map(({ kind, unit }) => ({ kind, unit: unit * shrink })),
      },
    },
  ]
}
