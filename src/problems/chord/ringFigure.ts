import { createArray, maxOverItems } from '../../engine/text/collections.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import { type DhtId, sortIdsAscending } from '../../protocols/dht/identifiers.ts'
import { formatKeyId, formatNodeId, writeInNotation } from '../../protocols/dht/notation.ts'
import type { BezierCurve } from '../../scene/graphics/geometry.ts'
import { interpolatePoints, ORIGIN_POINT, rectCenteredAt } from '../../scene/graphics/geometry.ts'
import type { RingCircle, RingLayout } from '../../scene/graphics/ringGeometry.ts'
import { clockwiseAngle, ringAngleAtId, ringArcSvgPath } from '../../scene/graphics/ringGeometry.ts'
import { POINTER_SPACE, spreadRingIds } from '../../scene/graphics/ringSpread.ts'
import { layOutTruePositionTicks } from '../../scene/graphics/truePositionTicks.ts'
import type { FigureColorName, FigurePoint, FigureShape, ProblemFigure } from '../figure.ts'
import { drawFigureText } from '../figure.ts'
import { drawFigureArrow, drawFigureArrowhead, formatSvgPathPoint, movePointToward } from '../figureArrow.ts'
import type { PracticeRing } from './ring.ts'
import {
  drawRingLabels,
  estimateRingLabelWidth,
  listPositionsBesideRing,
  listPositionsOnArrow,
  pointAroundRing,
  type RingFigureLabel,
} from './ringLabels.ts'

/** The IDs from `from` to `to`. */
interface IdSpan {
  readonly from: DhtId
  readonly to: DhtId
}

/** An arrow between two nodes, inside the ring. A wrong or muted arrow is dashed. */
export interface RingProblemArrow extends IdSpan {
  readonly tone: FigureColorName
  readonly text?: string
}

interface RingNodeStyle {
  readonly tone?: FigureColorName
  readonly isDashed?: boolean
  /** Replaces the node's ID. */
  readonly text?: string
}

interface RingFigureContent {
  /** With `size`, the number of positions need not be a power of two. */
  readonly ring: PracticeRing | { readonly size: number; readonly nodes: readonly DhtId[] }
  readonly description: string
  /** The node that the problem is about. It has a double outline. */
  readonly mainNode?: DhtId
  styleOfNode?(id: DhtId): RingNodeStyle
  readonly arrows?: readonly RingProblemArrow[]
  /** Keys are boxes outside the ring. */
  readonly keys?: readonly { readonly id: DhtId; readonly tone: FigureColorName }[]
  /** Colored parts of the ring, clockwise. */
  readonly ranges?: readonly (IdSpan & { readonly tone: FigureColorName })[]
  /** Clockwise arrows along the ring, each from an ID to the first node at or after it. */
  readonly searches?: readonly IdSpan[]
  /** Texts beside the ring. If space is short, earlier labels get the better positions. */
  readonly labels?: readonly { readonly id: DhtId; readonly text: string; readonly isInside?: boolean }[]
  /** Short lines in the top left corner that explain the colors. */
  readonly legend?: readonly { readonly text: string; readonly tone: FigureColorName }[]
}

const MIN_RADIUS = 162
/** If nodes and keys need a larger share of the ring, the ring is drawn larger. */
const MAX_FILL = 0.9
const BAND_WIDTH = 13
const KEY_HEIGHT = 24
const MAX_TICKS = 64
const LEGEND_AREA = { x: 0, width: 170, height: 22 }

