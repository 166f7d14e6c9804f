import { groups, range } from 'd3-array'
import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  MESSAGE_LABEL_DIMENSIONS,
  type MessagePositionOnPath,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  positionAtJoinOfPolylines,
} from '../../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, polylineLength, type RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance, type VisibleMessage } from '../../../scene/visibleMessages.ts'
import { findLaneOfMessage, type JobFigureShapes, routeBetweenNodes } from './messageCurves.ts'

/** A longer label would not fit a phone. */
export const MAX_JOB_LABEL_LENGTH = 34
/** The positions to try for a label, as fractions of the path. */
const LABEL_POSITIONS = range(0.02, 1, 0.02).sort((a, b) => Math.abs(a - 0.5) - Math.abs(b - 0.5))
/** A dot keeps this distance from both chips, and from the next place on its route. */
const DOT_SPACING = 9
/** Farther from its worker, a dot would seem to travel on the route of another message. */
const MAX_DOT_DISTANCE = 30
/** From this number on, task assignments share one label, because their labels would crowd the same corridor. */
const MIN_GROUPED_ASSIGNMENTS = 3

const HEARTBEAT_KINDS: readonly MapReduceMessage['kind'][] = ['ping', 'pong', 'heartbeat']

const messageOf = ({ record }: VisibleMessage) => record.message as MapReduceMessage

const needsRoute = ({ look }: VisibleMessage): boolean =>
  look.tone === 'told' || look.tone === 'lost' || look.isFeatured === true || look.delay_ms !== undefined

interface ControlMessageOptions {
  /** Whether the next message has a route too, because the sentence mentions no message. */
  readonly showsNext: boolean
  /** Whether the narration is about a key, and so about none of these messages. */
  readonly isDimmed: boolean
}

/**
 * Proposes places for the messages that carry no pairs. They share one corridor, so only the messages of the sentence
 * and the lost or delayed messages have a route and a label. Any other message is a dot beside its worker.
 */
export function proposeControlMessages(
  shown: readonly VisibleMessage[],
  shapes: JobFigureShapes,
  workers: readonly string[],
  { showsNext, isDimmed }: ControlMessageOptions,
): MessageWithCandidatePositions<MessageTravelPath>[] {
  const isCurrent = (message: VisibleMessage) => !isDimmed && needsRoute(message)
  const groupLabels = labelGroupsOfAssignments(shown.filter(isCurrent))
  return shown.map((visible) => {
    const { record, look } = visible
    const message = messageOf(visible)
    const { isFeatured: _isFeatured, ...unfeaturedLook } = look
    const groupLabel = groupLabels.get(record.id)
    const label = groupLabel ?? mapReduceMessageLabel(message)
    const lane = findLaneOfMessage(message, shapes)
    const isQuiet = !isCurrent(visible) && !(look.tone === 'next' && showsNext && !isDimmed)
    const route = routeBetweenNodes(record, shapes, isQuiet)
    const alongPath = () => candidatePositionsAlongPaths([lane ?? route], LABEL_POSITIONS)
    const besideWorker = () => listPlacesNearEnd(route, workers.includes(String(record.from)))
    if (isQuiet) {
      const quietLook = { ...unfeaturedLook, tone: 'waiting' as const }
      return {
        record,
        label,
        look: quietLook,
        variant: 'quiet',
        small: true,
        candidates: lane ? alongPath : besideWorker,
      }
    }
    // A featured message would keep its own label beside the label of its group.
    if (groupLabel === null)
      return { record, label, look: unfeaturedLook, variant: 'grouped', small: true, candidates: besideWorker }
    const candidates = (isDot: boolean) => {
      if (lane) return alongPath()
      return isDot ? besideWorker() : [...alongPath(), moveLabelIntoFigure(route, label, shapes.layout.space.width)]
    }
    return { record, label, look, candidates }
  })
}

/**
 * Returns the messages of a frame, the most important first. A step's sentence can mention a message whose arrival is
 * routine, such as an acknowledgment, so that message is emphasized too. Heartbeats stay dots.
 */
export function listMessagesOfStep(frame: Frame): VisibleMessage[] {
  const all = messagesByImportance(frame)
  if (all[0]?.look.tone === 'told' || !frame.last?.notes.some(({ sends }) => sends)) return all
  const isMentioned = (visible: VisibleMessage) =>
    visible.look.sentNow && visible.look.tone !== 'lost' && !HEARTBEAT_KINDS.includes(messageOf(visible).kind)
  return [
    ...all.filter(isMentioned).map(({ record, look }) => ({ record, look: { ...look, tone: 'told' as const } })),
    ...all.filter((visible) => !isMentioned(visible)),
  ]
}

function listPlacesNearEnd(route: RoundedPolyline, isNearSender: boolean) {
  const length = polylineLength(route.corners)
  const fractions = range(DOT_SPACING, Math.min(length - DOT_SPACING, MAX_DOT_DISTANCE), DOT_SPACING).map(
    (distance) => distance / length,
  )
  return candidatePositionsAlongPaths(
    [route],
    fractions.map((t) => (isNearSender ? t : 1 - t)),
  )
}

/** A short route at the figure's edge has no place for a long label. So the route makes a detour below that label. */
function moveLabelIntoFigure(
  { corners }: RoundedPolyline,
  label: string,
  width: number,
): MessagePositionOnPath<RoundedPolyline> {
  const { x, y } = corners[1] as Point
  const half = messageLabelWidth(label.slice(0, MAX_JOB_LABEL_LENGTH)) / 2 + MESSAGE_LABEL_DIMENSIONS.cross / 2
  const center = { x: clamp(x, half, width - half), y }
  return positionAtJoinOfPolylines([...corners.slice(0, 2), center], [center, ...corners.slice(2)])
}

/** Gives the first assignment of each group the label of the whole group. The other members have `null`. */
function labelGroupsOfAssignments(shown: readonly VisibleMessage[]): Map<MessageId, string | null> {
  const assignments = shown.filter((visible) => messageOf(visible).kind.startsWith('assign'))
  return new Map(
    groups(assignments, (assignment) => `${messageOf(assignment).kind} ${assignment.look.tone}`)
      .filter(([, group]) => group.length >= MIN_GROUPED_ASSIGNMENTS)
      .flatMap(([, group]) =>
        group.map((member, i) => {
          const label = `run ${group.length} ${messageOf(member).kind === 'assignMap' ? 'map tasks' : 'reducers'}`
          return [member.record.id, i === 0 ? label : null] as const
        }),
      ),
  )
}
