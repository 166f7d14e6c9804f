import { least, range } from 'd3-array'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { type DisplayedPutAndGet, readQuorumOf, writeQuorumOf } from '../model/displayedOperations.ts'
import { quorumMessagePath } from './messagePath.ts'
import { QUORUM_OUTLINE_HALF_WIDTH_RATIOS } from './outlinePadding.ts'
import { findConsecutiveIndexRanges, layOutQuorumOutline, type QuorumOutline } from './quorumOutline.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

interface LabeledQuorumOutline extends QuorumOutline {
  readonly kind: 'write' | 'read'
  /** The number of replicas in the quorum so far, or their votes with weighted voting. `needed` is W or R. */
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
  { put, get }: DisplayedPutAndGet,
  layout: QuorumStageLayout,
): LabeledQuorumOutline[] {
  // Fallback nodes can be members too, so the row includes all storage nodes.
  const row = layout.row.map((name) => layout.positions.get(name) as Point)
  const quorums = [
    { kind: 'write', operation: put, names: writeQuorumOf(put), title: 'Write quorum', letter: 'W' },
    { kind: 'read', operation: get, names: readQuorumOf(get), title: 'Read quorum', letter: 'R' },
  ] as const
  return quorums.flatMap(({ kind, operation, names, title, letter }) => {
    const outline = layOutQuorumOutline(kind, row, (i) => names.includes(layout.row[i] as QuorumNodeName), layout)
    if (outline === undefined || operation === undefined) return []
    const { need: needed, votes } = operation
    const members = countVotes(names, votes)
    const size = `${letter} = ${votes ? formatCount(needed, 'vote') : needed}`
    const fullLabel = `${title}, ${size}`
    const fits =
      !layout.low &&
      (estimateTextWidth(fullLabel, FONT_SIZE) + LABEL_MARGIN) * layout.zoom <= outline.right - outline.left
    const label = members < needed ? `${members} of ${size}` : fits ? fullLabel : size
    return { ...outline, kind, members, needed, label, labelAt: positionLabel(outline, label, kind, layout) }
  })
}

/** The horizontal distance from the corner of a quorum's outline to the quorum's label. */
const INSET = 26
/** The font size of a quorum's label, before zoom. */
const FONT_SIZE = 14.5
/** The length of the outline that must stay visible beside its label, before zoom. */
const LABEL_MARGIN = 44
/** The height of a quorum's label, before zoom. */
const LABEL_HEIGHT = 14
const LABEL_PADDING = 6
const ARROW_HALF_WIDTH = 4
/** The distance that a label may extend beyond the corner of a narrow outline. */
const MAX_OVERHANG = 12

/**
 * Positions a label at one end of its outline. On a short stage, messages come close to the outline, so the label moves
 * to avoid the paths between clients and replicas.
 */
function positionLabel(
  { left, right, top, bottom }: QuorumOutline,
  label: string,
  kind: 'write' | 'read',
  layout: QuorumStageLayout,
): LabeledQuorumOutline['labelAt'] {
  const { zoom } = layout
  const [width, height] = [(estimateTextWidth(label, FONT_SIZE) + LABEL_PADDING) * zoom, LABEL_HEIGHT * zoom]
  const [y, edge, inwards] = kind === 'write' ? [bottom, left, 1] : [top, right, -1]
  const defaultX = edge + inwards * Math.min((right - left) / 2, INSET * zoom + width / 2)
  const count = layout.low ? Math.ceil(Math.max(0, right - left - width + 2 * MAX_OVERHANG * zoom)) : 0
  const others = range(count).map((i) => edge + inwards * (width / 2 - MAX_OVERHANG * zoom + i))
  const passing = pathCrossingsAt(y, height, layout)
  const covered = (x: number) =>
    Math.max(0, ...passing.map((path) => (width + path.width) / 2 + ARROW_HALF_WIDTH * zoom - Math.abs(path.x - x)))
  others.sort((a, b) => Math.abs(a - defaultX) - Math.abs(b - defaultX))
  return { x: least([defaultX, ...others], covered) as number, y, width, height }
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
      const xAt = (at: number) => from.x + ((clamp(at, high, low) - from.y) / (to.y - from.y || 1)) * (to.x - from.x)
      const [a, b] = [xAt(y - height / 2), xAt(y + height / 2)]
      return [{ x: (a + b) / 2, width: Math.abs(a - b) }]
    }),
  )
}

/** Returns the shaded areas where the write and read quorums overlap. `shared` lists the replicas in that overlap. */
export function layOutQuorumOverlaps(
  [write, read]: readonly LabeledQuorumOutline[],
  shared: readonly QuorumNodeName[],
  { row, positions, spacing }: QuorumStageLayout,
) {
  if (write === undefined || read === undefined) return []
  const xOf = (i: number) => (positions.get(row[i] as QuorumNodeName) as Point).x
  const half = spacing * QUORUM_OUTLINE_HALF_WIDTH_RATIOS.read
  return findConsecutiveIndexRanges(row.length, (i) => shared.includes(row[i] as QuorumNodeName)).map(([from, to]) => ({
    left: xOf(from) - half,
    right: xOf(to) + half,
    top: read.top,
    bottom: write.bottom,
  }))
}
