import { sum } from 'd3-array'
import { getOrCompute } from '../../../../protocols/collections.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { type AgentGridGeometry, getAgentCellBox } from '../../layout/agentGrid.ts'
import type { AgentCellViewModel } from '../../model/agentUsage.ts'
import { type FrameworkStyle, type FrameworkStylesByName, getColorAndPattern } from '../../model/frameworkStyle.ts'

/** The CSS color tokens that the map uses. */
export const AGENT_MAP_COLOR_TOKENS = [
  '--paper',
  '--ink',
  '--ink-3',
  '--line-2',
  '--msg',
  '--msg-tint',
  '--msg-ink',
  '--join',
  '--fail',
  '--fail-tint',
  ...([1, 2, 3, 4, 5] as const).flatMap((colour) => [`--cat-${colour}`, `--cat-${colour}-tint`] as const),
] as const
type Colors = Readonly<Record<(typeof AGENT_MAP_COLOR_TOKENS)[number], string>>

/** The agents to paint, the positions of their squares, and the styles of the frameworks that use them. */
export interface AgentMapContent {
  cells: readonly AgentCellViewModel[]
  grid: AgentGridGeometry
  identities: FrameworkStylesByName
}

/** An agent's square shows a framework's letters only if it is at least this wide, so that they hide little of it. */
const MIN_LETTERED_PITCH = 26

/** A square shows a framework's letters only if that framework uses at least this fraction of the agent. */
const MIN_LETTERED_SHARE = 0.75

/**
 * Paints each agent as a square that is filled from the bottom: first the tasks in their frameworks' styles, then the
 * offered resources. The free part stays empty. It is hatched if the agent is idle and a framework has declined its
 * resources.
 */
export function paintAgentMap(context: CanvasRenderingContext2D, content: AgentMapContent, colors: Colors): void {
  const { cells, grid, identities } = content
  // Rectangles are grouped by fill, so that each canvas style is set only once.
  const fills = new Map<Fill, Path2D>()
  const addRect = (fill: Fill, x: number, y: number, width: number, height: number) => {
    const path = getOrCompute(fills, fill, () => new Path2D())
    path.rect(x, y, width, height)
  }
  const outlines = { plain: new Path2D(), offered: new Path2D(), joining: new Path2D(), down: new Path2D() }
  // If several frameworks hold offers, an offered part has the tint of its receiver.
  const hasSeveralReceivers = new Set(cells.flatMap(({ offeredTo }) => offeredTo)).size > 1
  cells.forEach(({ status, held, offered, offeredTo, declinedBy }, index) => {
    const { x, y, width, height } = getAgentCellBox(grid, index)
    const outline = status === 'member' ? outlines.plain : outlines[status]
    outline.rect(x + 0.5, y + 0.5, width - 1, height - 1)
    if (status === 'down') addRect('down', x, y, width, height)
    let floor = y + height
    for (const { framework, share } of held) {
      const style = identities.get(framework)
      floor -= share * height
      addRect(style?.look ?? 'unknown', x, floor, width, share * height)
    }
    if (offered > 0) {
      floor -= offered * height
      const receiver = hasSeveralReceivers ? identities.get(offeredTo[0] ?? '') : undefined
      addRect(
        receiver ? `--cat-${getColorAndPattern(receiver.look).colour}-tint` : '--msg-tint',
        x,
        floor,
        width,
        offered * height,
      )
      outlines.offered.rect(x + 0.5, floor + 0.5, width - 1, Math.max(1, offered * height - 1))
    }
    if (declinedBy.length > 0 && held.length === 0) addRect('declined', x, y, width, floor - y)
  })
  for (const [fill, path] of fills) {
    context.fillStyle = getFillStyle(context, fill, colors)
    context.fill(path)
  }
  context.lineWidth = 1
  stroke(context, outlines.plain, colors['--line-2'])
  stroke(context, outlines.down, colors['--fail'])
  context.setLineDash([3, 2])
  stroke(context, outlines.joining, colors['--join'])
  context.setLineDash([])
  // At full strength, hundreds of outlines would hide the tasks.
  context.globalAlpha = 0.45
  stroke(context, outlines.offered, colors['--msg'])
  context.globalAlpha = 1
  if (grid.pitch >= MIN_LETTERED_PITCH) paintLetters(context, content, colors)
}

