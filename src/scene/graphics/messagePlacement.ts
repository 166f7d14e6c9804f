import type { MessageId } from '../../engine/kernel/instruction.ts'
import { compareMessageImportance, type MessageAppearance, type VisibleMessage } from '../visibleMessages.ts'
import type { PixelBounds } from './camera.ts'
import { estimateTextWidth, truncateLabel } from './fitText.ts'
import {
  type BezierCurve,
  distance,
  overlapArea,
  type PixelRect,
  type Point,
  rectCenteredAt,
  rectsOverlap,
} from './geometry.ts'
import { type MessageTravelPath, pointOnTravelPath, polylineLength, type RoundedPolyline } from './travelPath.ts'

/**
 * The sizes of a drawn message, in figure units. A message is drawn as a capsule (a rounded box with a label) or
 * as a dot. `cross` is the width of the ✕ before the label of a lost message, and `diamond` is the width of the diamond
 * before a label.
 */
export const MESSAGE_LABEL_DIMENSIONS = {
  height: 28,
  fontSize: 15,
  padding: 22,
  cross: 18,
  diamond: 14,
  dot: 11,
  margin: 2,
} as const

/** The place where a message in flight is drawn while no animation is running. */
export interface MessagePositionOnPath<Path extends MessageTravelPath = BezierCurve> {
  readonly curve: Path
  /** How far along the curve the message rests: 0 at the sender, and 1 at the receiver. */
  readonly rest: number
}

interface MessageContent {
  readonly label: string
  /** A short explanation below the label. It turns the capsule into a card. */
  readonly secondLine?: string
  /**
   * The words in the message that the user can select to highlight them throughout the run, such as the keys of a word
   * count job.
   */
  readonly words?: readonly string[]
  /**
   * Draws the message as a dot without a label. Used for unimportant messages such as heartbeats, and when there are
   * too many messages to label.
   */
  readonly small?: boolean
  /**
   * Whether the message carries data rather than control information. A data message is drawn as a sheet of paper, and
   * its path is thicker.
   */
  readonly isData?: boolean
  /** Whether a diamond comes before the label, because the message carries the highlighted key. */
  readonly hasDiamond?: boolean
  /** Whether the message's path leaves a small gap in each line that it crosses. */
  readonly hasCasing?: boolean
  /**
   * Space-separated words that a lab's CSS can select with `[data-variant~=…]`. A lab that draws one message as several
   * capsules gives each capsule a different variant.
   */
  readonly variant?: string
}

/** The view model of a message in flight, shared by all labs. */
export interface MessageDrawingModel<Path extends MessageTravelPath = BezierCurve>
  extends MessageAppearance,
    MessageContent,
    MessagePositionOnPath<Path> {
  readonly id: MessageId
  readonly width: number
}

type UnplacedMessage = Omit<MessageDrawingModel, keyof MessagePositionOnPath>

/**
 * An area that message labels should not cover. If `weight` is set, a label may cover the area, at a penalty of
 * `weight` per square pixel. If `weight` is not set, a label normally must stay out of the area.
 */
interface MessageObstacle extends PixelRect {
  readonly weight?: number
}

/** A message that a lab wants to draw, with its possible positions. `placeMessages` chooses one of them. */
export interface MessageWithCandidatePositions<Path extends MessageTravelPath = BezierCurve>
  extends VisibleMessage,
    MessageContent {
  /**
   * Returns the possible positions of the message, best first. `isDot` says whether it is drawn as a dot or with a
   * label. For a dot, there must be at least one position.
   */
  candidates(isDot: boolean): Iterable<MessagePositionOnPath<Path>>
  /** Obstacles that only this message avoids. */
  readonly obstacles?: readonly MessageObstacle[]
  /**
   * Whether the message keeps its label when no position is free. It then takes the position with the least overlap. By
   * default, it becomes a dot.
   */
  readonly mayOverlap?: boolean
}

