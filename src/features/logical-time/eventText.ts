import type { CutConsistencyResult } from '../../engine/logical-time/consistentCut.ts'
import {
  type EventHistory,
  type LogicalEvent,
  letterLabelOfEvent,
  type MessageBetweenEvents,
} from '../../engine/logical-time/eventHistory.ts'
import { causalOrderOf, findCausalPath } from '../../engine/logical-time/happensBefore.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { NarratableProtocol } from '../../narration/stepSentence.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import { describeStepEvent } from '../../ui/timeline/timelineText.ts'

/** A statement below the logical time diagram, such as "The cut is consistent.", and the reason why it is true. */
export interface DiagramStatementWithReason {
  readonly answer: string
  readonly reason: string
}

export interface RecordingAndMessageLabeler {
  readonly recording: Recording
  readonly protocol: NarratableProtocol
}

const MAX_LISTED_ITEMS = 4
const MAX_CHAIN_LENGTH = 10

function formatShortList(items: readonly string[]): string {
  const listed = items.slice(0, MAX_LISTED_ITEMS)
  if (items.length > listed.length) listed.push(`${items.length - listed.length} more`)
  return listed.length < 2 ? listed.join('') : `${listed.slice(0, -1).join(', ')} and ${listed.at(-1)}`
}

/** Describes an event, such as `P2 sends “m3” to P1`. */
export function describeLogicalEvent(event: LogicalEvent, { recording, protocol }: RecordingAndMessageLabeler): string {
  const node = formatNodeName(event.node)
  const [first] = event.messages
  if (first === undefined) {
    const step = recording.step(event.step)
    return step === undefined || step.kind === 'command'
      ? `a local event at ${node}`
      : describeStepEvent(step, protocol)
  }
  const world = recording.frame(event.step)
  const label = protocol.label(first.record.message, world)
  if (event.kind === 'receive') return `${node} receives “${label}” from ${formatNodeName(first.record.from)}`
  const isOneMessage = event.messages.every(({ record }) => protocol.label(record.message, world) === label)
  const receivers = distinctItems(event.messages.map(({ record }) => formatNodeName(record.to)))
  const content = isOneMessage ? `“${label}”` : formatCount(event.messages.length, 'message')
  return `${node} sends ${content} to ${formatShortList(receivers)}`
}

/** Says whether one of two different events happens before the other, and why. */
export function explainCausalOrder(
  history: EventHistory,
  first: LogicalEvent,
  second: LogicalEvent,
): DiagramStatementWithReason {
  const [earlier, later] = causalOrderOf(first, second) === 'after' ? [second, first] : [first, second]
  const path = findCausalPath(history, earlier, later)?.map(letterLabelOfEvent)
  const [a, b] = [letterLabelOfEvent(earlier), letterLabelOfEvent(later)]
  if (path === undefined) {
    return {
      answer: `Events ${a} and ${b} are concurrent.`,
      reason: 'No chain of messages leads from either event to the other.',
    }
  }
  const chain = path.length > MAX_CHAIN_LENGTH ? [...path.slice(0, MAX_CHAIN_LENGTH - 3), '…', ...path.slice(-2)] : path
  return {
    answer: `Event ${a} happens before event ${b}.`,
    reason:
      earlier.node === later.node
        ? `Both occur at ${formatNodeName(earlier.node)}, in this order.`
        : `A causal path connects them: ${chain.join(' → ')}.`,
  }
}

/** Explains what the vector timestamps of two different events prove. */
export function explainVectorClockComparison(
  { nodes }: EventHistory,
  first: LogicalEvent,
  second: LogicalEvent,
): string {
  const largerAt = (a: LogicalEvent, b: LogicalEvent) =>
    nodes.filter((_, entry) => (a.vector[entry] as number) > (b.vector[entry] as number)).map(formatNodeName)
  const order = causalOrderOf(first, second)
  const [earlier, later] = order === 'after' ? [second, first] : [first, second]
  const [a, b] = [letterLabelOfEvent(earlier), letterLabelOfEvent(later)]
  return order === 'concurrent'
    ? `Event ${a} has the larger entry for ${formatShortList(largerAt(first, second))}, and event ${b} for ${formatShortList(largerAt(second, first))}. So neither event happens before the other.`
    : `No entry of event ${a} is larger than the same entry of event ${b}. So event ${a} happens before event ${b}.`
}

/** Explains what the Lamport timestamps of two different events prove. */
export function explainLamportClockComparison(first: LogicalEvent, second: LogicalEvent): string {
  if (first.lamport === second.lamport) return 'Two events with equal timestamps are always concurrent.'
  const [low, high] = first.lamport < second.lamport ? [first, second] : [second, first]
  return `${low.lamport} < ${high.lamport} shows only that event ${letterLabelOfEvent(high)} does not happen before event ${letterLabelOfEvent(low)}. It does not tell whether the events are concurrent.`
}

/** Says whether a cut is consistent, and names the messages that cross it. */
export function explainCutConsistency(
  { receivedButNotSent, inFlight }: CutConsistencyResult,
  labels: NarratableProtocol,
): DiagramStatementWithReason {
  const nameOf = ({ record }: MessageBetweenEvents) =>
    `“${labels.label(record.message)}” from ${formatNodeName(record.from)} to ${formatNodeName(record.to)}`
  const [offender, ...others] = receivedButNotSent
  if (offender?.receive !== undefined) {
    const more = others.length > 0 ? ` The same is true of ${formatCount(others.length, 'other message')}.` : ''
    return {
      answer: 'The cut is inconsistent.',
      reason: `Message ${nameOf(offender)} is received inside the cut (event ${letterLabelOfEvent(offender.receive)}) but sent outside it (event ${letterLabelOfEvent(offender.send)}).${more}`,
    }
  }
  const crossing =
    inFlight.length === 0
      ? 'No message is in flight.'
      : inFlight.length > 2
        ? `${inFlight.length} messages are in flight.`
        : `In flight: ${inFlight.map(nameOf).join(' and ')}.`
  return {
    answer: 'The cut is consistent.',
    reason: `Every message received inside it is also sent inside it. ${crossing}`,
  }
}