function stroke(context: CanvasRenderingContext2D, path: Path2D, color: string): void {
  context.strokeStyle = color
  context.stroke(path)
}

/** Labels each square with the framework that it is offered to, or else with the framework that uses most of it. */
function paintLetters(
  context: CanvasRenderingContext2D,
  { cells, grid, identities }: AgentMapContent,
  colors: Colors,
): void {
  const size = clamp(grid.pitch * 0.42, 13, 15)
  context.font = `650 ${size}px Inter, system-ui, sans-serif`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  cells.forEach(({ held, offered, offeredTo }, index) => {
    const { x, y, width, height } = getAgentCellBox(grid, index)
    const largest = offered * height >= size ? undefined : held[0]
    const text = identities.get(largest?.framework ?? offeredTo[0] ?? '')?.letters
    // Label a square only if it is nearly full. Otherwise the label would hide how full it is.
    if (text === undefined || (largest !== undefined && largest.share < MIN_LETTERED_SHARE)) return
    const center = largest ? 0.5 : sum(held, ({ share }) => share) + offered / 2
    const [middle, line] = [x + width / 2, y + (1 - center) * height]
    if (largest !== undefined) {
      const tag = context.measureText(text).width + 6
      context.fillStyle = colors['--paper']
      context.fillRect(middle - tag / 2, line - size * 0.6, tag, size * 1.2)
    }
    context.fillStyle = largest === undefined ? colors['--msg-ink'] : colors['--ink']
    context.fillText(text, middle, line + 1)
  })
}

type Fill = FrameworkStyle['look'] | keyof Colors | 'unknown' | 'declined' | 'down'

function getFillStyle(context: CanvasRenderingContext2D, fill: Fill, colors: Colors): string | CanvasPattern {
  if (fill === 'unknown') return colors['--line-2']
  if (fill === 'down') return createPattern(context, 'stripes', colors['--fail'], colors['--fail-tint'], 0.35)
  if (fill === 'declined') return createPattern(context, 'stripes', colors['--line-2'], colors['--paper'], 0.2)
  if (typeof fill === 'string') return colors[fill]
  const { colour, pattern } = getColorAndPattern(fill)
  const [foreground, background] = [colors[`--cat-${colour}`], colors[`--cat-${colour}-tint`]]
  return pattern === 'solid' ? foreground : createPattern(context, pattern, foreground, background, 0.5)
}

/** Creates the same stripes and dots as the SVG patterns, with tiles of 6 pixels. */
function createPattern(
  context: CanvasRenderingContext2D,
  kind: 'stripes' | 'dots',
  foreground: string,
  background: string,
  part: number,
): string | CanvasPattern {
  const resolution = 8
  const tile = document.createElement('canvas')
  tile.width = 6 * resolution
  tile.height = 6 * resolution
  const tileContext = tile.getContext('2d')
  if (tileContext === null) return foreground
  tileContext.scale(resolution, resolution)
  tileContext.fillStyle = background
  tileContext.fillRect(0, 0, 6, 6)
  tileContext.fillStyle = foreground
  if (kind === 'stripes') tileContext.fillRect(0, 0, 6 * part, 6)
  else {
    tileContext.arc(3, 3, 1.9, 0, 2 * Math.PI)
    tileContext.fill()
  }
  const pattern = context.createPattern(tile, 'repeat')
  if (pattern === null) return foreground
  pattern.setTransform(new DOMMatrix().rotate(kind === 'stripes' ? 45 : 0).scale(1 / resolution))
  return pattern
}
