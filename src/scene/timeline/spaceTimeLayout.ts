import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Address } from '../../engine/kernel/role.ts'
import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type MessageRecord, type Step } from '../../engine/record/step.ts'
import { visibleStateChanges } from '../frameFocus.ts'
import { crossPath, distance, formatSvgPoint, type Point, pointAtDistanceBeforeEnd } from '../graphics/geometry.ts'
import { type StepAxis, sliceByKeyRange, type VisibleStepRange } from './stepAxis.ts'

/** The status of a node, which determines how its lane is drawn. */
type LaneState = 'member' | 'joining' | 'down' | 'absent'

/** A period of work on a node's lane, for labs whose timeline is a Gantt chart. */
export interface GanttTaskBar {
  /** Unique within a recording. */
  readonly id: string
  /** The lane that contains the bar. */
  readonly address: Address
  /** The step in which the work began. */
  readonly from: number
  /** The step in which the work ended, or Infinity if it is still running at the end of the recording. */
  readonly to: number
  readonly label: string
  /**
   * Shorter labels to use if `label` does not fit into the bar, longest first. Defaults to the first word of `label`.
   */
  readonly shortLabels?: readonly string[]
  /** The bar's style: ordinary work, one of the five category colors, failed work, or repeated work. */
  readonly tone: 'plain' | 'cat-1' | 'cat-2' | 'cat-3' | 'cat-4' | 'cat-5' | 'failed' | 'again'
}

/**
 * A step that involves the word that the user selected to follow through the run, such as a key in a word count job.
 */
export interface StepInvolvingFollowedWord {
  readonly step: number
  readonly address: Address
  /** The step and lane that the word came from, and the width of the connecting line. */
  readonly source?: { readonly step: number; readonly address: Address; readonly width: number }
}

/** Defines the timeline lanes of a lab. */
export interface TimelineLaneProvider<State = unknown, Config = unknown> {
  /** Returns the lanes of the space-time diagram, from top to bottom. */
  lanes(recording: Recording<State>, length: number): readonly Address[]
  /** Returns the status of a node in a frame. */
  laneState(frame: Frame<State>, address: Address): LaneState
  /** The label of a lane, if the node's name needs a noun other than "node". */
  formatLane?(address: Address, recording: Recording<State>): string
  /**
   * Set if several nodes share one lane. `laneOf` returns the lane of a node. A lab has only a few shared lanes, so
   * they are never hidden.
   */
  readonly shared?: {
    laneOf(node: Address, input: unknown): Address
    stateAt(recording: Recording<State>, step: number, lane: Address): LaneState
  }
  /** Returns the task bars. A run that has bars is drawn as a Gantt chart instead of with message arrows. */
  bars?(recording: Recording<State>, length: number): readonly GanttTaskBar[] | undefined
  /** Returns the steps that involve `word`, which the user selected to follow through the run. */
  touches?(
    recording: Recording<State>,
    length: number,
    config: Config,
    word: string,
  ): readonly StepInvolvingFollowedWord[]
  /**
   * Returns the names of the properties that do not apply to a configuration. The timeline does not mark their
   * violations.
   */
  hiddenProperties?(config: Config): readonly string[]
}

/** Returns the lane on which a node handles a message, timer or command. */
export function laneOfNode(
  source: Pick<TimelineLaneProvider, 'shared'> | undefined,
  node: Address | null | undefined,
  input: unknown,
): Address | null {
  return node == null ? null : (source?.shared?.laneOf(node, input) ?? node)
}

/**
 * The time of an item relative to the cursor. Past items use the text color, current items are highlighted, and future
 * items are pale.
 */
export type TimeRelativeToCursor = 'past' | 'now' | 'future'

/** The horizontal line of one node in the space-time diagram. */
export interface SpaceTimeLane {
  readonly address: Address
  readonly y: number
  readonly stretches: readonly LaneSegment[]
}

/** A part of a lane on which its node is joining or down. */
interface LaneSegment {
  readonly state: 'joining' | 'down'
  readonly from: number
  readonly to: number
  readonly x1: number
  readonly x2: number
}

/** The symbol of an event: a dot, a clock face, an open circle, a cross, or a dashed circle (`back`, a recovery). */
type EventGlyph = 'dot' | 'clock' | 'ring' | 'cross' | 'back'

/** An event on the lane of its node. */
export interface EventMarker extends Point {
  readonly step: number
  readonly glyph: EventGlyph
  /**
   * Whether the event changed its node's state. Changes to internal bookkeeping fields, such as pending requests, do
   * not count.
   */
  readonly changed: boolean
}

/** An event that affects the whole network, drawn across all lanes. */
interface NetworkEventMarker {
  readonly step: number
  readonly kind: 'partition' | 'heal'
  readonly x: number
}

