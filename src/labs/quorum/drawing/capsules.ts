import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { type BezierCurve, pointOnCurve } from '../../../scene/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/messages.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { type ReadPolicy, shortLabel } from '../words.ts'
import type { StageLayout } from './layout.ts'
import { covers, type Room } from './room.ts'
import { wayBetween } from './wayBetween.ts'
import { clearPart, cutOn, endsOf, isAsked, replicaOf } from './ways.ts'

/** The width of one character in a capsule and the capsule's padding, in pixels before zoom. */
const CAPSULE = { character: 9.05, padding: 22 } as const
/**
 * The resting position of a message, as a fraction of its path. It is nearer to the replicas, where the paths are
 * further apart.
 */
const REST = 0.6
/** Each further message on the same path rests this fraction behind the previous message. */
const BEHIND = 0.26
/** The minimum distance from either end of the path, as a fraction. */
const LEAST = 0.1

/**
 * Lays out the messages in flight as capsules, or as dots if the paths are too close together. Messages avoid the
 * `taken` areas.
 */
export function capsules(
  frame: Frame<unknown>,
  layout: StageLayout,
  taken: readonly Room[],
  read: ReadPolicy = 'none',
): DrawnMessage[] {
  const onWay = new Map<string, number>()
  const shown = visibleMessages(frame)
  const first = shown.map(({ look }) => look).sort(byMessageImportance)[0]
  const drawn = shown.flatMap(({ record, look }): DrawnMessage[] => {
    const curve = wayBetween(record.from as QuorumNodeName, record.to as QuorumNodeName, layout)
    if (curve === undefined) return []
    const label = shortLabel(record.message as QuorumMessage, read)
    const width = (label.length * CAPSULE.character + CAPSULE.padding) * layout.zoom
    const keepsWords = look === first || look.tone === 'next'
    const way = endsOf(record)
    const isCutOff = look.tone === 'lost' && record.lost === 'partition'
    const before = onWay.get(way) ?? 0
    onWay.set(way, before + 1)
    return [
      {
        ...look,
        id: record.id,
        label,
        curve,
        rest: (isCutOff ? cutPart(curve, layout) : undefined) ?? restOf(layout, record, curve, before),
        width,
        small: !keepsWords && width > layout.spacing * 0.72,
      },
    ]
  })
  // The message that the narration describes is drawn on top.
  return apart(drawn.toSorted(byMessageImportance).reverse(), layout, taken)
}

/** The height of a capsule and the size of a dot, including a small margin, before zoom. */
const HEIGHT = 32
const DOT = 15
/** The distance between candidate positions, as a fraction of the path. */
const TRY = 0.05
/** With more messages than this, overlaps are not resolved, because the messages are unreadable anyway. */
const MOST_APART = 80

/**
 * Moves messages along their paths so that they cover neither each other nor a quorum label. A message becomes a dot if
 * its capsule fits nowhere. The most important message is placed first.
 */
function apart(drawn: readonly DrawnMessage[], { zoom }: StageLayout, labels: readonly Room[]): DrawnMessage[] {
  if (drawn.length > MOST_APART) return [...drawn]
  const taken = [...labels]
  const roomOf = (one: DrawnMessage, rest: number) => roomAt(one, rest, zoom)
  const placed = (one: DrawnMessage): DrawnMessage | undefined => {
    const rest = placesAlong(one.rest).find((part) => {
      const room = roomOf(one, part)
      return !taken.some((other) => covers(room, other))
    })
    return rest === undefined ? undefined : { ...one, rest }
  }
  return drawn
    .toReversed()
    .map((one) => {
      const found = placed(one) ?? placed({ ...one, small: true }) ?? { ...one, small: true }
      taken.push(roomOf(found, found.rest))
      return found
    })
    .toReversed()
}

const roomAt = ({ curve, small, width }: DrawnMessage, rest: number, zoom: number): Room => ({
  ...pointOnCurve(curve, rest),
  width: small ? DOT * zoom : width,
  height: (small ? DOT : HEIGHT) * zoom,
})

/** Returns the bounding boxes of the messages at their resting positions. */
export const roomsOf = (drawn: readonly DrawnMessage[], zoom: number): Room[] =>
  drawn.map((one) => roomAt(one, one.rest, zoom))

/** Returns the candidate positions on a path, sorted by distance from the preferred position. */
function placesAlong(rest: number): number[] {
  const count = Math.round((1 - 2 * LEAST) / TRY)
  const others = Array.from({ length: count + 1 }, (_, i) => LEAST + i * TRY)
  return [rest, ...others.sort((a, b) => Math.abs(a - rest) - Math.abs(b - rest))]
}

/** Returns the position at which a path crosses a partition line, as a fraction of the path. */
function cutPart(curve: BezierCurve, layout: StageLayout): number | undefined {
  const cut = cutOn(curve, layout)
  return cut && (cut - curve.from.x) / (curve.to.x - curve.from.x)
}

/**
 * Returns a message's resting position: near the replica in both directions, and behind earlier messages on the same
 * path.
 */
function restOf(layout: StageLayout, record: MessageRecord, curve: BezierCurve, before: number): number {
  if (!isAsked(record, layout)) return Math.max(LEAST, 0.5 - ((before * BEHIND) % 0.5))
  const back = (before * BEHIND) % REST
  const isSent = layout.boxes.has(record.from as QuorumNodeName)
  const part = isSent ? REST : 1 - REST
  // A dense layout has no quorum outlines to avoid.
  const clearOfLabel = layout.dense ? part : clearPart(curve, part, replicaOf(record, layout), layout, HEIGHT / 2 - 1)
  const off = offBox(curve, layout.zoom)
  const rest = isSent ? Math.max(off, clearOfLabel) : Math.min(1 - off, clearOfLabel)
  return isSent ? Math.max(LEAST, rest - back) : Math.min(1 - LEAST, rest + back)
}

/** Returns the fraction of the path that a capsule needs to stay clear of the client's box. */
function offBox({ from, to }: BezierCurve, zoom: number): number {
  return Math.min(1, ((HEIGHT / 2 - 1) * zoom) / Math.max(1, Math.abs(to.y - from.y)))
}
