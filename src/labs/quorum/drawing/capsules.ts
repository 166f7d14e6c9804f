import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Name, QuorumMessage } from '../../../protocols/quorum/messages.ts'
import { type Curve, pointAt } from '../../../scene/geometry.ts'
import { byImportance, shownMessages } from '../../../scene/messages.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { type ReadPolicy, shortLabel } from '../words.ts'
import type { StageLayout } from './layout.ts'
import { covers, type Room } from './room.ts'
import { wayBetween } from './wayBetween.ts'
import { clearPart, cutOn, endsOf, isAsked, replicaOf } from './ways.ts'

/** Width of a character of a capsule and what is around them, in pixels before zoom. */
const CAPSULE = { character: 9.05, padding: 22 } as const
/** Where messages rest: nearer to the replicas, where their ways are further apart. */
const REST = 0.6
/** Further copies on the same way rest before it. */
const BEHIND = 0.26
/** From the client's box at least. */
const LEAST = 0.1

/** The messages in flight, as capsules; dots where the ways are too close for them. None stands on what is `taken`. */
export function capsules(
  frame: Frame<unknown>,
  layout: StageLayout,
  taken: readonly Room[],
  read: ReadPolicy = 'none',
): DrawnMessage[] {
  const onWay = new Map<string, number>()
  const shown = shownMessages(frame)
  const first = shown.map(({ look }) => look).sort(byImportance)[0]
  const drawn = shown.flatMap(({ record, look }): DrawnMessage[] => {
    const curve = wayBetween(record.from as Name, record.to as Name, layout)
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
  // What the sentence speaks of stands on top.
  return apart(drawn.toSorted(byImportance).reverse(), layout, taken)
}

/** Height of a capsule and size of a dot, with a little room, before zoom. */
const HEIGHT = 32
const DOT = 15
/** How far apart the places are that are tried along a way, in parts of it. */
const TRY = 0.05
/** Of more messages than these nobody can tell one from another. */
const MOST_APART = 80

/**
 * Messages that would cover each other, or the size of a set, move along their ways to where each is seen: as capsules,
 * else as dots. The most important one chooses first.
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
  ...pointAt(curve, rest),
  width: small ? DOT * zoom : width,
  height: (small ? DOT : HEIGHT) * zoom,
})

/** Where messages rest. */
export const roomsOf = (drawn: readonly DrawnMessage[], zoom: number): Room[] =>
  drawn.map((one) => roomAt(one, one.rest, zoom))

/** The places on a way, the nearest to where a message would rest first. */
function placesAlong(rest: number): number[] {
  const count = Math.round((1 - 2 * LEAST) / TRY)
  const others = Array.from({ length: count + 1 }, (_, i) => LEAST + i * TRY)
  return [rest, ...others.sort((a, b) => Math.abs(a - rest) - Math.abs(b - rest))]
}

/** Where a cut tears a way, in parts of it. */
function cutPart(curve: Curve, layout: StageLayout): number | undefined {
  const cut = cutOn(curve, layout)
  return cut && (cut - curve.from.x) / (curve.to.x - curve.from.x)
}

/** Near the replicas on the way there and back; behind the messages that rest on the same way already. */
function restOf(layout: StageLayout, record: MessageRecord, curve: Curve, before: number): number {
  if (!isAsked(record, layout)) return Math.max(LEAST, 0.5 - ((before * BEHIND) % 0.5))
  const back = (before * BEHIND) % REST
  const isSent = layout.boxes.has(record.from as Name)
  const part = isSent ? REST : 1 - REST
  // Rows of small circles have no outlines to keep clear of.
  const clearOfLabel = layout.dense ? part : clearPart(curve, part, replicaOf(record, layout), layout, HEIGHT / 2 - 1)
  const off = offBox(curve, layout.zoom)
  const rest = isSent ? Math.max(off, clearOfLabel) : Math.min(1 - off, clearOfLabel)
  return isSent ? Math.max(LEAST, rest - back) : Math.min(1 - LEAST, rest + back)
}

/** How much of a way a capsule needs to leave the border of the client's box free. */
function offBox({ from, to }: Curve, zoom: number): number {
  return Math.min(1, ((HEIGHT / 2 - 1) * zoom) / Math.max(1, Math.abs(to.y - from.y)))
}