/** Draws a ring with ID 0 at the top and IDs increasing clockwise. Practice problems and exercises share it. */
export function drawIdentifierRing(content: RingFigureContent): ProblemFigure {
  const { ring, description, mainNode, keys = [], ranges = [], searches = [], labels = [], legend = [] } = content
  const size = 'size' in ring ? ring.size : 2 ** ring.bits
  const notation = 'notation' in ring ? ring.notation : undefined
  const nodes = ring.nodes.map((id) => ({
    id,
    text: formatNodeId(id, notation),
    tone: 'ink' as const,
    ...content.styleOfNode?.(id),
  }))
  const nodeRadius = maxOverItems(
    nodes,
    ({ text }) => estimateRingLabelWidth(text) * 0.55 + (notation?.nodePrefix ? 7 : 4),
    19,
  )
  const keyWidth = maxOverItems(keys, ({ id }) => estimateRingLabelWidth(formatKeyId(id, notation)) + 10, 30)
  const keyOffset = nodeRadius + 14 + keyWidth / 2
  const stretched = spreadNodesAndKeys(
    size,
    { ids: ring.nodes, width: 2 * nodeRadius + POINTER_SPACE },
    { ids: keys.map(({ id }) => id), width: (keyWidth * MIN_RADIUS) / (MIN_RADIUS + keyOffset) + 6 },
  )
  const { radius } = stretched
  const half = radius + keyOffset + keyWidth / 2 + 15
  const circle = { ...stretched, centre: { x: half, y: half } }
  const angleOf = (id: DhtId) => ringAngleAtId(circle, id)
  const at = (id: DhtId, offset = 0) => pointAroundRing(circle, angleOf(id), offset)
  const tick = (id: DhtId, offset: number) => `M${formatSvgPathPoint(at(id, 9))}L${formatSvgPathPoint(at(id, offset))}`
  const ticks = createArray(size > MAX_TICKS ? 1 : size, (id) => tick(id, id % 8 === 0 ? 18 : 13))
  const anglesOf = ({ from, to }: IdSpan) => [angleOf(from), angleOf(to) + (to < from ? 2 * Math.PI : 0)] as const
  const arrows = (content.arrows ?? []).map((arrow) => ({
    ...arrow,
    curve: curveBetween(circle, at(arrow.from), at(arrow.to), arrow.tone === 'wrong', nodeRadius + 5),
  }))
  const names = [
    ...Object.entries(notation?.nodeNames ?? {}).filter(([, id]) => ring.nodes.includes(id)),
    ...Object.entries(notation?.keyNames ?? {}).filter(([, id]) => keys.some((key) => key.id === id)),
  ].map(([text, id]) => ({ id, text, isInside: true }))
  const texts: RingFigureLabel[] = [
    ...[...names, ...labels].map(({ id, text, isInside }) => ({
      text,
      tone: 'ink' as const,
      positions: listPositionsBesideRing(circle, angleOf(id), text, isInside),
    })),
    ...arrows.flatMap(({ text, tone, curve }) =>
      text ? { text, tone, positions: listPositionsOnArrow(circle, curve) } : [],
    ),
    { text: '0', tone: 'muted', positions: ring.nodes.includes(0) ? [] : [at(0, 32)] },
  ]
  const keyBoxes = keys.map((key) => ({ ...key, box: rectCenteredAt(at(key.id, keyOffset), keyWidth, KEY_HEIGHT) }))
  const obstacles = [
    ...nodes.map(({ id }) => rectCenteredAt(at(id), 2 * nodeRadius)),
    ...keyBoxes.map(({ box }) => box),
    ...legend.map((_, i) => ({ ...LEGEND_AREA, y: 20 * i })),
  ]
  const shapes: FigureShape[] = [
    { kind: 'circle', ...circle.centre, radius, stroke: 'track', strokeWidth: BAND_WIDTH },
    ...ranges.map((range): FigureShape => {
      const [start, end] = anglesOf(range)
      const d = ringArcSvgPath(circle, start, end > start ? end - start : 2 * Math.PI)
      return { kind: 'path', d, stroke: range.tone, strokeWidth: BAND_WIDTH }
    }),
    { kind: 'path', d: ticks.join(''), stroke: 'muted', strokeWidth: 0.75 },
    ...layOutTruePositionTicks(
      circle,
      nodes.map(({ id }) => ({ id, radius: nodeRadius })),
    ).flatMap(({ path, leaderPath }): FigureShape[] => [
      { kind: 'path', d: leaderPath, stroke: 'muted', strokeWidth: 0.75, isDashed: true },
      { kind: 'path', d: path, stroke: 'muted', strokeWidth: 1.5 },
    ]),
    ...keyBoxes.flatMap(({ id, tone, box }): FigureShape[] => [
      { kind: 'path', d: tick(id, keyOffset), stroke: tone, strokeWidth: 1.5 },
      { kind: 'box', ...box, fill: 'paper', stroke: tone },
      drawFigureText(at(id, keyOffset).x, at(id, keyOffset).y, formatKeyId(id, notation), { tone, isBold: true }),
    ]),
    ...searches.flatMap((search) => drawSearch(circle, ...anglesOf(search), nodeRadius)),
    ...arrows.flatMap(({ curve: { from, control, to }, tone }) =>
      drawFigureArrow(from, to, { control, tone, strokeWidth: 2, isDashed: tone === 'wrong' || tone === 'muted' }),
    ),
    ...drawRingLabels(circle, texts, obstacles),
    ...nodes.flatMap(({ id, text, tone, isDashed }): FigureShape[] => {
      const { x, y } = at(id)
      const strokeWidth = tone === 'ink' || tone === 'muted' ? 2 : 3
      const outline = { kind: 'circle', x, y, fill: 'paper', stroke: tone, strokeWidth, isDashed } as const
      return [
        ...(id === mainNode ? [{ ...outline, radius: nodeRadius + 4 }] : []),
        { ...outline, radius: nodeRadius },
        // The colors of categories are too light for text.
        drawFigureText(x, y, text, { size: 18, tone: tone.startsWith('category') ? 'ink' : tone, isBold: true }),
      ]
    }),
    ...legend.map(({ text, tone }, i) => drawFigureText(2, 12 + 20 * i, text, { tone, size: 15, anchor: 'start' })),
  ]
  return { width: 2 * half, height: 2 * half, description: writeInNotation(description, notation), shapes }
}