/** A message, drawn from the sender's lane to the receiver's lane. */
export interface MessageArrow {
  readonly id: MessageId
  readonly sentStep: number
  readonly endStep: number
  readonly lost: boolean
  readonly from: Point
  /** The point at which the message arrives or is lost. */
  readonly to: Point
  /** The height of the arc above the lane. Zero unless the sender and the receiver share a lane. */
  readonly bump: number
  /** The SVG path of the line. */
  readonly line: string
  /** The SVG path of the arrowhead, or of the cross for a lost message. */
  readonly head: string
}

/**
 * The layout of the space-time diagram for the visible range of steps. Moving the cursor does not change the layout. It
 * only changes whether an item is styled as past, current or future.
 */
export interface SpaceTimeLayout {
  readonly lanes: readonly SpaceTimeLane[]
  readonly events: readonly EventMarker[]
  readonly world: readonly NetworkEventMarker[]
  readonly messages: readonly MessageArrow[]
  /** The scale of the markers: 1, or less if the steps are close together. */
  readonly scale: number
}

/** The vertical range that the lanes occupy, measured from the top of the diagram. */
export interface VerticalRangeOfLanes {
  readonly top: number
  readonly bottom: number
}

/** How much of the run has been recorded. */
export interface RecordedLengthAndStatus {
  /** The last recorded step. */
  readonly recorded: number
  /** Whether recording is still in progress. If so, message arrivals after `recorded` are not known yet. */
  readonly isRecording: boolean
}

/** More arrows than this in one window would be unreadable and slow to draw. */
const MAX_MESSAGES = 400
const MAX_LANE_SPACING = 19
/** Markers shrink if steps are closer together than this, in pixels. */
const MIN_FULL_SIZE_SPACING = 14
const DENSE_SCALE = 0.66
/** The distance from the end of an arrow to the center of its target dot, in pixels. */
const ARROW_GAP = 5.5
/** The fraction of the distance that a message covers before it is lost in transit. */
const LOSS_POSITION = 0.7

/**
 * Returns the y coordinate of each lane. The lanes are evenly spaced and centered between `top` and `bottom`. Each
 * coordinate ends in .5, so that a 1 px line looks sharp.
 */
export function laneYPositions(count: number, { top, bottom }: VerticalRangeOfLanes): number[] {
  const spacing = count > 1 ? Math.min(MAX_LANE_SPACING, (bottom - top) / (count - 1)) : 0
  const first = (top + bottom - spacing * (count - 1)) / 2
  return Array.from({ length: count }, (_, i) => Math.floor(first + i * spacing) + 0.5)
}

/**
 * Lays out the events and messages of the steps that `axis` shows, with one lane per node in `addresses`. Events and
 * messages that involve other nodes are omitted.
 */
export function layOutSpaceTimeDiagram(
  recording: Recording<unknown>,
  extent: RecordedLengthAndStatus,
  addresses: readonly Address[],
  axis: StepAxis,
  band: VerticalRangeOfLanes,
  source: Pick<TimelineLaneProvider, 'laneState' | 'shared'>,
): SpaceTimeLayout {
  const heights = laneYPositions(addresses.length, band)
  const levels = new Map<Address | null, number>(addresses.map((address, i) => [address, heights[i] as number]))
  const heightOf = (node: Address, input: unknown) => levels.get(laneOfNode(source, node, input))
  const spacing = heights.length > 1 ? (heights[1] as number) - (heights[0] as number) : MAX_LANE_SPACING
  const last = Math.min(axis.last, extent.recorded)
  const scale = axis.spacing < MIN_FULL_SIZE_SPACING ? DENSE_SCALE : 1
  const messages = messagesInStepRange(recording, axis)
    .filter(({ sentStep, endStep }) => sentStep <= extent.recorded && !isRoutineAt(recording, endStep))
    .flatMap((record) => layOutMessageArrow(record, extent, heightOf, axis, spacing, scale) ?? [])
    // If several nodes share a lane, omit the messages between them, because the arrows would hide the lane's events.
    // Lost messages are still drawn.
    .filter(({ bump, lost }) => source.shared === undefined || bump === 0 || lost)
    .slice(0, MAX_MESSAGES)
  const lineOf = new Map(messages.map((message) => [message.id, message]))
  const events: EventMarker[] = []
  const world: NetworkEventMarker[] = []
  for (let index = Math.max(1, axis.first); index <= last; index++) {
    const step = recording.step(index) as Step<unknown>
    if (isRoutineStep(step)) continue
    if (step.kind === 'partition' || step.kind === 'heal') {
      world.push({ step: index, kind: step.kind, x: axis.x(index) })
      continue
    }
    const glyph = glyphOf(step)
    const y = step.node === null ? heightOnLine(step, lineOf, axis) : heightOf(step.node, step.input)
    if (glyph === undefined || y === undefined) continue
    events.push({ step: index, glyph, changed: isChange(step, recording), x: axis.x(index), y })
  }
  const states = (address: Address) => laneSegments(recording, address, { first: axis.first, last }, axis, source)
  const lanes = addresses.map((address, i) => ({ address, y: heights[i] as number, stretches: states(address) }))
  return { lanes, events, world, messages, scale }
}

