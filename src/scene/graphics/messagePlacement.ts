import type { MessageId } from '../../engine/kernel/instruction.ts'
import { compareMessageImportance, type MessageAppearance, type VisibleMessage } from '../visibleMessages.ts'
import type { PixelBounds } from './camera.ts'
import { estimateTextWidth, truncateLabel } from './fitText.ts'
import {
  type BezierCurve,
  distance,
  ORIGIN_POINT,
  overlapArea,
  type PixelRect,
  type Point,
  rectAround,
  rectsOverlap,
} from './geometry.ts'
import {
  pointOnTravelPath,
  polylineLength,
  type RoundedPolyline,
  type TravelPath,
  transformTravelPath,
} from './travelPath.ts'

/** Sizes in pixels before zoom. `cross` is the width of the cross before the label of a lost message. */
export const MESSAGE_LABEL_DIMENSIONS = {
  height: 28,
  fontSize: 15,
  padding: 22,
  cross: 18,
  dot: 11,
  margin: 2,
} as const

/** Where a message waits between steps. */
export interface MessagePositionOnPath<Path extends TravelPath = BezierCurve> {
  readonly curve: Path
  /** The position along the curve, from 0 to 1. */
  readonly rest: number
}

interface MessageContent {
  readonly label: string
  /** The words in the message that the user can follow through the run. */
  readonly words?: readonly string[]
  /** Draws the message as a dot without a label. Used for routine messages and when there are very many. */
  readonly small?: boolean
  /**
   * Whether this is a data message rather than a control message. Its capsule is shaped like a sheet of paper, and its
   * path is thicker.
   */
  readonly isData?: boolean
}

/** The view model of a message in flight, shared by all labs. */
export interface DrawnMessage<Path extends TravelPath = BezierCurve>
  extends MessageAppearance,
    MessageContent,
    MessagePositionOnPath<Path> {
  readonly id: MessageId
  readonly width: number
}

/** An area that messages avoid. With a `weight`, a capsule may cover it, at that cost per square pixel. */
interface MessageObstacle extends PixelRect {
  readonly weight?: number
}

/** A lab's description of one message. */
export interface MessageToPlace<Path extends TravelPath = BezierCurve> extends VisibleMessage, MessageContent {
  /** Returns the positions that the message may take as a dot or as a capsule, best first. A dot needs at least one. */
  candidates(isDot: boolean): Iterable<MessagePositionOnPath<Path>>
  /** Obstacles that only this message avoids. */
  readonly obstacles?: readonly MessageObstacle[]
  /** If no position is free, the capsule takes the one that covers least instead of becoming a dot. */
  readonly mayOverlap?: boolean
}

export interface MessagePlacementConstraints {
  readonly zoom?: number
  readonly obstacles?: readonly MessageObstacle[]
  /** The edges that capsules must not cross. */
  readonly area?: Partial<PixelBounds> | undefined
  /** Chooses among positions that are otherwise equally good. */
  isPreferred?(box: PixelRect): boolean
  /** Less important messages than these are drawn as dots. */
  readonly maxLabels?: number
  /** Longer labels are truncated. The message's menu shows the full label. */
  readonly maxLabelLength?: number
}

const MIDDLE_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66]
const OUTER_FRACTIONS = [0.26, 0.74, 0.18, 0.82, 0.9, 0.1]
/** The default positions along a path, best first. */
export const MESSAGE_POSITION_FRACTIONS = [...MIDDLE_FRACTIONS, ...OUTER_FRACTIONS]

/** Covering another message is worse than covering the same area of an obstacle. */
const MESSAGE_WEIGHT = 10
/** The cost of a position that is not preferred. It is lower than that of any visible overlap. */
const UNPREFERRED_COST = 0.01
/** Further dots take their first candidate, because so many dots cannot be told apart anyway. */
const MAX_SEPARATED_DOTS = 120

/** Lists the `fractions` of each path in turn. By default, it tries the middles of all paths before their ends. */
export function* candidatePositionsAlongPaths<Path extends TravelPath>(
  paths: readonly Path[],
  fractions?: readonly number[],
): Generator<MessagePositionOnPath<Path>> {
  for (const group of fractions ? [fractions] : [MIDDLE_FRACTIONS, OUTER_FRACTIONS])
    for (const curve of paths) for (const rest of group) yield { curve, rest }
}

/** Returns the position at the last point of `behind`, on a polyline that continues through `ahead`. */
export function positionAtJunctionOfPaths(
  behind: readonly Point[],
  ahead: readonly Point[],
): MessagePositionOnPath<RoundedPolyline> {
  const corners = [...behind, ...ahead].filter((at, i, all) => i === 0 || distance(all[i - 1] as Point, at) > 0.01)
  return { curve: { corners }, rest: polylineLength(behind) / Math.max(1, polylineLength(corners)) }
}

/**
 * Places the messages of a frame. Each message takes its first free candidate, or else the one that covers least.
 * Capsules are placed before dots, and important messages before others. The result is in drawing order, with the most
 * important message last.
 */
