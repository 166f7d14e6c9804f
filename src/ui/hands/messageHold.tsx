import { least, range } from 'd3-array'
import type { MessageId } from '../../engine/kernel/instruction.ts'
import { distance, type Point, pointBeforeEnd } from '../../scene/geometry.ts'
import { pointOnTravelPath, type TravelPath } from '../../scene/way.ts'
import type { DragGesture } from '../../store/hand.ts'
import type { OpenRun } from '../../store/opened.ts'
import type { DrawnMessage } from '../MessageLayer.tsx'
import { GhostRing, GhostTag } from './Ghost.tsx'
import type { Hold } from './hold.ts'
import { type Fate, fatesOf, outcomeOf } from './messageFate.ts'

type Drawn = DrawnMessage<TravelPath>

/**
 * Distances in pixels before zoom: how close the pointer must be to hit a message, how far it may overshoot a message
 * and still reorder with it, and how far it must leave the path to lose the message.
 */
const NEAR = 20
const PAST = 48
const AWAY = 52
/** The number of points at which a path is sampled to measure the distance from it. */
const SAMPLES = 40

const restOf = ({ curve, rest }: Drawn) => pointOnTravelPath(curve, rest)
const widthOf = ({ small, width }: Drawn) => (small ? 0 : width)

/**
 * Returns the drag behavior of a message in flight. A message that is not drawn can still be moved with the keyboard.
 */
export function messageHold(
  opened: OpenRun,
  id: MessageId,
  messages: readonly Drawn[],
  zoom: number,
): Hold<Fate> | undefined {
  const record = opened.frame.inFlight.find((one) => one.id === id)
  if (record === undefined) return undefined
  const drawn = messages.find((one) => one.id === id)
  const others = messages.filter((one) => one.id !== id && one.tone !== 'lost')
  return {
    title: `Move ${opened.protocol.label(record.message)}`,
    start: id,
    targetAt: (pull) => (drawn ? fateAt(drawn, others, pull, zoom) : id),
    adjacentTarget(fate, side) {
      const fates = fatesOf(opened)
      return fates[fates.indexOf(fate) + side] ?? fate
    },
    preview(fate, pointer) {
      const passed = others.find((one) => one.id === fate)
      const there = passed && restOf(passed)
      const above = there && { x: there.x, y: there.y - 36 * zoom }
      const ghost = drawn && (
        <>
          {passed && (
            <GhostRing
              at={restOf(passed)}
              width={Math.max(28 * zoom, widthOf(passed)) + 8 * zoom}
              height={36 * zoom}
              zoom={zoom}
            />
          )}
          <GhostTag
            at={above ?? pointer ?? pointOnTravelPath(drawn.curve, fate === 'now' ? 1 : drawn.rest)}
            text={fate === 'lost' ? `✕ ${drawn.label}` : drawn.label}
            isLost={fate === 'lost'}
            zoom={zoom}
          />
        </>
      )
      return { ...outcomeOf(opened, record, fate), ghost }
    },
  }
}

function fateAt(held: Drawn, others: readonly Drawn[], { from, to }: DragGesture, zoom: number): Fate {
  const length = distance(from, to)
  if (length < NEAR * zoom) return held.id
  const under = (point: Point) => {
    const nearest = least(others, (one) => gapTo(one, point, zoom))
    return nearest && gapTo(nearest, point, zoom) <= NEAR * zoom ? nearest.id : undefined
  }
  const on = under(to)
  if (on !== undefined) return on
  if (distance(to, pointOnTravelPath(held.curve, 1)) <= 2 * NEAR * zoom) return 'now'
  for (const back of range(0, Math.min(PAST * zoom, length - NEAR * zoom), NEAR / 2)) {
    const passed = under(pointBeforeEnd(from, to, back))
    if (passed !== undefined) return passed
  }
  const way = [from, ...range(SAMPLES + 1).map((i) => pointOnTravelPath(held.curve, i / SAMPLES))]
  return way.every((point) => distance(point, to) > AWAY * zoom) ? 'lost' : held.id
}

/** Returns the distance from a point to the horizontal center line of a message capsule. */
function gapTo(message: Drawn, { x, y }: Point, zoom: number): number {
  const at = restOf(message)
  const half = Math.max(0, widthOf(message) / 2 - 14 * zoom)
  return Math.hypot(Math.max(0, Math.abs(x - at.x) - half), y - at.y)
}
