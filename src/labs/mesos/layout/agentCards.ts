import { maxOverItems } from '../../../engine/text/collections.ts'
import { nonzeroResourceKinds, type Resources, sumResources } from '../../../protocols/mesos/resources.ts'
import { type CardDensity, layOutCard } from '../../../scene/graphics/cardLayout.ts'
import { clamp, type PixelRect, type Point } from '../../../scene/graphics/geometry.ts'
import { chooseDensityForBody } from './cardDensity.ts'
import { divideIntoGrid } from './divideIntoGrid.ts'
import {
  fitResourceCells,
  heightOfResourceCells,
  type ResourceCellScale,
  widthOfResourceCells,
} from './resourceCells.ts'

export type AgentCapacities = readonly { readonly name: string; readonly total: Resources }[]

/** The position of an agent's card and of the two parts of its body: the cells and the executors. */
export interface AgentLayout {
  readonly name: string
  readonly total: Resources
  readonly box: PixelRect
  readonly density: CardDensity
  readonly titleY: number
  /** The top left corner of the cells. The names of the resources are to its left, if there is space. */
  readonly cellsAt: Point
  readonly scale: ResourceCellScale
  /** The vertical center of the cells. */
  readonly middle: number
  /** The vertical center of the executors. Undefined if they do not fit. */
  readonly executorsY: number | undefined
}

export const MAX_AGENT_ROW_HEIGHT = 190
/** A single agent's card is as high as the cards of two frameworks. */
export const MAX_AGENT_HEIGHT = 340
/** The heights of the parts of an agent's card. `labeledRow` is a row of cells that has a name beside it. */
export const AGENT_PART_HEIGHTS = { title: 22, executors: 26, labeledRow: 16, unlabeledRow: 8 } as const
/** The widths of “Memory” and of “GB” beside a row of cells. */
const LABEL_WIDTHS = { long: 70, short: 36 } as const
/** Labels are left out if the cells beside them would get less width than this. */
const MIN_LABELED_CELLS_WIDTH = 96
/** The width of a title line with the agent's full name, its capacity and a file. */
const FULL_TITLE_WIDTH = 270
/** The gaps beside the master become narrower before the agents' cells become smaller than this. */
const PREFERRED_CELL_WIDTH = 18
const MIN_SHORTENED_CARD_WIDTH = 346

/** Returns the width that the longest row of cells should have. A row with very many cells is drawn as a bar. */
export function widthOfPreferredCells(agents: AgentCapacities): number {
  const counts = agents.flatMap(({ total }) => [total.cpus, total.mem_gb]).filter((count) => count <= 40)
  return PREFERRED_CELL_WIDTH * maxOverItems(counts, (count) => count, 0)
}

/** Returns the versions of an agent's body, fullest first. */
function listAgentBodies(agents: AgentCapacities, kindCount: number) {
  const { executors, labeledRow, unlabeledRow } = AGENT_PART_HEIGHTS
  const labels = [
    { indent: LABEL_WIDTHS.long, width: Math.max(FULL_TITLE_WIDTH, LABEL_WIDTHS.long + widthOfPreferredCells(agents)) },
    { indent: LABEL_WIDTHS.short, width: LABEL_WIDTHS.short + MIN_LABELED_CELLS_WIDTH },
  ]
  const labeled = [executors, 0].flatMap((footer) =>
    labels.map((label) => ({ ...label, footer, minPitch: labeledRow, height: kindCount * labeledRow + footer })),
  )
  return [...labeled, { indent: 0, width: 0, footer: 0, minPitch: unlabeledRow, height: 0 }]
}

/** Lays out the agents' cards in a grid. All cards have the same density and the same cell size. */
export function layOutAgentCards(agents: AgentCapacities, area: PixelRect, columns: number): AgentLayout[] {
  const slots = divideIntoGrid(area, agents.length, columns)
  const totals = agents.map(({ total }) => total)
  const kindCount = nonzeroResourceKinds(sumResources(totals)).length
  const { width, height: slotHeight } = slots[0] ?? area
  const height = Math.min(slotHeight, columns === 1 ? MAX_AGENT_HEIGHT : MAX_AGENT_ROW_HEIGHT)
  const density = chooseDensityForBody(
    { width, height },
    { width: FULL_TITLE_WIDTH, height: kindCount * PREFERRED_CELL_WIDTH + AGENT_PART_HEIGHTS.executors },
  )
  const bodies = listAgentBodies(agents, kindCount)
  const { title, body, bodyBox } = layOutCard({ x: 0, y: 0, width, height }, { title: '', bodies, density })
  const { indent = 0, footer = 0, minPitch = AGENT_PART_HEIGHTS.unlabeledRow } = body ?? {}
  const rowHeight = (bodyBox.height - footer) / kindCount
  const maxPitch = clamp(0.75 * rowHeight, minPitch, height > MAX_AGENT_ROW_HEIGHT ? 60 : 32)
  const scale = fitResourceCells(totals, bodyBox.width - indent + 3, minPitch, maxPitch)
  const cellsHeight = heightOfResourceCells(scale)
  const gap = Math.max(0, bodyBox.height - cellsHeight - footer) / (footer > 0 ? 2.5 : 2)
  // In a single column, small agents get shorter cards, which leaves more space for the tasks that travel to them.
  const cardWidthOf = (total: Resources) =>
    columns === 1
      ? clamp(
          indent + widthOfResourceCells(scale, total) + 2 * density.padding,
          Math.min(width, MIN_SHORTENED_CARD_WIDTH),
          width,
        )
      : width
  return agents.map(({ name, total }, i) => {
    const slot = slots[i] as PixelRect
    const y = slot.y + (slotHeight - height) / 2
    const cellsY = y + bodyBox.y + gap
    return {
      name,
      total,
      box: { x: slot.x, y, width: cardWidthOf(total), height },
      density,
      titleY: y + title.y,
      cellsAt: { x: slot.x + bodyBox.x + indent, y: cellsY },
      scale,
      middle: cellsY + cellsHeight / 2,
      executorsY: footer > 0 ? cellsY + cellsHeight + gap + footer / 2 : undefined,
    }
  })
}
