import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { Point } from '../../../scene/geometry.ts'
import { readSet, type Shown, type ShownGet, type ShownPut } from '../picture/shown.ts'
import type { StageLayout } from './layout.ts'
import type { Room } from './room.ts'
import { outlineOf, runsOf, type SetOutline } from './setOutlines.ts'
import { wayBetween } from './wayBetween.ts'

export interface SetMark extends SetOutline {
  readonly kind: 'write' | 'read'
  /** The number of replicas that have replied or were asked. `needed` is the quorum size, W or R. */
  readonly members: number
  readonly needed: number
  readonly label: string
  /**
   * The label is on the outline, away from the messages: at the bottom for the write quorum, and at the top for the
   * read quorum.
   */
  readonly labelAt: Room
}

/** A range of neighboring replicas that are in both quorums. */
export interface OverlapMark {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** Returns the outlines of the write quorum and the read quorum. A quorum without members is omitted. */
export function setMarks(
  { put, get }: Shown,
  inWrite: ReadonlySet<QuorumNodeName>,
  inRead: ReadonlySet<QuorumNodeName>,
  layout: StageLayout,
): SetMark[] {
  // Fallback nodes can be members too, so the row includes all storage nodes.
  const row = layout.row.map((name) => layout.positions.get(name) as Point)
  const outline = (kind: SetMark['kind'], members: ReadonlySet<QuorumNodeName>) =>
    outlineOf(kind, row, (i) => members.has(layout.row[i] as QuorumNodeName), layout)
  const write = outline('write', inWrite)
  const read = outline('read', inRead)
  return [
    ...(write && put
      ? [
          {
            ...write,
            kind: 'write' as const,
            members: memberCount(put),
            needed: put.need,
            ...labelled(write, labelOf(write, 'Write quorum', 'W', put, layout), 'left', layout),
          },
        ]
      : []),
    ...(read && get
      ? [
          {
            ...read,
            kind: 'read' as const,
            members: memberCount(get),
            needed: get.need,
            ...labelled(read, labelOf(read, 'Read quorum', 'R', get, layout), 'right', layout),
          },
        ]
      : []),
  ]
}

const memberCount = (operation: ShownPut | ShownGet): number =>
  'acks' in operation ? operation.acks.length : readSet(operation).length

/** The distance from the corner of an outline to its label. */
const INSET = 26
/**
 * The width of one character of a label, and the length of outline that must stay visible beside the label, before
 * zoom.
 */
const LETTER = 8
const BESIDE = 44
/** The height of a label, its horizontal padding, and half the width of an arrow. */
const LINE = 14
const GAP = 6
const ARROW = 4
/** The distance that a label may extend beyond the corner of a narrow outline. */
const OVER = 12

/**
 * Positions a label at one end of its outline. On a short stage, messages come close to the outline, so the label moves
 * to avoid the paths between clients and replicas.
 */
function labelled(
  { left, right, top, bottom }: SetOutline,
  label: string,
  end: 'left' | 'right',
  layout: StageLayout,
): Pick<SetMark, 'label' | 'labelAt'> {
  const { zoom } = layout
  const [width, height] = [(label.length * LETTER + GAP) * zoom, LINE * zoom]
  const [y, edge, inwards] = end === 'left' ? [bottom, left, 1] : [top, right, -1]
  const usual = edge + inwards * Math.min((right - left) / 2, INSET * zoom + width / 2)
  const count = layout.low ? Math.ceil(Math.max(0, right - left - width + 2 * OVER * zoom)) : 0
  const others = Array.from({ length: count }, (_, i) => edge + inwards * (width / 2 - OVER * zoom + i))
  const passing = passingAt(y, height, layout)
  const covered = (x: number) =>
    Math.max(0, ...passing.map((way) => (width + way.width) / 2 + ARROW * zoom - Math.abs(way.x - x)))
  const x = others
    .sort((a, b) => Math.abs(a - usual) - Math.abs(b - usual))
    .reduce((best, one) => (covered(one) < covered(best) ? one : best), usual)
  return { label, labelAt: { x, y, width, height } }
}

/** Returns the horizontal ranges in which the paths between clients and replicas cross a line of text at `y`. */
function passingAt(y: number, height: number, layout: StageLayout): { x: number; width: number }[] {
  return [...layout.boxes.keys()].flatMap((client) =>
    layout.row.flatMap((replica) => {
      const way = wayBetween(client, replica, layout)
      if (way === undefined) return []
      const { from, to } = way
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
  { left, right }: SetOutline,
  words: string,
  letter: string,
  operation: ShownPut | ShownGet,
  { zoom, low }: StageLayout,
): string {
  const { need } = operation
  const have = memberCount(operation)
  if (have < need) return `${have} of ${letter} = ${need}`
  const whole = `${words}, ${letter} = ${need}`
  const fits = !low && (whole.length * LETTER + BESIDE) * zoom <= right - left
  return fits ? whole : `${letter} = ${need}`
}

/** Returns the shaded areas: the replicas of the write quorum at which the get has seen the put or may still see it. */
export function overlapMarks(
  sets: readonly SetMark[],
  inWrite: ReadonlySet<QuorumNodeName>,
  met: ReadonlySet<QuorumNodeName>,
  layout: StageLayout,
): OverlapMark[] {
  const write = sets.find(({ kind }) => kind === 'write')
  const read = sets.find(({ kind }) => kind === 'read')
  if (write === undefined || read === undefined) return []
  const { row } = layout
  const isInBoth = (i: number) => inWrite.has(row[i] as QuorumNodeName) && met.has(row[i] as QuorumNodeName)
  const half = layout.spacing * 0.43
  return runsOf(row.length, isInBoth).map(([from, to]) => ({
    left: (layout.positions.get(row[from] as QuorumNodeName) as Point).x - half,
    right: (layout.positions.get(row[to] as QuorumNodeName) as Point).x + half,
    top: read.top,
    bottom: write.bottom,
  }))
}
