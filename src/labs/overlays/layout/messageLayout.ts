import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayMessage } from '../../../protocols/overlays/messages.ts'
import { formatOverlayMessage, formatShortOverlayMessage } from '../../../protocols/overlays/messages.ts'
import type { CapsulePlacement } from '../../../scene/graphics/capsulePlacement.ts'
import { MESSAGE_CAPSULE_SIZE, placeCapsules } from '../../../scene/graphics/capsulePlacement.ts'
import type { BezierCurve, Point } from '../../../scene/graphics/geometry.ts'
import { distance } from '../../../scene/graphics/geometry.ts'
import type { TravelPath, WrappedCurve } from '../../../scene/graphics/travelPath.ts'
import { pointOnTravelPath, travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { MESSAGE_CURVE_DEPTHS } from '../../dht/ring/ringPointers.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { transformCurve } from './curves.ts'
import type { OverlayCenteredBox, OverlayLayout, OverlayNodeShape } from './overlayLayout.ts'

/** The numbered arrow for one hop of a query. */
export interface OverlayHopShape {
  readonly number: number
  readonly path: string
  /** The position of the hop number. Undefined if there is no space for it. */
  readonly at: Point | undefined
}

export const HOP_BADGE_RADIUS = 9
/**
 * The maximum number of hops, and of messages, to draw. The oldest hops and the least important messages are omitted.
 */
const MAX_DRAWN_ITEMS = 64
/** Any further messages are drawn as dots. */
const MAX_LABELED_MESSAGES = 3
/** If capsules had to avoid more points than this, there would be no space left for them. */
const MAX_AVOIDED_POINTS = 6

export function layOutOverlayHops({ request }: OverlayViewModel, layout: OverlayLayout): OverlayHopShape[] {
  const ends = (request?.hops ?? []).map(({ id }) => layout.marks.get(id))
  const taken = getObstacles(layout)
  return ends.flatMap((to, number) => {
    const from = ends[number - 1]
    if (from === undefined || to === undefined || number < ends.length - MAX_DRAWN_ITEMS) return []
    const path = layout.pathBetween(from, to, 0)
    const at = [0.42, 0.3, 0.6]
      .map((t) => pointOnTravelPath(path, t))
      .find(
        (point) =>
          distance(point, pointOnTravelPath(path, 1)) > HOP_BADGE_RADIUS + 6 &&
          taken.every((item) => distance(item.at, point) > item.radius + HOP_BADGE_RADIUS),
      )
    if (at) taken.push({ at, radius: HOP_BADGE_RADIUS })
    return { number, path: travelPathToSvg(path), at }
  })
}

/** Returns the nodes as circular obstacles. A pill-shaped node is approximated by a row of circles. */
function getObstacles({ marks }: OverlayLayout): { at: Point; radius: number }[] {
  return [...marks.values()].flatMap(({ at, width, height }) =>
    (width > height ? [-1, -0.5, 0, 0.5, 1] : [0]).map((side) => ({
      at: { x: at.x + (side * (width - height)) / 2, y: at.y },
      radius: height / 2,
    })),
  )
}

/** Lays out the in-flight messages in screen pixels. The most important message comes last. */
export function layOutOverlayMessages(
  { frame }: OverlayViewModel,
  layout: OverlayLayout,
  hops: readonly OverlayHopShape[],
  zoom: number,
): DrawnMessage<TravelPath>[] {
  const shown = visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .slice(0, MAX_DRAWN_ITEMS)
    .flatMap(({ record, look }) => {
      const [from, to] = [layout.marks.get(record.from as DhtId), layout.marks.get(record.to as DhtId)]
      if (from === undefined || to === undefined) return []
      const message = record.message as OverlayMessage
      const text = chooseLabel(message, layout.area.width)
      const path = (variant: number) => (from === to ? loopAt(from) : layout.pathBetween(from, to, variant))
      return {
        mark: { ...look, id: record.id, label: text },
        isAside: message.kind === 'ack' && look.tone !== 'lost',
        width: text.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding,
        way: path,
        curveAt: (depth: number) => path((MESSAGE_CURVE_DEPTHS as readonly number[]).indexOf(depth)),
      }
    })
  const labelCandidates = shown.filter(({ isAside }) => !isAside)
  // If there are many messages, only the first message with each text gets a label.
  const labelled = labelCandidates
    .filter(
      ({ mark }, i) =>
        labelCandidates.length <= MAX_LABELED_MESSAGES ||
        labelCandidates.findIndex((candidate) => candidate.mark.label === mark.label) === i,
    )
    .slice(0, MAX_LABELED_MESSAGES)
  const half = Math.max(0, ...labelled.map(({ width }) => width / 2))
  const { x, y, width, height } = layout.area
  const places = placeCapsules(labelled, {
    height: MESSAGE_CAPSULE_SIZE.height,
    nodes: [
      ...getObstacles(layout),
      ...(layout.spots ?? []).slice(0, MAX_AVOIDED_POINTS).map(({ at }) => ({ at, radius: 4 })),
      ...hops.flatMap(({ at }) => (at ? { at, radius: HOP_BADGE_RADIUS } : [])),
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
    .map((item) => {
      const found = places[labelled.indexOf(item)]
      const place = found?.small === false ? found : placeDot(item.way(item.isAside ? 1 : 0), hops)
      return { ...item.mark, ...place, curve: scalePath(place.curve, zoom), width: item.width * zoom }
    })
    .reverse()
}

/** Places an unlabeled message on its curve, away from hop numbers and from any edge where the curve wraps around. */
function placeDot<W extends TravelPath>(curve: W, hops: readonly OverlayHopShape[]): CapsulePlacement<W> {
  const positions = 'pieces' in curve && curve.pieces.length > 1 ? [0.3, 0.7] : [0.5, 0.7, 0.3]
  const isClear = (t: number) =>
    hops.every(({ at }) => at === undefined || distance(at, pointOnTravelPath(curve, t)) > HOP_BADGE_RADIUS + 6)
  return { curve, rest: positions.find(isClear) ?? 0.8, small: true }
}

/** Returns the boxes that hop numbers and message capsules cover, in pixels before zoom. */
export function getBoxesCoveredByMessages(
  hops: readonly OverlayHopShape[],
  messages: readonly DrawnMessage<TravelPath>[],
  zoom: number,
): OverlayCenteredBox[] {
  const disc = { width: 2 * HOP_BADGE_RADIUS, height: 2 * HOP_BADGE_RADIUS }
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
function chooseLabel(message: OverlayMessage, availableWidth: number): string {
  const text = formatOverlayMessage(message)
  return text.length * MESSAGE_CAPSULE_SIZE.character < Math.min(150, availableWidth / 5)
    ? text
    : formatShortOverlayMessage(message)
}

function loopAt({ at: { x, y }, height }: OverlayNodeShape): BezierCurve {
  const top = y - height / 2
  return {
    from: { x: x - 8, y: top },
    control: { x: x - 36, y: top - 42 },
    control2: { x: x + 36, y: top - 42 },
    to: { x: x + 8, y: top },
  }
}

function scalePath(path: BezierCurve | WrappedCurve, zoom: number): TravelPath {
  const larger = (curve: BezierCurve) => transformCurve(curve, ({ x, y }) => ({ x: x * zoom, y: y * zoom }))
  return 'pieces' in path
    ? { pieces: path.pieces.map((piece) => ({ ...piece, curve: larger(piece.curve) })) }
    : larger(path)
}
