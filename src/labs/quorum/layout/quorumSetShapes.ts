import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import {
  type DisplayedOperations,
  type ReadViewModel,
  readQuorumOf,
  type WriteViewModel,
} from '../model/displayedOperations.ts'
import { quorumMessagePath } from './messagePath.ts'
import { contiguousMemberRanges, layOutQuorumOutline, type QuorumOutline } from './quorumOutline.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

interface LabeledQuorumOutline extends QuorumOutline {
  readonly kind: 'write' | 'read'
  /** The votes of the replicas that have replied or were asked. `needed` is the quorum size, W or R. */
  readonly members: number
  readonly needed: number
  readonly label: string
  /**
   * The position and size of the label. It lies on the outline, away from the messages: at the bottom for the write
   * quorum, and at the top for the read quorum.
   */
  readonly labelAt: Point & { readonly width: number; readonly height: number }
}

/** Returns the outlines of the write quorum and the read quorum. A quorum without members is omitted. */
export function layOutWriteAndReadQuorums(
  { put, get }: DisplayedOperations,
  inWrite: ReadonlySet<QuorumNodeName>,
  inRead: ReadonlySet<QuorumNodeName>,
  layout: QuorumStageLayout,
): LabeledQuorumOutline[] {
  // Fallback nodes can be members too, so the row includes all storage nodes.
  const row = layout.row.map((name) => layout.positions.get(name) as Point)
  const quorums = [
    { kind: 'write', operation: put, members: inWrite, name: 'Write quorum', letter: 'W', end: 'left' },
    { kind: 'read', operation: get, members: inRead, name: 'Read quorum', letter: 'R', end: 'right' },
  ] as const
  return quorums.flatMap(({ kind, operation, members, name, letter, end }) => {
    const outline = layOutQuorumOutline(kind, row, (i) => members.has(layout.row[i] as QuorumNodeName), layout)
    if (outline === undefined || operation === undefined) return []
    const label = positionLabel(outline, labelOf(outline, name, letter, operation, layout), end, layout)
    return { ...outline, kind, members: memberCount(operation), needed: operation.need, ...label }
  })
}

const memberCount = (operation: WriteViewModel | ReadViewModel): number =>
  countVotes('acks' in operation ? operation.acks : readQuorumOf(operation), operation.votes)

/** The distance from the corner of an outline to its label. */
const INSET = 26
/**
 * The font size of a label, and the length of outline that must stay visible beside the label, before
 * zoom.
 */
const FONT_SIZE = 14.5
const LABEL_MARGIN = 44
/** The height of a label, its horizontal padding, and half the width of an arrow. */
const LABEL_HEIGHT = 14
const GAP = 6
const ARROW = 4
/** The distance that a label may extend beyond the corner of a narrow outline. */
const MAX_OVERHANG = 12

/**
 * Positions a label at one end of its outline. On a short stage, messages come close to the outline, so the label moves
 * to avoid the paths between clients and replicas.
 */
function positionLabel(
  { left, right, top, bottom }: QuorumOutline,
  label: string,
  end: 'left' | 'right',
  layout: QuorumStageLayout,
): Pick<LabeledQuorumOutline, 'label' | 'labelAt'> {
  const { zoom } = layout
  const [width, height] = [(estimateTextWidth(label, FONT_SIZE) + GAP) * zoom, LABEL_HEIGHT * zoom]
  const [y, edge, inwards] = end === 'left' ? [bottom, left, 1] : [top, right, -1]
  const defaultX = edge + inwards * Math.min((right - left) / 2, INSET * zoom + width / 2)
  const count = layout.low ? Math.ceil(Math.max(0, right - left - width + 2 * MAX_OVERHANG * zoom)) : 0
  const others = Array.from({ length: count }, (_, i) => edge + inwards * (width / 2 - MAX_OVERHANG * zoom + i))
  const passing = pathCrossingsAt(y, height, layout)
  const covered = (x: number) =>
    Math.max(0, ...passing.map((path) => (width + path.width) / 2 + ARROW * zoom - Math.abs(path.x - x)))
  const x = others
    .sort((a, b) => Math.abs(a - defaultX) - Math.abs(b - defaultX))
    .reduce((best, one) => (covered(one) < covered(best) ? one : best), defaultX)
  return { label, labelAt: { x, y, width, height } }
}

/** Returns the horizontal ranges in which the paths between clients and replicas cross a line of text at `y`. */
function pathCrossingsAt(y: number, height: number, layout: QuorumStageLayout): { x: number; width: number }[] {
  return [...layout.boxes.keys()].flatMap((client) =>
    layout.row.flatMap((replica) => {
      const path = quorumMessagePath(client, replica, layout)
      if (path === undefined) return []
      const { from, to } = path
      const [high, low] = [Math.min(from.y, to.y), Math.max(from.y, to.y)]
      if (y + height / 2 < high || y - height / 2 > low) return []
      const xAt = (at: number) =>
        from.x + ((Math.max(high, Math.min(low, at)) - from.y) / (to.y - from.y || 1)) * (to.x - from.x)
      const [a, b] = [xAt(y - height / 2), xAt(y + height / 2)]
      return [{ x: (a + b) / 2, width: Math.abs(a - b) }]
    }),
  )
}

/**
 * Returns a label such as "Write quorum, W = 3", or only "W = 3" if space is short. An incomplete quorum shows its
 * progress.
 */
function labelOf(
  { left, right }: QuorumOutline,
  name: string,
  letter: string,
  operation: WriteViewModel | ReadViewModel,
  { zoom, low }: QuorumStageLayout,
): string {
  const { need } = operation
  const have = memberCount(operation)
  const size = `${letter} = ${operation.votes ? formatCount(need, 'vote') : need}`
  if (have < need) return `${have} of ${size}`
  const fullLabel = `${name}, ${size}`
  const fits = !low && (estimateTextWidth(fullLabel, FONT_SIZE) + LABEL_MARGIN) * zoom <= right - left
  return fits ? fullLabel : size
}

/**
 * Returns the shaded areas where the write and read quorums overlap. `effectiveReadQuorum` is the read quorum without
 * the replicas that responded before they had the new value.
 */
export function layOutQuorumOverlaps(
  sets: readonly LabeledQuorumOutline[],
  inWrite: ReadonlySet<QuorumNodeName>,
  effectiveReadQuorum: ReadonlySet<QuorumNodeName>,
  layout: QuorumStageLayout,
) {
  const write = sets.find(({ kind }) => kind === 'write')
  const read = sets.find(({ kind }) => kind === 'read')
  if (write === undefined || read === undefined) return []
  const { row } = layout
  const isInBoth = (i: number) =>
    inWrite.has(row[i] as QuorumNodeName) && effectiveReadQuorum.has(row[i] as QuorumNodeName)
  const half = layout.spacing * 0.43
  return contiguousMemberRanges(row.length, isInBoth).map(([from, to]) => ({
    left: (layout.positions.get(row[from] as QuorumNodeName) as Point).x - half,
    right: (layout.positions.get(row[to] as QuorumNodeName) as Point).x + half,
    top: read.top,
    bottom: write.bottom,
  }))
}
