import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { FigureColorName, FigurePoint, FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'
import { clockwiseIdDistance, type PracticeRing } from './ring.ts'
import {
  arrowheadPathAt,
  type CenteredFigureRectangle,
  type FigureCurve,
  formatSvgPathPoint,
  movePointToward,
  pointAroundRing,
  RING_FIGURE_RADIUS as RADIUS,
  RING_FIGURE_CENTER,
  RING_FIGURE_SIZE,
} from './ringGeometry.ts'
import { drawRingLabels, type RingFigureLabel } from './ringLabels.ts'

/** An arrow between two nodes, inside the ring. */
export interface RingProblemArrow {
  readonly from: DhtId
  readonly to: DhtId
  readonly tone: FigureColorName
}

interface RingFigureContent {
  readonly ring: PracticeRing
  readonly description: string
  /** The node that the problem is about. It has a double outline. */
  readonly mainNode?: DhtId
  readonly nodeTones?: ReadonlyMap<DhtId, FigureColorName>
  readonly arrows?: readonly RingProblemArrow[]
  /** Keys are boxes outside the ring. They must be at least 1/32 of the ring apart. */
  readonly keys?: readonly { readonly id: DhtId; readonly tone: FigureColorName }[]
  /** Clockwise arrows along the ring, each from an ID to the first node at or after it. */
  readonly searches?: readonly { readonly from: DhtId; readonly to: DhtId }[]
  /** Texts beside the ring. If space is short, earlier labels get the better positions. */
  readonly labels?: readonly { readonly id: DhtId; readonly text: string }[]
  /** Short lines in the top left corner that explain the colors. */
  readonly legend?: readonly { readonly text: string; readonly tone: FigureColorName }[]
}

const NODE_RADIUS = 19
const MAIN_NODE_RADIUS = 23
const KEY_RADIUS = RADIUS + 48
const KEY_BOX = { width: 30, height: 24 }
const LEGEND_AREA: CenteredFigureRectangle = { x: 85, y: 11, width: 170, height: 22 }

/** Draws a Chord ring with ID 0 at the top and IDs increasing clockwise. */
export function drawPracticeRing(content: RingFigureContent): ProblemFigure {
  const { ring, description, mainNode, nodeTones, arrows = [], keys = [], searches = [], legend = [] } = content
  const size = 2 ** ring.bits
  const at = (id: number, radius = RADIUS) => pointAroundRing(id / size, radius)
  const labels: RingFigureLabel[] = (content.labels ?? []).map(({ id, text }) => ({
    text,
    tone: 'ink',
    turns: id / size,
  }))
  if (!ring.nodes.includes(0)) labels.push({ text: '0', tone: 'muted', turns: 0, isOptional: true })
  const obstacles: CenteredFigureRectangle[] = [
    ...ring.nodes.map((node) => ({ ...at(node), width: 2 * NODE_RADIUS, height: 2 * NODE_RADIUS })),
    ...keys.map(({ id }) => ({ ...at(id, KEY_RADIUS), ...KEY_BOX })),
    ...(legend.length === 0 ? [] : [LEGEND_AREA]),
  ]
  const tick = (id: number, radius: number) =>
    `M${formatSvgPathPoint(at(id, RADIUS + 9))}L${formatSvgPathPoint(at(id, radius))}`
  const ticks = inclusiveIntegerRange(0, size - 1).map((id) => tick(id, RADIUS + (id % 8 === 0 ? 18 : 13)))
  const shapes: FigureShape[] = [
    { kind: 'circle', ...RING_FIGURE_CENTER, radius: RADIUS, stroke: 'track', strokeWidth: 13 },
    { kind: 'path', d: ticks.join(''), stroke: 'muted', strokeWidth: 0.75 },
    ...keys.flatMap(({ id, tone }): FigureShape[] => [
      { kind: 'path', d: tick(id, KEY_RADIUS), stroke: tone, strokeWidth: 1.5 },
      ...drawKey(at(id, KEY_RADIUS), id, tone),
    ]),
    ...searches.flatMap(({ from, to }) => drawSearch(from / size, clockwiseIdDistance(from, to, size) / size)),
    ...arrows.flatMap(({ from, to, tone }) => drawArrow(curveBetween(at(from), at(to), tone === 'wrong'), tone)),
    ...drawRingLabels(labels, obstacles),
    ...ring.nodes.flatMap((node) => drawNode(at(node), node, nodeTones?.get(node) ?? 'ink', node === mainNode)),
    ...legend.map(({ text, tone }, i) => drawFigureText(2, 12 + 20 * i, text, { tone, size: 15, anchor: 'start' })),
  ]
  return { width: RING_FIGURE_SIZE, height: RING_FIGURE_SIZE, description, shapes }
}

/** Returns a curve that bends toward the center. A wrong arrow bends more, so that it cannot hide a correct arrow. */
function curveBetween(from: FigurePoint, to: FigurePoint, isWrong: boolean): FigureCurve {
  const middle = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 }
  const nearness = Math.hypot(middle.x - RING_FIGURE_CENTER.x, middle.y - RING_FIGURE_CENTER.y) / RADIUS
  const control = movePointToward(middle, RING_FIGURE_CENTER, (isWrong ? 100 : 55) * nearness)
  const inset = MAIN_NODE_RADIUS + 1
  return { from: movePointToward(from, control, inset), control, to: movePointToward(to, control, inset) }
}

