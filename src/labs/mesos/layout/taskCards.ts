import { type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { clamp, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { type FrameworkStyle, type FrameworkStylesByName, formatMesosTaskLabel } from '../model/frameworkStyle.ts'
import type { LaunchInFlight } from '../model/offersAndLaunches.ts'
import type { AgentShape } from './nodeShapes.ts'
import { heightOfResourceCells, type ResourceCellScale, widthOfResourceCells } from './resourceCells.ts'
import type { AgentLayout, MesosStageLayout } from './stageLayout.ts'

/** The tasks that a framework is launching on one agent. They have the same cells as the space that they will fill. */
export interface TaskCardShape {
  readonly place: AgentLayout
  readonly launches: readonly [LaunchInFlight, ...LaunchInFlight[]]
  /** Where the tasks' cells will start on the agent. */
  readonly destinationX: number
  readonly identity: FrameworkStyle
  /** From the longest version to the shortest. */
  readonly titles: readonly string[]
  readonly amount: Resources
  readonly box: PixelRect
  readonly scale: ResourceCellScale
}

export const TASK_CARD_PADDING = 12
const MIN_CARD_WIDTH = 70
/** The space on both sides of a card that the arrow needs. */
const ARROW_SPACE = 32
const LABELED_ARROW_SPACE = 64

/** Returns the card in the gap between `left` and the master, or nothing if the gap is too narrow. */
export function buildTaskCard(
  { place, cells }: AgentShape,
  arriving: readonly LaunchInFlight[],
  identities: FrameworkStylesByName,
  { master, hasRows }: MesosStageLayout,
  left: number,
): TaskCardShape[] {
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
  const width = Math.min(gap - ARROW_SPACE, Math.max(116, cellsWidth + 2 * TASK_CARD_PADDING))
  const shrink = Math.min(1, (width - 2 * TASK_CARD_PADDING + 4) / cellsWidth)
  const y = Math.max(box.y, cellsAt.y - 38)
  const bottom = Math.min(box.y + box.height, cellsAt.y + heightOfResourceCells(scale) + 37)
  return [
    {
      place,
      launches,
      destinationX: cellsAt.x + widthOfResourceCells(scale, used),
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
