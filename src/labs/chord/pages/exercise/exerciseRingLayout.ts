import { range } from 'd3-array'
import { idsOfItems, maxOverItems } from '../../../../engine/text/collections.ts'
import {
  type ChordExerciseSolution,
  listChangedFingerIndexes,
} from '../../../../page-models/chord/ring-exercise/solveExercise.ts'
import { type DhtId, sortIdsAscending } from '../../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  distance,
  formatSvgPoint,
  interpolatePoints,
  isRectClearOfObstacles,
  ORIGIN_POINT,
  type PixelRect,
  type Point,
  pointBeforeEndOfLine,
  pointOnCurve,
  rectCenteredAt,
} from '../../../../scene/graphics/geometry.ts'
import type { NodeChipStyle } from '../../../../ui/narration/NodeChip.tsx'
import { arcPathAroundOrigin, pointAroundOrigin } from '../../../dht/ring/ringGeometry.ts'
import { rectsAlongCurve } from '../../layout/captionPlacement.ts'
import { formatFingerNumberRange } from '../../model/fingerRows.ts'
import { spreadIdsToAvoidOverlap } from './spreadIdsToAvoidOverlap.ts'

const MIN_RADIUS = 190
const LABEL_SIZE = { fontSize: 15, height: 20 } as const
/** If more finger tables than this change, the arrows to the fingers' old targets are left out to avoid clutter. */
const MAX_TABLES_WITH_OLD_ARROWS = 2
const MAX_TICKS = 64
/** Positions along an arrow to try for its label, best first. */
const LABEL_POSITIONS = [0.5, 0.38, 0.62, 0.27, 0.73, 0.18, 0.82] as const

interface Arrow {
  readonly from: DhtId
  readonly to: DhtId
  readonly tone: 'changed' | 'old' | 'hop'
  readonly text: string
}

/** Returns how a node is drawn. The nodes that the answer does not involve are faint. */
export function chipStyleOfExerciseNode({ answer }: ChordExerciseSolution, id: DhtId): NodeChipStyle {
  if (answer.kind === 'lookup') return id === answer.from || answer.hops.some(({ to }) => to === id) ? 'plain' : 'faint'
  if (id === answer.node) return answer.kind === 'join' ? 'joining' : 'down'
  return id === answer.successor || answer.changedRows.some((row) => row.id === id) ? 'plain' : 'faint'
}

/** Lays out the exercise's ring, with its center at (0, 0). */
export function layOutExerciseRing(solution: ChordExerciseSolution) {
  const { exercise, rows, answer } = solution
  const size = 2 ** exercise.bits
  const isLookup = answer.kind === 'lookup'
  const nodeIds = sortIdsAscending(new Set([...exercise.nodes, ...idsOfItems(rows)]))
  const markedKeys = isLookup ? [answer.key] : answer.movedKeys
  const nodeRadius = Math.max(19, estimateTextWidth(String(nodeIds.at(-1)), 17) / 2 + 4)
  const keyWidth = (id: DhtId) => estimateTextWidth(String(id), LABEL_SIZE.fontSize) + 8
  const widths = new Map([[0, 14]])
  for (const id of exercise.keys) widths.set(id, keyWidth(id))
  for (const id of nodeIds) widths.set(id, Math.max(widths.get(id) ?? 0, 2 * nodeRadius + 4))
  const { radius, angleOf } = spreadIdsToAvoidOverlap(widths, size, MIN_RADIUS)
  const pointOf = (id: DhtId, offset = 0) => pointAroundOrigin(angleOf(id), radius + offset)
  const arcPath = (from: DhtId, to: DhtId) => arcPathAroundOrigin(angleOf(from), angleOf(to), radius)
  const nodes = nodeIds.map((id) => ({ id, at: pointOf(id), tone: chipStyleOfExerciseNode(solution, id) }))
  const keys = exercise.keys.map((id) => {
    // A key that equals a node's identifier sits on the outer edge of that node.
    const offset = nodeIds.includes(id) ? nodeRadius : 0
    const labelOffset = offset + 20 + (Math.abs(Math.sin(angleOf(id))) * (keyWidth(id) - 14)) / 2
    return { id, at: pointOf(id, offset), labelAt: pointOf(id, labelOffset), isMarked: markedKeys.includes(id) }
  })
  const curves = listArrows(solution).map((arrow) => ({
    ...arrow,
    curve: curveInsideRing(pointOf(arrow.from), pointOf(arrow.to), radius, nodeRadius),
  }))
  const reach = (axis: keyof Point, margin: number) =>
    maxOverItems(keys, ({ labelAt }) => Math.abs(labelAt[axis]) + margin, radius + nodeRadius + 16)
  return {
    halfWidth: Math.max(radius + 56, reach('x', keyWidth(size) / 2)),
    halfHeight: reach('y', 12),
    nodeRadius,
    nodes,
    keys,
    ranges: rows.map(({ id }, i) => ({ id, path: arcPath(rows.at(i - 1)?.id ?? id, id) })),
    movedRange: isLookup ? undefined : arcPath(answer.predecessor, answer.node),
    ticks: range(size <= MAX_TICKS ? size : 1)
      .map((id) => `M${formatSvgPoint(pointOf(id, 9))}L${formatSvgPoint(pointOf(id, 13))}`)
      .join(''),
    zeroLabelAt: nodeIds[0] === 0 || exercise.keys[0] === 0 ? undefined : pointOf(0, 25),
    arrows: placeArrowLabels(
      curves,
      nodes.map(({ at }) => rectCenteredAt(at, 2 * nodeRadius)),
    ),
  }
}

