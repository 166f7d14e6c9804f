import type { Name } from '../../../protocols/quorum/messages.ts'
import type { Point } from '../../../scene/geometry.ts'
import { readSet, type Shown, type ShownGet, type ShownPut } from '../picture/shown.ts'
import type { StageLayout } from './layout.ts'
import type { Room } from './room.ts'
import { outlineOf, runsOf, type SetOutline } from './setOutlines.ts'
import { wayBetween } from './wayBetween.ts'

export interface SetMark extends SetOutline {
  readonly kind: 'write' | 'read'
  /** The replicas that have replied or were asked, and the size of the quorum: W or R. */
  readonly members: number
  readonly needed: number
  readonly label: string
  /** On the line, where no message comes: that of the write set below, that of the read set above. */
  readonly labelAt: Room
}

/** A stretch of replicas in which the two sets meet. */
export interface OverlapMark {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** The outlines of the two sets, as far as they have members. */
export function setMarks(
  { put, get }: Shown,
  inWrite: ReadonlySet<Name>,
  inRead: ReadonlySet<Name>,
  layout: StageLayout,
): SetMark[] {
  // Stand-ins are members, too, so all that can store are in the row.
  const row = layout.row.map((name) => layout.places.get(name) as Point)
  const outline = (kind: SetMark['kind'], members: ReadonlySet<Name>) =>
    outlineOf(kind, row, (i) => members.has(layout.row[i] as Name), layout)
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

/** From the corner of an outline to its label. */
const INSET = 26
/** Width of a letter of a label, and of what must be left of the line beside it, before zoom. */
const LETTER = 8
const BESIDE = 44
/** Height of a label, what is free beside it, and half the width of an arrow. */
const LINE = 14
const GAP = 6
const ARROW = 4
/** How far a label may reach over the corner of a narrow outline. */
const OVER = 12

/**
 * A label at one end of its line. On a low stage, where messages come near to that, it stands where no way between a client
 * and a replica passes.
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

/** Where the ways between clients and replicas pass a line of words at `y`. */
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

/** "write set, W = 3"; less of it on a short line or a low stage; how far it is while it grows. */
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

/** The replicas of the write set in which the get has met the put, or may meet it. */
export function overlapMarks(
  sets: readonly SetMark[],
  inWrite: ReadonlySet<Name>,
  met: ReadonlySet<Name>,
  layout: StageLayout,
): OverlapMark[] {
  const write = sets.find(({ kind }) => kind === 'write')
  const read = sets.find(({ kind }) => kind === 'read')
  if (write === undefined || read === undefined) return []
  const { row } = layout
  const isInBoth = (i: number) => inWrite.has(row[i] as Name) && met.has(row[i] as Name)
  const half = layout.spacing * 0.43
  return runsOf(row.length, isInBoth).map(([from, to]) => ({
    left: (layout.places.get(row[from] as Name) as Point).x - half,
    right: (layout.places.get(row[to] as Name) as Point).x + half,
    top: read.top,
    bottom: write.bottom,
  }))
}
