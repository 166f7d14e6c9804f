import type { Identity } from '../identity.ts'
import { lookOf } from '../identity.ts'
import type { AgentCell } from './cells.ts'
import { type AgentGrid, cellBox } from './grid.ts'

/** The CSS color tokens that the map uses. */
export const MAP_COLOURS = [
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
  '--cat-1',
  '--cat-1-tint',
  '--cat-2',
  '--cat-2-tint',
  '--cat-3',
  '--cat-3-tint',
  '--cat-4',
  '--cat-4-tint',
  '--cat-5',
  '--cat-5-tint',
] as const
type Token = (typeof MAP_COLOURS)[number]
type Colours = Readonly<Record<Token, string>>

/** The minimum square sizes, in pixels, for showing letters and for a dashed outline around offered resources. */
const [LETTERED, DASHED] = [22, 12]
const MIN_LETTERED_SHARE = 0.75

/**
 * Paints each agent as a square that is filled from the bottom: first the tasks in their frameworks' styles, then the
 * offered resources. The free part is empty, or hatched if the agent is idle and was declined.
 */
export function paintAgents(
  context: CanvasRenderingContext2D,
  cells: readonly AgentCell[],
  grid: AgentGrid,
  identities: ReadonlyMap<string, Identity>,
  colours: Colours,
  zoom: number,
): void {
  const fills = new Fills(context, colours)
  const outlines = { plain: new Path2D(), offered: new Path2D(), joining: new Path2D(), down: new Path2D() }
  cells.forEach(({ status, held, offered, declinedBy }, index) => {
    const { x, y, width, height } = cellBox(grid, index)
    const outline = status === 'member' ? outlines.plain : outlines[status]
    outline.rect(x + 0.5, y + 0.5, width - 1, height - 1)
    if (status === 'down') fills.add('down', x, y, width, height)
    let floor = y + height
    for (const { framework, share } of held) {
      const identity = identities.get(framework)
      floor -= share * height
      fills.add(identity?.look ?? 'unknown', x, floor, width, share * height)
    }
    if (offered > 0) {
      floor -= offered * height
      fills.add('offered', x, floor, width, offered * height)
      outlines.offered.rect(x + 1, floor + 1, width - 2, Math.max(1, offered * height - 2))
    }
    if (declinedBy.length > 0 && held.length === 0) fills.add('declined', x, y, width, floor - y)
  })
  fills.paint()
  context.lineWidth = 1
  stroke(context, outlines.plain, colours['--line-2'])
  stroke(context, outlines.down, colours['--fail'])
  context.setLineDash([3, 2])
  stroke(context, outlines.joining, colours['--join'])
  if (grid.pitch < DASHED) context.setLineDash([])
  context.lineWidth = grid.pitch < DASHED ? 1 : 1.5
  stroke(context, outlines.offered, colours['--msg'])
  context.setLineDash([])
  // When zoomed for a projector, require larger squares, because small letters are unreadable in a lecture hall.
  if (grid.pitch >= LETTERED * Math.max(1, zoom ** 2)) letters(context, cells, grid, identities, colours)
}

function stroke(context: CanvasRenderingContext2D, path: Path2D, colour: string): void {
  context.strokeStyle = colour
  context.stroke(path)
}

/**
 * Labels each square with the framework that uses most of the agent, or else with the framework that it is offered to.
 */
function letters(
  context: CanvasRenderingContext2D,
  cells: readonly AgentCell[],
  grid: AgentGrid,
  identities: ReadonlyMap<string, Identity>,
  colours: Colours,
): void {
  const size = Math.min(15, Math.max(11, grid.pitch * 0.42))
  context.font = `650 ${size}px Inter, system-ui, sans-serif`
  context.textAlign = 'center'
  context.textBaseline = 'middle'
  cells.forEach(({ held, offeredTo }, index) => {
    const [most] = held
    const text = identities.get(most?.framework ?? offeredTo[0] ?? '')?.letters
    // A label on a partly filled square would hide how full it is.
    if (text === undefined || (most !== undefined && most.share < MIN_LETTERED_SHARE)) return
    const { x, y, width, height } = cellBox(grid, index)
    const [middle, line] = [x + width / 2, y + height / 2]
    if (most !== undefined) {
      const tag = context.measureText(text).width + 6
      context.fillStyle = colours['--paper']
      context.fillRect(middle - tag / 2, line - size * 0.6, tag, size * 1.2)
    }
    context.fillStyle = most === undefined ? colours['--msg-ink'] : colours['--ink']
    context.fillText(text, middle, line + 1)
  })
}

type Fill = Identity['look'] | 'unknown' | 'offered' | 'declined' | 'down'

/** Groups rectangles by fill, so that each canvas style is set only once. */
class Fills {
  readonly #context: CanvasRenderingContext2D
  readonly #colors: Colours
  readonly #paths = new Map<Fill, Path2D>()

  constructor(context: CanvasRenderingContext2D, colours: Colours) {
    this.#context = context
    this.#colors = colours
  }

  add(fill: Fill, x: number, y: number, width: number, height: number): void {
    let path = this.#paths.get(fill)
    if (path === undefined) {
      path = new Path2D()
      this.#paths.set(fill, path)
    }
    path.rect(x, y, width, height)
  }

  paint(): void {
    for (const [fill, path] of this.#paths) {
      this.#context.fillStyle = this.#styleOf(fill)
      this.#context.fill(path)
    }
  }

  #styleOf(fill: Fill): string | CanvasPattern {
    const colours = this.#colors
    if (fill === 'unknown') return colours['--line-2']
    if (fill === 'offered') return colours['--msg-tint']
    if (fill === 'down') return this.#pattern('stripes', colours['--fail'], colours['--fail-tint'], 0.35)
    if (fill === 'declined') return this.#pattern('stripes', colours['--line-2'], colours['--paper'], 0.2)
    const { colour, pattern } = lookOf(fill)
    const [mark, ground] = [colours[`--cat-${colour}`], colours[`--cat-${colour}-tint`]]
    return pattern === 'solid' ? mark : this.#pattern(pattern, mark, ground, 0.5)
  }

  /** Creates the same stripes and dots as the SVG patterns, with tiles of 6 pixels. */
  #pattern(kind: 'stripes' | 'dots', mark: string, ground: string, part: number): string | CanvasPattern {
    const fine = 8
    const tile = document.createElement('canvas')
    tile.width = 6 * fine
    tile.height = 6 * fine
    const brush = tile.getContext('2d')
    if (brush === null) return mark
    brush.scale(fine, fine)
    brush.fillStyle = ground
    brush.fillRect(0, 0, 6, 6)
    brush.fillStyle = mark
    if (kind === 'stripes') brush.fillRect(0, 0, 6 * part, 6)
    else {
      brush.arc(3, 3, 1.9, 0, 2 * Math.PI)
      brush.fill()
    }
    const pattern = this.#context.createPattern(tile, 'repeat')
    if (pattern === null) return mark
    pattern.setTransform(new DOMMatrix().rotate(kind === 'stripes' ? 45 : 0).scale(1 / fine))
    return pattern
  }
}
