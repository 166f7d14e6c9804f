import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { type ChordMessage, label, shortLabel } from '../../../protocols/chord/messages.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import { CAPSULE, type CapsulePlace, placeCapsules } from '../../../scene/capsules.ts'
import type { Curve } from '../../../scene/geometry.ts'
import { byImportance, shownMessages } from '../../../scene/messages.ts'
import { BAND, type RingLayout, spanOf } from '../../../scene/ring.ts'
import { messageCurve } from '../../../scene/ringPointers.ts'
import type { Hop } from '../../../scene/route.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import { FINGER_LABEL, type FingerMark } from './fingerMarks.ts'
import type { NodeMark } from './nodeMarks.ts'
import type { RingScene, Seen } from './ringScene.ts'

/** A message on its way, or just lost. */
export interface MessageMark extends DrawnMessage {
  readonly from: Id
  readonly to: Id
}

/** A hop of the route that a lookup or a join has come. */
export interface RouteMark {
  readonly name: string
  readonly curve: Curve
}

/** The route lies between the predecessors' pointers and the messages. */
const ROUTE_DEPTH = 0.4

/** The hops of a way, each inside the ring as deep as it is long. */
export function routeMarks(
  hops: readonly Hop[],
  layout: RingLayout,
  radiusOf: ReadonlyMap<Id, number>,
  seen: Seen,
): RouteMark[] {
  return hops.flatMap(({ from, to }, i) => {
    const radius = (id: Address) => radiusOf.get(id as Id) ?? 18
    // A short hop is a shallow one: deep and narrow it would be a spike.
    const short = Math.min(
      1,
      (spanOf(layout, from as Id, to as Id) * layout.radius) / ((layout.home ?? layout.radius) * (Math.PI / 8)),
    )
    const depth = ROUTE_DEPTH * short
    const curve = seen(messageCurve(layout, from as Id, to as Id, radius(from), radius(to), depth))
    return curve === undefined ? [] : [{ name: `${i} ${from} ${to}`, curve }]
  })
}

/** The widest capsule, in parts of the ring's radius: a wider one would lie over the nodes on both sides. */
const WIDEST = { betweenCircles: 1.1, betweenDots: 1.5 } as const

/** A message's name with its arguments, without them, or cut, as the ring has room. The message's menu has all of it. */
function fitting(message: ChordMessage, { home, radius, zoom }: RingLayout, widest: number): string {
  const room = (widest * (home ?? radius)) / zoom - CAPSULE.padding
  const most = Math.max(4, Math.floor(room / CAPSULE.character))
  const full = label(message)
  const words = full.length <= most ? full : shortLabel(message)
  return words.length <= most ? words : `${words.slice(0, most - 1).trimEnd()}…`
}

/** The messages on their way, their capsules where they cover nothing. */
export function messageMarks(
  frame: Frame<unknown>,
  { layout, area }: RingScene,
  nodes: readonly NodeMark[],
  fingers: readonly FingerMark[],
  seen: Seen,
): MessageMark[] {
  const radii = new Map(nodes.map((node) => [node.id, node.radius]))
  const shown = shownMessages(frame).sort((a, b) => byImportance(a.look, b.look))
  const labelRadius = (FINGER_LABEL.height / 2) * layout.zoom
  const widest = nodes.some((node) => node.holdsName) ? WIDEST.betweenCircles : WIDEST.betweenDots
  const words = shown.map(({ record }) => fitting(record.message as ChordMessage, layout, widest))
  const widths = words.map((text) => (text.length * CAPSULE.character + CAPSULE.padding) * layout.zoom)
  const places = placeCapsules(
    shown.map(({ record }, i) => {
      const [from, to] = [record.from as Id, record.to as Id]
      const [rFrom, rTo] = [radii.get(from) ?? 18, radii.get(to) ?? 18]
      return {
        curveAt: (depth) => {
          const curve = messageCurve(layout, from, to, rFrom, rTo, depth)
          return seen(curve) ?? curve
        },
        width: widths[i] as number,
      }
    }),
    {
      height: CAPSULE.height * layout.zoom,
      nodes: [...nodes, ...fingers.map(({ labelAt }) => ({ at: labelAt, radius: labelRadius }))],
      area,
      // Of a ring that is looked at closely only a part is in sight.
      ring:
        area === undefined ? { centre: layout.centre, radius: layout.radius - (BAND / 2) * layout.zoom } : undefined,
    },
  )
  const marks = shown.map(({ record, look }, i) => ({
    ...look,
    ...(places[i] as CapsulePlace),
    id: record.id,
    label: words[i] as string,
    from: record.from as Id,
    to: record.to as Id,
    width: widths[i] as number,
  }))
  // The most important one is drawn last, over the others.
  return marks.reverse()
}