/**
 * Whether a step changed its node's state. Status changes are ignored, because crashes and recoveries have their own
 * glyphs.
 */
function isChange(step: Step<unknown>, recording: Recording<unknown>): boolean {
  return step.before !== step.after && visibleStateChanges(step, recording).some(({ field }) => field !== 'status')
}

/**
 * Whether step `index` is a background event, such as a regular heartbeat. Messages that arrive in such steps are not
 * drawn.
 */
function isRoutineAt(recording: Recording<unknown>, index: number): boolean {
  const step = recording.step(index)
  return step !== undefined && isRoutineStep(step)
}

/** Returns the messages that overlap a window: those in flight at its start, followed by those sent within it. */
export function messagesInStepRange(recording: Recording<unknown>, { first, last }: VisibleStepRange): MessageRecord[] {
  const before = recording.inFlightAt(Math.min(first, recording.length)).filter(({ sentStep }) => sentStep < first)
  return [...before, ...sliceByKeyRange(recording.messages, first, last, ({ sentStep }) => sentStep)]
}

/** Returns whether a message has ended, is in flight, or has not been sent yet at `cursor`. */
export function messageTimeRelativeToCursor({ sentStep, endStep }: MessageArrow, cursor: number): TimeRelativeToCursor {
  if (sentStep > cursor) return 'future'
  return endStep <= cursor ? 'past' : 'now'
}

/** Returns the point of a message's arrow at `x`, clamped to the ends of the arrow. */
export function pointOnMessageArrow({ from, to, bump }: MessageArrow, x: number): Point {
  const t = to.x === from.x ? 1 : Math.max(0, Math.min(1, (x - from.x) / (to.x - from.x)))
  return { x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t - bump * 4 * t * (1 - t) }
}

/** The event or message under the mouse pointer in the space-time diagram. */
export type DiagramHoverTarget = { readonly event: number } | { readonly message: MessageId }

/** Returns the event or message nearest to a point, within `reach` pixels. Events take priority over messages. */
export function findDiagramHoverTarget(
  { events, messages }: SpaceTimeLayout,
  at: Point,
  reach: number,
): DiagramHoverTarget | undefined {
  let nearest: DiagramHoverTarget | undefined
  let minDistance = reach
  for (const event of events) {
    const gap = distance(event, at)
    if (gap < minDistance) {
      minDistance = gap
      nearest = { event: event.step }
    }
  }
  if (nearest !== undefined) return nearest
  for (const message of messages) {
    const gap = distanceToLine(message, at)
    if (gap < minDistance) {
      minDistance = gap
      nearest = { message: message.id }
    }
  }
  return nearest
}

function distanceToLine(message: MessageArrow, at: Point): number {
  const { from, to } = message
  if (message.bump > 0) return distance(pointOnMessageArrow(message, at.x), at)
  const squared = (to.x - from.x) ** 2 + (to.y - from.y) ** 2
  const projection = (at.x - from.x) * (to.x - from.x) + (at.y - from.y) * (to.y - from.y)
  const t = squared === 0 ? 0 : Math.max(0, Math.min(1, projection / squared))
  return distance({ x: from.x + (to.x - from.x) * t, y: from.y + (to.y - from.y) * t }, at)
}

/** Returns the glyph of a step. A lost message has no glyph, because its line already ends in a cross. */
function glyphOf(step: Step<unknown>): EventGlyph | undefined {
  switch (step.kind) {
    case 'timer':
      return 'clock'
    case 'command':
    case 'delay':
    case 'duplicate':
      return 'ring'
    case 'crash':
      return 'cross'
    case 'recover':
      return 'back'
    case 'message':
    case 'deliver':
      return step.statusAfter === 'stopped' ? 'cross' : 'dot'
    default:
      return undefined
  }
}

/** Returns the y coordinate of a user action on a message, which is drawn on the message's line. */
function heightOnLine(
  step: Step<unknown>,
  lineOf: ReadonlyMap<MessageId, MessageArrow>,
  axis: StepAxis,
): number | undefined {
  const line = step.messageId === null ? undefined : lineOf.get(step.messageId)
  return line && pointOnMessageArrow(line, axis.x(step.index)).y
}

