import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayMessage } from '../../../protocols/overlays/messages.ts'
import { formatOverlayMessage, formatShortOverlayMessage } from '../../../protocols/overlays/messages.ts'
import type { CapsulePlacement } from '../../../scene/capsules.ts'
import { MESSAGE_CAPSULE_SIZE, placeCapsules } from '../../../scene/capsules.ts'
import type { BezierCurve, Point } from '../../../scene/geometry.ts'
import { distance } from '../../../scene/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/messages.ts'
import { MESSAGE_CURVE_DEPTHS } from '../../../scene/ringPointers.ts'
import type { TravelPath, WrappedCurve } from '../../../scene/way.ts'
import { pointOnTravelPath, travelPathToSvg } from '../../../scene/way.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import type { Picture } from '../picture/picture.ts'
import { mapCurve } from './curves.ts'
import type { Patch, PeerMark, Plan } from './plan.ts'

/** The numbered arrow for one hop of a query. */
export interface HopMark {
  readonly number: number
  readonly path: string
  /** The position of the hop number. Undefined if there is no space for it. */
  readonly at: Point | undefined
}

export const HOP_RADIUS = 9
/**
 * The maximum number of hops, and of messages, to draw. The oldest hops and the least important messages are omitted.
 */
const MOST = 64
/** Any further messages are drawn as dots. */
const MOST_LABELLED = 3
/** If capsules had to avoid more points than this, there would be no space left for them. */
const MOST_SPOTS = 6

export function hopMarks({ request }: Picture, plan: Plan): HopMark[] {
  const ends = (request?.hops ?? []).map(({ id }) => plan.marks.get(id))
  const taken = obstacles(plan)
  return ends.flatMap((to, number) => {
    const from = ends[number - 1]
    if (from === undefined || to === undefined || number < ends.length - MOST) return []
    const way = plan.pathBetween(from, to, 0)
    const at = [0.42, 0.3, 0.6]
      .map((t) => pointOnTravelPath(way, t))
      .find(
        (point) =>
          distance(point, pointOnTravelPath(way, 1)) > HOP_RADIUS + 6 &&
          taken.every((one) => distance(one.at, point) > one.radius + HOP_RADIUS),
      )
    if (at) taken.push({ at, radius: HOP_RADIUS })
    return { number, path: travelPathToSvg(way), at }
  })
}

/** Returns the nodes as circular obstacles. A pill-shaped node is approximated by a row of circles. */
function obstacles({ marks }: Plan): { at: Point; radius: number }[] {
  return [...marks.values()].flatMap(({ at, width, height }) =>
    (width > height ? [-1, -0.5, 0, 0.5, 1] : [0]).map((side) => ({
      at: { x: at.x + (side * (width - height)) / 2, y: at.y },
      radius: height / 2,
    })),
  )
}

/** Lays out the in-flight messages in screen pixels. The most important message comes last. */
export function capsuleMarks(
  { frame }: Picture,
  plan: Plan,
  hops: readonly HopMark[],
  zoom: number,
): DrawnMessage<TravelPath>[] {
  const shown = visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .slice(0, MOST)
    .flatMap(({ record, look }) => {
      const [from, to] = [plan.marks.get(record.from as DhtId), plan.marks.get(record.to as DhtId)]
      if (from === undefined || to === undefined) return []
      const message = record.message as OverlayMessage
      const words = shortened(message, plan.area.width)
      const way = (bend: number) => (from === to ? loopAt(from) : plan.pathBetween(from, to, bend))
      return {
        mark: { ...look, id: record.id, label: words },
        isAside: message.kind === 'ack' && look.tone !== 'lost',
        width: words.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding,
        way,
        curveAt: (depth: number) => way((MESSAGE_CURVE_DEPTHS as readonly number[]).indexOf(depth)),
      }
    })
  const worded = shown.filter(({ isAside }) => !isAside)
  // If there are many messages, only the first message with each text gets a label.
  const labelled = worded
    .filter(
      ({ mark }, i) => worded.length <= MOST_LABELLED || worded.findIndex((one) => one.mark.label === mark.label) === i,
    )
    .slice(0, MOST_LABELLED)
  const half = Math.max(0, ...labelled.map(({ width }) => width / 2))
  const { x, y, width, height } = plan.area
  const places = placeCapsules(labelled, {
    height: MESSAGE_CAPSULE_SIZE.height,
    nodes: [
      ...obstacles(plan),
      ...(plan.spots ?? []).slice(0, MOST_SPOTS).map(({ at }) => ({ at, radius: 4 })),
      ...hops.flatMap(({ at }) => (at ? { at, radius: HOP_RADIUS } : [])),
    ],
    area: {
      left: x + half,
      right: x + width - half,
      top: y + MESSAGE_CAPSULE_SIZE.height / 2,
      bottom: y + height - MESSAGE_CAPSULE_SIZE.height / 2,
    },
    neverCovers: true,
  })
  return shown
    .map((one) => {
      const found = places[labelled.indexOf(one)]
      const place = found?.small === false ? found : dotOn(one.way(one.isAside ? 1 : 0), hops)
      return { ...one.mark, ...place, curve: enlarged(place.curve, zoom), width: one.width * zoom }
    })
    .reverse()
}

/** Places an unlabeled message on its curve, away from hop numbers and from any edge where the curve wraps around. */
function dotOn<W extends TravelPath>(curve: W, hops: readonly HopMark[]): CapsulePlacement<W> {
  const rests = 'pieces' in curve && curve.pieces.length > 1 ? [0.3, 0.7] : [0.5, 0.7, 0.3]
  const isClear = (t: number) =>
    hops.every(({ at }) => at === undefined || distance(at, pointOnTravelPath(curve, t)) > HOP_RADIUS + 6)
  return { curve, rest: rests.find(isClear) ?? 0.8, small: true }
}

/** Returns the boxes that hop numbers and message capsules cover, in pixels before zoom. */
export function coveredBy(
  hops: readonly HopMark[],
  messages: readonly DrawnMessage<TravelPath>[],
  zoom: number,
): Patch[] {
  const disc = { width: 2 * HOP_RADIUS, height: 2 * HOP_RADIUS }
  return [
    ...hops.flatMap(({ at }) => (at ? { at, ...disc } : [])),
    ...messages.map(({ curve, rest, small, width }) => {
      const { x, y } = pointOnTravelPath(curve, rest)
      return {
        at: { x: x / zoom, y: y / zoom },
        ...(small ? disc : { width: width / zoom, height: MESSAGE_CAPSULE_SIZE.height }),
      }
    }),
  ]
}

/**
 * Returns the message's full label if it fits, otherwise a short label. The narration and the message's menu still show
 * the arguments.
 */
function shortened(message: OverlayMessage, room: number): string {
  const words = formatOverlayMessage(message)
  return words.length * MESSAGE_CAPSULE_SIZE.character < Math.min(150, room / 5)
    ? words
    : formatShortOverlayMessage(message)
}

function loopAt({ at: { x, y }, height }: PeerMark): BezierCurve {
  const top = y - height / 2
  return {
    from: { x: x - 8, y: top },
    control: { x: x - 36, y: top - 42 },
    control2: { x: x + 36, y: top - 42 },
    to: { x: x + 8, y: top },
  }
}

function enlarged(way: BezierCurve | WrappedCurve, zoom: number): TravelPath {
  const larger = (curve: BezierCurve) => mapCurve(curve, ({ x, y }) => ({ x: x * zoom, y: y * zoom }))
  return 'pieces' in way
    ? { pieces: way.pieces.map((piece) => ({ ...piece, curve: larger(piece.curve) })) }
    : larger(way)
}