export interface MessagePlacementConstraints {
  readonly obstacles?: readonly MessageObstacle[]
  /** The area within which message labels must stay. */
  readonly area?: Partial<PixelBounds>
  /** Breaks ties: among positions with the same overlap, a label takes one for which this returns true. */
  isPreferred?(box: PixelRect): boolean
  /** At most this many messages get a label, the most important first. The others are drawn as dots. */
  readonly maxLabels?: number
  /** Longer labels are truncated. The message's menu shows the full label. */
  readonly maxLabelLength?: number
}

const MIDDLE_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66]
const OUTER_FRACTIONS = [0.26, 0.74, 0.18, 0.82, 0.9, 0.1]
/**
 * The default places for a message's label, as fractions of its path's length. The middle is best, so it comes first.
 */
export const DEFAULT_LABEL_POSITIONS_ON_PATH = [...MIDDLE_FRACTIONS, ...OUTER_FRACTIONS]

/** The penalty per square pixel for covering another message. For other obstacles, the default penalty is 1. */
const MESSAGE_WEIGHT = 10
/** The penalty for a position that `isPreferred` rejects. It is tiny, so avoiding an overlap always matters more. */
const UNPREFERRED_COST = 0.01
/**
 * Only this many dots are moved to avoid overlaps. Any further dot takes its first possible position, because so many
 * dots cannot be told apart anyway.
 */
const MAX_SEPARATED_DOTS = 120

/**
 * Yields possible positions for a message. A fraction gives a position along a path, such as 0.5 for the middle.
 * Without `fractions`, positions near the middle of every path come first, followed by positions near the ends.
 */
export function* candidatePositionsAlongPaths<Path extends MessageTravelPath>(
  paths: readonly Path[],
  fractions?: readonly number[],
): Generator<MessagePositionOnPath<Path>> {
  for (const group of fractions ? [fractions] : [MIDDLE_FRACTIONS, OUTER_FRACTIONS])
    for (const curve of paths) for (const rest of group) yield { curve, rest }
}

/**
 * Joins two lists of points into one path, and returns the position where they meet. `behind` is the part that the
 * message has traveled, and `ahead` is the remaining part.
 */
export function positionAtJoinOfPolylines(
  behind: readonly Point[],
  ahead: readonly Point[],
): MessagePositionOnPath<RoundedPolyline> {
  const corners = [...behind, ...ahead].filter((at, i, all) => i === 0 || distance(all[i - 1] as Point, at) > 0.01)
  return { curve: { corners }, rest: polylineLength(behind) / Math.max(1, polylineLength(corners)) }
}

/**
 * Chooses a position for each message of a frame. A message takes its first free position, or else the one with the
 * least overlap. Labeled messages choose before dots, and important messages choose before others.
 *
 * The result is in drawing order, with the most important message last.
 */