function layOutMessageArrow(
  record: MessageRecord,
  { recorded, isRecording }: RecordedLengthAndStatus,
  heightOf: (node: Address, input: unknown) => number | undefined,
  axis: StepAxis,
  spacing: number,
  scale: number,
): MessageArrow | undefined {
  const y1 = heightOf(record.from, record.message)
  const y2 = heightOf(record.to, record.message)
  if (y1 === undefined || y2 === undefined) return undefined
  const { id, sentStep } = record
  // An arrival that is not recorded yet may still change, so the line points to the first unrecorded step.
  const endStep = isRecording && record.endStep > recorded ? Number.POSITIVE_INFINITY : record.endStep
  const arrival = Number.isFinite(endStep) ? endStep : Math.max(recorded, sentStep) + 1
  const from = { x: axis.x(sentStep), y: y1 }
  const arrives = { x: axis.x(Math.max(arrival, sentStep + 1)), y: y2 }
  const lost = record.lost !== undefined && Number.isFinite(endStep)
  const isLostInTransit = lost && record.lost !== 'receiverDown' && record.lost !== 'partition'
  const to = isLostInTransit || endStep === sentStep ? lossPoint(from, arrives, endStep > sentStep) : arrives
  const bump = y1 === y2 ? Math.min(8, spacing * 0.45) : 0
  const marks = { id, sentStep, endStep, lost, from, to, bump }
  return { ...marks, ...messageArrowPaths(marks, scale) }
}

export type MessageArrowPaths = Pick<MessageArrow, 'line' | 'head'>

/** Returns the SVG paths of a message's line and its end: an arrowhead, or a cross if the message is lost. */
export function messageArrowPaths(
  marks: Pick<MessageArrow, 'from' | 'to' | 'bump' | 'lost'>,
  scale: number,
): MessageArrowPaths {
  return { line: linePath(marks, scale), head: marks.lost ? crossPath(marks.to, 4 * scale) : headPath(marks, scale) }
}

/**
 * Returns the point between two lanes at which a lost message's line ends. With `atItsEnd`, the point is at the step of
 * the loss (`to.x`). Otherwise it lies partway along the line from `from` to `to`.
 */
function lossPoint(from: Point, to: Point, atItsEnd: boolean): Point {
  return { x: atItsEnd ? to.x : from.x + (to.x - from.x) * LOSS_POSITION, y: from.y + (to.y - from.y) * LOSS_POSITION }
}

function linePath(
  { from, to, bump, lost }: Pick<MessageArrow, 'from' | 'to' | 'bump' | 'lost'>,
  scale: number,
): string {
  if (bump > 0) {
    return `M${formatSvgPoint(from)}Q${formatSvgPoint({ x: (from.x + to.x) / 2, y: from.y - 2 * bump })} ${formatSvgPoint(to)}`
  }
  return `M${formatSvgPoint(from)}L${formatSvgPoint(lost ? to : pointAtDistanceBeforeEnd(from, to, (ARROW_GAP + 3) * scale))}`
}

/** Returns the SVG path of an arrowhead whose tip touches the arrival dot. */
function headPath({ from, to, bump }: Pick<MessageArrow, 'from' | 'to' | 'bump'>, scale: number): string {
  const origin = bump > 0 ? { x: (from.x + to.x) / 2, y: from.y - 2 * bump } : from
  const length = distance(origin, to)
  if (length <= 2 * ARROW_GAP * scale) return ''
  const tip = pointAtDistanceBeforeEnd(origin, to, (ARROW_GAP - 1) * scale)
  const ux = (to.x - origin.x) / length
  const uy = (to.y - origin.y) / length
  const wing = (side: number) =>
    formatSvgPoint({ x: tip.x - (ux * 7.5 + side * uy * 3.7) * scale, y: tip.y - (uy * 7.5 - side * ux * 3.7) * scale })
  return `M${formatSvgPoint(tip)}L${wing(1)}L${wing(-1)}Z`
}

function laneSegments(
  recording: Recording<unknown>,
  address: Address,
  window: VisibleStepRange,
  axis: StepAxis,
  source: Pick<TimelineLaneProvider, 'laneState' | 'shared'>,
): LaneSegment[] {
  const found: LaneSegment[] = []
  let from = window.first
  let state: LaneState | undefined
  const end = (to: number) => {
    if ((state === 'joining' || state === 'down') && to > from)
      found.push({ state, from, to, x1: axis.x(from), x2: axis.x(to) })
  }
  for (let step = window.first; step <= window.last; step++) {
    const next = source.shared?.stateAt(recording, step, address) ?? source.laneState(recording.frame(step), address)
    if (next === state) continue
    end(step)
    state = next
    from = step
  }
  end(window.last)
  return found
}