function drawArrow({ from, control, to }: FigureCurve, tone: FigureColorName): FigureShape[] {
  const d = `M${formatSvgPathPoint(from)}Q${formatSvgPathPoint(control)} ${formatSvgPathPoint(movePointToward(to, control, 8))}`
  return [
    { kind: 'path', d, stroke: tone, strokeWidth: 2, isDashed: tone === 'wrong' },
    { kind: 'path', d: arrowheadPathAt(to, control), fill: tone },
  ]
}

/**
 * Draws a dot at `start`, and an arrow along the ring to the node that lies `length` further clockwise. Both values are
 * fractions of the whole ring.
 */
function drawSearch(start: number, length: number): FigureShape[] {
  const turnsOf = (distance: number) => distance / (2 * Math.PI * RADIUS)
  const from = pointAroundRing(start, RADIUS)
  const dot: FigureShape = { kind: 'circle', ...from, radius: 5, fill: 'paper', stroke: 'ink', strokeWidth: 2 }
  if (length < turnsOf(NODE_RADIUS + 16)) return [dot]
  const tip = pointAroundRing(start + length - turnsOf(NODE_RADIUS + 2), RADIUS)
  const end = pointAroundRing(start + length - turnsOf(NODE_RADIUS + 10), RADIUS)
  const isLargeArc = length - turnsOf(NODE_RADIUS + 10) > 0.5
  const d = `M${formatSvgPathPoint(from)}A${RADIUS} ${RADIUS} 0 ${Number(isLargeArc)} 1 ${formatSvgPathPoint(end)}`
  return [
    { kind: 'path', d, stroke: 'ink', strokeWidth: 2 },
    { kind: 'path', d: arrowheadPathAt(tip, end), fill: 'ink' },
    dot,
  ]
}

function drawNode(center: FigurePoint, id: DhtId, tone: FigureColorName, isMain: boolean): FigureShape[] {
  const radii = isMain ? [MAIN_NODE_RADIUS, NODE_RADIUS] : [NODE_RADIUS]
  const strokeWidth = tone === 'ink' ? 2 : 3
  return [
    ...radii.map(
      (radius): FigureShape => ({ kind: 'circle', ...center, radius, fill: 'paper', stroke: tone, strokeWidth }),
    ),
    drawFigureText(center.x, center.y, id, { size: 18, tone, isBold: true }),
  ]
}

function drawKey({ x, y }: FigurePoint, id: DhtId, tone: FigureColorName): FigureShape[] {
  const corner = { x: x - KEY_BOX.width / 2, y: y - KEY_BOX.height / 2 }
  return [
    { kind: 'box', ...corner, ...KEY_BOX, fill: 'paper', stroke: tone, strokeWidth: 1.5 },
    drawFigureText(x, y, id, { tone, isBold: true }),
  ]
}