/** The shapes of one kind, and the length along the ring that each of them needs. */
interface ShapesOnRing {
  readonly ids: readonly DhtId[]
  readonly width: number
}

/** Keys lie outside the nodes, so they take space on the ring only if two of them would overlap. */
function spreadNodesAndKeys(size: number, nodes: ShapesOnRing, keys: ShapesOnRing): RingLayout {
  function layOut(...kinds: readonly ShapesOnRing[]): RingLayout {
    const widths = [...new Map(kinds.flatMap(({ ids, width }) => ids.map((id) => [id, width] as const)))]
    const radius = Math.max(MIN_RADIUS, sumOverItems(widths, ([, width]) => width) / MAX_FILL / (2 * Math.PI))
    const shares = new Map(widths.map(([id, width]) => [id, width / (2 * Math.PI * radius)]))
    return { centre: ORIGIN_POINT, radius, size, spread: spreadRingIds(shares, size) }
  }
  const layout = layOut(nodes)
  const haveSpace = sortIdsAscending(keys.ids).every(
    (id, i, sorted) => clockwiseAngle(layout, sorted.at(i - 1) as DhtId, id) * layout.radius >= keys.width,
  )
  return haveSpace ? layout : layOut(keys, nodes)
}

/** Returns a curve that bends toward the center. A wrong arrow bends more, so that it cannot hide a correct arrow. */
function curveBetween(
  { centre, radius }: RingCircle,
  from: FigurePoint,
  to: FigurePoint,
  isWrong: boolean,
  inset: number,
): BezierCurve {
  const middle = interpolatePoints(from, to, 0.5)
  const nearness = Math.hypot(middle.x - centre.x, middle.y - centre.y) / radius
  const control = movePointToward(middle, centre, (isWrong ? 100 : 55) * nearness)
  return { from: movePointToward(from, control, inset), control, to: movePointToward(to, control, inset) }
}

/** Draws a dot at the angle `start`, and an arrow along the ring to the node at the angle `end`. */
function drawSearch(circle: RingCircle, start: number, end: number, nodeRadius: number): FigureShape[] {
  const beforeNode = (distance: number) => end - (nodeRadius + distance) / circle.radius
  const from = pointAroundRing(circle, start)
  const dot: FigureShape = { kind: 'circle', ...from, radius: 5, fill: 'paper', stroke: 'ink', strokeWidth: 2 }
  if (beforeNode(16) < start) return [dot]
  return [
    { kind: 'path', d: ringArcSvgPath(circle, start, beforeNode(10) - start), stroke: 'ink', strokeWidth: 2 },
    drawFigureArrowhead(pointAroundRing(circle, beforeNode(2)), pointAroundRing(circle, beforeNode(10)), 'ink'),
    dot,
  ]
}
