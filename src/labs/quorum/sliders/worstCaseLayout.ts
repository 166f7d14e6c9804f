import { range } from 'd3-array'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { clamp, type PixelRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'

/** Positions in the worst-case figure, in pixels. */
export type WorstCaseQuorumLayout = ReturnType<typeof layOutWorstCaseQuorums>

const MAX_PITCH = 230
const MAX_RADIUS = 40
const CLIENT_WIDTH = 300
const CLIENT_GAP = 12
/**
 * If the quorums overlap, the read quorum's outline is shifted down by these amounts, so that both outlines and both
 * labels stay readable.
 */
const READ_SHIFT = { top: 8, bottom: 24 } as const
/** Inside an outline: the space above a replica, and below it for its name. */
const PADDING = { top: 20, bottom: 48 } as const
/** The minimum and maximum height of the arrows between the clients and the replicas. */
const ARROWS = { min: 30, max: 72 } as const
/** The distance by which a quorum's label extends below its outline. */
const LABEL_OVERHANG = 12

export function layOutWorstCaseQuorums({ n, w, r }: ReplicaCountAndQuorumSizes, { width, height }: ElementSize) {
  const pitch = Math.min(MAX_PITCH, (width - 4) / n)
  const left = (width - n * pitch) / 2
  const hasTwoLines = width < 2 * CLIENT_WIDTH + CLIENT_GAP
  const clientHeight = hasTwoLines ? 48 : 42
  const fixed = clientHeight + PADDING.top + PADDING.bottom + READ_SHIFT.bottom + LABEL_OVERHANG
  const radius = Math.max(11, Math.min(MAX_RADIUS, pitch * 0.36, (height - fixed - ARROWS.min) / 2))
  const arrows = clamp(height - fixed - 2 * radius, ARROWS.min, ARROWS.max)
  const top = Math.max(1, (height - fixed - 2 * radius - arrows) / 2)
  const inset = Math.min(8, pitch * 0.05)
  const outline = (first: number, count: number): PixelRect => ({
    x: left + first * pitch + inset,
    y: top + clientHeight + arrows,
    width: count * pitch - 2 * inset,
    height: PADDING.top + 2 * radius + PADDING.bottom,
  })
  const writeQuorum = outline(0, w)
  const read = outline(n - r, r)
  const readQuorum =
    w + r <= n
      ? read
      : {
          ...read,
          x: read.x + inset,
          y: read.y + READ_SHIFT.top,
          height: read.height - READ_SHIFT.top + READ_SHIFT.bottom,
        }
  const clientWidth = Math.min(CLIENT_WIDTH, (width - CLIENT_GAP) / 2 - 1)
  const client = (quorum: PixelRect, min: number, max: number): PixelRect => ({
    x: clamp(rectCenter(quorum).x - clientWidth / 2, min, max),
    y: top,
    width: clientWidth,
    height: clientHeight,
  })
  return {
    writer: client(writeQuorum, 1, (width - CLIENT_GAP) / 2 - clientWidth),
    reader: client(readQuorum, (width + CLIENT_GAP) / 2, width - clientWidth - 1),
    /** Whether a client's name and its call each need their own line. */
    hasTwoLines,
    writeQuorum,
    readQuorum,
    /** The x coordinate of each replica's center. */
    centers: range(n).map((i) => left + (i + 0.5) * pitch),
    centerY: writeQuorum.y + PADDING.top + radius,
    radius,
    /** The distance between neighboring replicas. */
    pitch,
  }
}
