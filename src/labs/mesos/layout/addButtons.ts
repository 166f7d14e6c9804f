import { max } from 'd3-array'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { MesosStageLayout } from './stageLayout.ts'

export interface MesosAddButtonBoxes {
  readonly agent?: PixelRect
  readonly framework?: PixelRect
  /** The button that adds a framework whose tasks the user places. */
  readonly ownFramework?: PixelRect
  /** By framework. A low card has no button. */
  readonly tasks: ReadonlyMap<string, PixelRect>
}

/** A task's button lies on the lower edge of its framework's card, and reaches `overhang` beyond it. */
const TASK_BUTTON = { width: 66, height: 24, overhang: 13, minCardHeight: 44, maxOverlap: 6 } as const
const HEADING_BUTTON = { height: 26, rise: 44, agentWidth: 78 } as const
const GAP = 8

function layOutTaskButtons({ frameworks }: MesosStageLayout): Map<string, PixelRect> {
  const { width, height, overhang, minCardHeight, maxOverlap } = TASK_BUTTON
  const cards = [...frameworks.values()]
  return new Map(
    [...frameworks].flatMap(([name, card]) => {
      const end = card.y + card.height + overhang
      const coversNextCard = cards.some(({ y }) => y > card.y && y + maxOverlap < end)
      const box = { x: card.x + card.width - width - 10, y: end - height, width, height }
      return card.height < minCardHeight || coversNextCard ? [] : [[name, box] as const]
    }),
  )
}

/**
 * In the user's own cluster, the buttons lie where the new cards will appear. A lesson's cards keep all their space, so
 * its buttons lie beside the headings, which a narrow figure does not have. There, a task's button would cover the
 * messages.
 */
export function layOutMesosAddButtons(layout: MesosStageLayout): MesosAddButtonBoxes {
  const { addRow, isWide, agentArea, frameworkColumn, master } = layout
  const tasks = layOutTaskButtons(layout)
  if (addRow === undefined) {
    const { height, rise, agentWidth } = HEADING_BUTTON
    const agent = { x: agentArea.x + agentArea.width - agentWidth, y: agentArea.y - rise, width: agentWidth, height }
    const framework = {
      x: frameworkColumn.x + frameworkColumn.width - height,
      y: master.y - rise,
      width: height,
      height,
    }
    return isWide ? { agent, framework, tasks } : { tasks: new Map() }
  }
  if (!isWide) {
    // A longer text gets a wider button.
    const span = (from: number, to: number) => ({
      ...addRow,
      x: addRow.x + from * addRow.width,
      width: (to - from) * addRow.width,
    })
    return { agent: span(0, 0.24), framework: span(0.26, 0.58), ownFramework: span(0.6, 1), tasks }
  }
  const { x, width } = frameworkColumn
  const bottom = max(layout.frameworks.values(), ({ y, height }) => y + height + TASK_BUTTON.overhang + GAP)
  const framework = { ...addRow, x, width, y: Math.min(bottom ?? frameworkColumn.y, addRow.y) }
  const below = framework.y + addRow.height + GAP
  return {
    agent: { ...addRow, width: (layout.hasRows && layout.agents.at(-1)?.box.width) || agentArea.width },
    framework,
    ownFramework: below <= addRow.y ? { ...framework, y: below } : { ...addRow, x: x - width - GAP, width },
    tasks,
  }
}
