import type { MessageId } from '../kernel/instruction.ts'
import type { Address } from '../kernel/role.ts'
import type { Recording } from '../record/recording.ts'
import { type MessageRecord, type Step, stateChangesOf } from '../record/step.ts'
import { createMap, distinctItems } from '../text/collections.ts'
import { fieldsOf } from '../text/fields.ts'

/**
 * A local, send or receive event, as in Lamport's model of a distributed system. A simulation step that receives a
 * message and then sends messages is two events.
 */
export interface LogicalEvent {
  /** The event's index in `EventHistory.events`. */
  readonly index: number
  /** The number of idle starts before this event. Each one keeps its letter, so that stored links stay valid. */
  readonly earlierIdleStarts: number
  readonly node: Address
  /** The node's index in `EventHistory.nodes`, which is also its entry in a vector timestamp. */
  readonly nodeIndex: number
  /** The number of events at this node up to and including this event. */
  readonly position: number
  /** The type of event. A step that sends several messages has only one send event, like a broadcast. */
  readonly kind: 'local' | 'send' | 'receive'
  /** The number of the step that contains the event. */
  readonly step: number
  /** The messages that a send event sends, or the one message that a receive event receives. */
  readonly messages: readonly MessageBetweenEvents[]
  readonly lamport: number
  /** The vector timestamp, in the order of `EventHistory.nodes`. */
  readonly vector: readonly number[]
}

/** A message with its send and receive events. A duplicated message shares the send event of the original. */
export interface MessageBetweenEvents {
  readonly record: MessageRecord
  readonly send: LogicalEvent
  /** Undefined if the message is lost or still in flight. */
  readonly receive: LogicalEvent | undefined
  readonly isLost: boolean
}

/**
 * The events of a run with their logical timestamps. The timestamps are computed afterward from the recording. The
 * nodes do not store them, so a crash does not reset a node's clock.
 */
export interface EventHistory {
  /** The nodes that take a step or are sent a message, in the order of their creation. */
  readonly nodes: readonly Address[]
  /** The events in the order in which the run executed them. */
  readonly events: readonly LogicalEvent[]
  /** The events of each node, in the order of `nodes`. */
  readonly eventsByNode: readonly (readonly LogicalEvent[])[]
  readonly messages: readonly MessageBetweenEvents[]
  /** The nodes whose `onStart` handler neither sent a message nor changed the state. Such a start is not an event. */
  readonly nodesWithIdleStart: ReadonlySet<Address | undefined>
}

type RecordedRun = Pick<Recording, 'steps' | 'message' | 'addressesAt'>
type PendingMessage = Omit<MessageBetweenEvents, 'receive'> & { receive: LogicalEvent | undefined }

/** Returns the events of the steps up to `lastStep`. Time and memory grow with the number of events times nodes. */
export function buildEventHistory(recording: RecordedRun, lastStep: number = recording.steps.length): EventHistory {
  const steps = recording.steps.slice(0, lastStep)
  const nodes = participatingNodes(recording, steps)
  const nodeIndices = createMap(nodes, (_, index) => index)
  const events: LogicalEvent[] = []
  const eventsByNode = nodes.map((): LogicalEvent[] => [])
  const messages = new Map<MessageId, PendingMessage>()
  const sentBy = new Map<LogicalEvent, MessageBetweenEvents[]>()
  const nodesWithIdleStart = new Set<Address>()

  function addEvent(
    node: Address,
    step: number,
    kind: LogicalEvent['kind'],
    received?: MessageBetweenEvents,
  ): LogicalEvent {
    const nodeIndex = nodeIndices.get(node) as number
    const ownEvents = eventsByNode[nodeIndex] as LogicalEvent[]
    const previous = ownEvents.at(-1)
    const position = ownEvents.length + 1
    const lamport = Math.max(previous?.lamport ?? 0, received?.send.lamport ?? 0) + 1
    const vector = nodes.map((_, entry) =>
      entry === nodeIndex ? position : Math.max(previous?.vector[entry] ?? 0, received?.send.vector[entry] ?? 0),
    )
    const ownMessages = received === undefined ? [] : [received]
    const event = {
      index: events.length,
      earlierIdleStarts: nodesWithIdleStart.size,
      node,
      nodeIndex,
      position,
      kind,
      step,
      messages: ownMessages,
      lamport,
      vector,
    }
    if (kind === 'send') sentBy.set(event, ownMessages)
    events.push(event)
    ownEvents.push(event)
    return event
  }

  for (const step of steps) {
    const eventCountBefore = events.length
    const received = step.kind === 'message' && step.messageId !== null ? messages.get(step.messageId) : undefined
    if (received !== undefined) received.receive = addEvent(received.record.to, step.index, 'receive', received)
    let ownSend: LogicalEvent | undefined
    for (const record of messagesSentBy(recording, step)) {
      let send = record.copyOf === undefined ? undefined : messages.get(record.copyOf)?.send
      if (send === undefined) send = ownSend ??= addEvent(record.from, step.index, 'send')
      const isLost = record.lost !== undefined && record.endStep <= steps.length
      const message = { record, send, receive: undefined, isLost }
      messages.set(record.id, message)
      sentBy.get(send)?.push(message)
    }
    const node = actingNode(step)
    if (node === null || events.length > eventCountBefore) continue
    if (runsOnStart(step) && stateChangesOf(step).length === 0) nodesWithIdleStart.add(node)
    else addEvent(node, step.index, 'local')
  }
  return { nodes, events, eventsByNode, messages: [...messages.values()], nodesWithIdleStart }
}

const runsOnStart = ({ kind, input }: Step) => kind === 'command' && fieldsOf(input).handler === 'onStart'

const ALPHABET = 'abcdefghijklmnopqrstuvwxyz'

/** Names the events like the columns of a spreadsheet: a to z, and then aa, ab and so on. */
export function letterLabelOfEvent(event: { readonly index: number; readonly earlierIdleStarts?: number }): string {
  const index = event.index + (event.earlierIdleStarts ?? 0)
  const prefix = index < ALPHABET.length ? '' : letterLabelOfEvent({ index: Math.floor(index / ALPHABET.length) - 1 })
  return prefix + ALPHABET[index % ALPHABET.length]
}

/** Formats a vector timestamp, such as `[1,3,0]`. */
export function formatVectorTimestamp(vector: readonly number[]): string {
  return `[${vector.join(',')}]`
}

/** Returns the node at which a step happens. The loss of a message is not an event, because no node notices it. */
function actingNode(step: Step): Address | null {
  return step.kind === 'lost' ? null : step.node
}

export function messagesSentBy(recording: RecordedRun, step: Step): MessageRecord[] {
  return step.sent.flatMap((id) => recording.message(id) ?? [])
}

function participatingNodes(recording: RecordedRun, steps: readonly Step[]): Address[] {
  const found = new Set<Address>()
  for (const step of steps) {
    const node = actingNode(step)
    if (node !== null) found.add(node)
    for (const { from, to } of messagesSentBy(recording, step)) found.add(from).add(to)
  }
  const existing = recording.addressesAt(steps.length).filter((node) => found.has(node))
  // A message can be addressed to a node that does not exist.
  return distinctItems([...existing, ...found])
}