export function placeMessages<Path extends MessageTravelPath>(
  routes: readonly MessageWithCandidatePositions<Path>[],
  constraints: MessagePlacementConstraints = {},
): MessageDrawingModel<Path>[] {
  const { obstacles = [], area = {}, maxLabels = routes.length, maxLabelLength = Infinity } = constraints
  const placed: MessageObstacle[] = []

  function place(route: MessageWithCandidatePositions<Path>, message: UnplacedMessage) {
    const mayOverlap = message.small || route.mayOverlap
    const avoided = [...placed, ...obstacles, ...(route.obstacles ?? [])]
    const blocking = mayOverlap ? [] : [...placed, ...avoided.filter(({ weight }) => weight === undefined)]
    let best: { drawn: MessageDrawingModel<Path>; box: PixelRect; cost: number } | undefined
    for (const position of route.candidates(message.small === true)) {
      const box = messageRect(
        message,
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

  /**
   * Places a message if the current key step is about it. Such a message keeps its label even if no position is free,
   * and may also use the positions that are meant for unlabeled dots.
   */
  function placeIfFeatured(route: MessageWithCandidatePositions<Path>, message: UnplacedMessage) {
    if (!route.look.isFeatured) return undefined
    const candidates = () => [...route.candidates(false), ...route.candidates(true)]
    return place({ ...route, mayOverlap: true, candidates }, message)
  }

  let [labelCount, dotCount] = [0, 0]
  return routes
    .toSorted((a, b) => compareMessageImportance(a.look, b.look))
    .map((route) => {
      const {
        record,
        look,
        candidates: _candidates,
        obstacles: _obstacles,
        mayOverlap: _mayOverlap,
        ...content
      } = route
      const withLabel = (label: string) => ({
        ...look,
        ...content,
        id: record.id,
        label,
        width:
          (content.secondLine ? measureCard(label, content.secondLine) : messageLabelWidth(label)) +
          (content.hasDiamond ? MESSAGE_LABEL_DIMENSIONS.diamond : 0),
        small: false,
      })
      const message = withLabel(truncateLabel(content.label, maxLabelLength).replace(/\s+…$/, '…'))
      const hasLabel = (!route.small && labelCount++ < maxLabels) || look.isFeatured
      // A label states its delay only where the longer label has space.
      const withDelay =
        hasLabel &&
        look.delay_ms &&
        place({ ...route, mayOverlap: false }, withLabel(`${message.label} (+${look.delay_ms} ms)`))
      const capsule = withDelay || (hasLabel ? place(route, message) : undefined)
      return { route, dot: { ...message, small: true }, capsule: capsule ?? placeIfFeatured(route, message) }
    })
    .map(({ route, dot, capsule }) => {
      const separated = capsule ?? (dotCount++ < MAX_SEPARATED_DOTS ? place(route, dot) : undefined)
      if (separated) return separated
      const [first] = route.candidates(true)
      return { ...dot, ...(first as MessagePositionOnPath<Path>) }
    })
    .reverse()
}

/** Returns the width of the capsule around a label, in figure units. */
export const messageLabelWidth = (label: string): number =>
  estimateTextWidth(label, MESSAGE_LABEL_DIMENSIONS.fontSize, 'code') + MESSAGE_LABEL_DIMENSIONS.padding

const measureCard = (...lines: string[]): number =>
  Math.max(...lines.map((line) => estimateTextWidth(line, MESSAGE_LABEL_DIMENSIONS.fontSize))) +
  MESSAGE_LABEL_DIMENSIONS.padding

/**
 * Whether a ✕ is drawn before the label to mark a lost message. If the message was lost because its receiver was down,
 * the ✕ is drawn at the receiver instead.
 */
export const showsLostIconBeforeLabel = ({ tone, lostAtReceiver }: MessageAppearance) =>
  tone === 'lost' && !lostAtReceiver

/**
 * Returns the rectangle that a message's label or dot covers when it is centered on `center`. The rectangle is extended
 * by `margin` on each side.
 */
export function messageRect(message: UnplacedMessage, margin: number, center: Point): PixelRect {
  const { height, cross, dot } = MESSAGE_LABEL_DIMENSIONS
  if (message.small) return rectCenteredAt(center, dot + 2 * margin)
  const width = message.width + ((showsLostIconBeforeLabel(message) ? cross : 0) + 2 * margin)
  return rectCenteredAt(center, width, (message.secondLine ? 2 : 1) * height + 2 * margin)
}

/** Returns the rectangle that a message covers between steps, with its margin. */
export const getMessageRectBetweenSteps = (message: MessageDrawingModel<MessageTravelPath>): PixelRect =>
  messageRect(message, MESSAGE_LABEL_DIMENSIONS.margin, pointOnTravelPath(message.curve, message.rest))

function areaOutside({ x, y, width, height }: PixelRect, area: Partial<PixelBounds>): number {
  const { left = -Infinity, top = -Infinity, right = Infinity, bottom = Infinity } = area
  const beyondSides = Math.max(0, left - x) + Math.max(0, x + width - right)
  return beyondSides * height + (Math.max(0, top - y) + Math.max(0, y + height - bottom)) * width
}