export function placeMessages<Path extends TravelPath>(
  routes: readonly MessageToPlace<Path>[],
  constraints: MessagePlacementConstraints = {},
): DrawnMessage<Path>[] {
  const { zoom = 1, obstacles = [], area = {}, maxLabels = routes.length, maxLabelLength = Infinity } = constraints
  const placed: MessageObstacle[] = []

  function place(route: MessageToPlace<Path>, message: Omit<DrawnMessage<Path>, keyof MessagePositionOnPath>) {
    const mayOverlap = message.small || route.mayOverlap
    const avoided = [...placed, ...obstacles, ...(route.obstacles ?? [])]
    const blocking = mayOverlap ? [] : [...placed, ...avoided.filter(({ weight }) => weight === undefined)]
    let best: { drawn: DrawnMessage<Path>; box: PixelRect; cost: number } | undefined
    for (const position of route.candidates(message.small === true)) {
      const box = messageRect(
        message,
        zoom,
        MESSAGE_LABEL_DIMENSIONS.margin,
        pointOnTravelPath(position.curve, position.rest),
      )
      let cost = areaOutside(box, area)
      if (!mayOverlap && (cost > 0 || blocking.some((other) => rectsOverlap(box, other)))) continue
      for (const other of avoided) cost += (other.weight ?? 1) * overlapArea(box, other)
      if (!message.small && constraints.isPreferred?.(box) === false) cost += UNPREFERRED_COST
      // Rounding errors must not decide between positions that cover the same area.
      if (best === undefined || cost < best.cost - 1e-6) best = { drawn: { ...message, ...position }, box, cost }
      if (cost === 0) break
    }
    if (best) placed.push({ ...best.box, weight: MESSAGE_WEIGHT })
    return best?.drawn
  }

  let [labelCount, dotCount] = [0, 0]
  return routes
    .toSorted((a, b) => compareMessageImportance(a.look, b.look))
    .map((route) => {
      const { record, look, candidates, obstacles, mayOverlap, ...content } = route
      const label = truncateLabel(content.label, maxLabelLength)
      const message = {
        ...look,
        ...content,
        id: record.id,
        label,
        width: messageLabelWidth(label) * zoom,
        small: false,
      }
      const hasLabel = !route.small && labelCount++ < maxLabels
      return { route, dot: { ...message, small: true }, capsule: hasLabel ? place(route, message) : undefined }
    })
    .map(({ route, dot, capsule }) => {
      const separated = capsule ?? (dotCount++ < MAX_SEPARATED_DOTS ? place(route, dot) : undefined)
      if (separated) return separated
      const [first] = route.candidates(true)
      return { ...dot, ...(first as MessagePositionOnPath<Path>) }
    })
    .reverse()
}

/** Returns the width of the capsule around a label, in pixels before zoom. */
export const messageLabelWidth = (label: string): number =>
  estimateTextWidth(label, MESSAGE_LABEL_DIMENSIONS.fontSize, 'code') + MESSAGE_LABEL_DIMENSIONS.padding

/** Whether a cross precedes the label. A message that was lost at its receiver has its cross there instead. */
export const showsLostIconBeforeLabel = ({ tone, lostAtReceiver }: MessageAppearance) =>
  tone === 'lost' && !lostAtReceiver

/** Returns the rectangle that a message's capsule or dot covers at `center`, extended by `margin` on each side. */
export function messageRect(
  message: Omit<DrawnMessage, keyof MessagePositionOnPath>,
  zoom: number,
  margin: number,
  center: Point,
): PixelRect {
  const { height, cross, dot } = MESSAGE_LABEL_DIMENSIONS
  if (message.small) return rectAround(center, (dot + 2 * margin) * zoom)
  const width = message.width + ((showsLostIconBeforeLabel(message) ? cross : 0) + 2 * margin) * zoom
  return rectAround(center, width, (height + 2 * margin) * zoom)
}

/** Returns the rectangle that a message covers between steps, with its margin. */
export const messageRectBetweenSteps = (message: DrawnMessage<TravelPath>, zoom: number): PixelRect =>
  messageRect(message, zoom, MESSAGE_LABEL_DIMENSIONS.margin, pointOnTravelPath(message.curve, message.rest))

/** Converts messages from the units of a figure to screen pixels. `origin` is the figure's corner on screen. */
export function scaleMessages(
  messages: readonly DrawnMessage<TravelPath>[],
  zoom: number,
  origin: Point = ORIGIN_POINT,
): DrawnMessage<TravelPath>[] {
  const toScreen = ({ x, y }: Point) => ({ x: origin.x + x * zoom, y: origin.y + y * zoom })
  return messages.map((message) => ({
    ...message,
    width: message.width * zoom,
    curve: transformTravelPath(message.curve, toScreen),
  }))
}

function areaOutside({ x, y, width, height }: PixelRect, area: Partial<PixelBounds>): number {
  const { left = -Infinity, top = -Infinity, right = Infinity, bottom = Infinity } = area
  const beyondSides = Math.max(0, left - x) + Math.max(0, x + width - right)
  return beyondSides * height + (Math.max(0, top - y) + Math.max(0, y + height - bottom)) * width
}