function listArrows({ exercise: { firstFinger }, answer }: ChordExerciseSolution): Arrow[] {
  if (answer.kind === 'lookup')
    return answer.hops.map(({ from, to }, i) => ({ from, to, tone: 'hop', text: `hop ${i + 1}` }))
  const { predecessor, oldOwner, newOwner, changedRows } = answer
  return changedRows
    .flatMap((row): Arrow[] => {
      const indexes = listChangedFingerIndexes(row)
      const text = `i = ${formatFingerNumberRange({ first: Math.min(...indexes), last: Math.max(...indexes) }, firstFinger)}`
      const arrow: Arrow = { from: row.id, to: newOwner, tone: 'changed', text }
      // The predecessor gets no arrow to its old target, because its old and new arrows are short and would overlap.
      const showsOld = changedRows.length <= MAX_TABLES_WITH_OLD_ARROWS && row.id !== predecessor
      return showsOld ? [arrow, { from: row.id, to: oldOwner, tone: 'old', text: `old ${text}` }] : [arrow]
    })
    .filter(({ from, to }) => from !== to)
}

/** Returns a curve between two nodes' edges. A short curve bends more, so that it clears the ring. */
function curveInsideRing(from: Point, to: Point, radius: number, nodeRadius: number): BezierCurve {
  const middle = interpolatePoints(from, to, 0.5)
  const depth = (0.55 * distance(middle, ORIGIN_POINT)) / radius
  const control = interpolatePoints(middle, ORIGIN_POINT, depth)
  return {
    from: pointBeforeEndOfLine(control, from, nodeRadius + 4),
    control,
    to: pointBeforeEndOfLine(control, to, nodeRadius + 6),
  }
}

/**
 * Puts each label on its arrow, or beside a short arrow. A label that fits nowhere is omitted, because the table gives
 * the same information.
 */
function placeArrowLabels(arrows: readonly (Arrow & { curve: BezierCurve })[], nodeRects: readonly PixelRect[]) {
  const taken = [...nodeRects]
  return arrows.map((arrow) => {
    const { curve, text } = arrow
    const width = estimateTextWidth(text, LABEL_SIZE.fontSize) + 8
    const rectAt = (at: Point) => rectCenteredAt(at, width, LABEL_SIZE.height)
    const apex = pointOnCurve(curve, 0.5)
    const length = Math.max(1, distance(apex, ORIGIN_POINT))
    const gap = 4 + (Math.abs(apex.x) * width + Math.abs(apex.y) * LABEL_SIZE.height) / (2 * length)
    const beside = interpolatePoints(apex, ORIGIN_POINT, gap / length)
    const onCurve =
      distance(curve.from, curve.to) > 2 * width + 30 ? LABEL_POSITIONS.map((t) => pointOnCurve(curve, t)) : []
    const otherArrows = arrows.flatMap((other) => (other === arrow ? [] : rectsAlongCurve(other.curve, 1)))
    const free = [...onCurve, beside].filter((at) => isRectClearOfObstacles(rectAt(at), taken))
    const labelAt = free.find((at) => isRectClearOfObstacles(rectAt(at), otherArrows)) ?? free[0]
    if (labelAt !== undefined) taken.push(rectAt(labelAt))
    return { ...arrow, label: labelAt && rectAt(labelAt) }
  })
}
