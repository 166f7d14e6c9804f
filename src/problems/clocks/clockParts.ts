import { formatVectorTimestamp as formatVector } from '../../engine/logical-time/eventHistory.ts'
import { createNumberInput, type ProblemPart } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import type { TimestampedEvent } from './clockRun.ts'

const CONCURRENT = 'concurrent'
const EVERY_EVENT_COUNTS = 'Local events and send events also add 1 to the clock.'

/** An event of a run, or a typed vector timestamp. */
type NamedVector = Pick<TimestampedEvent, 'name' | 'vector'>

const formatOrder = (first: NamedVector, second: NamedVector) => `${first.name} before ${second.name}`

/**
 * Whether no entry of the first event's vector is larger than in the second's. For two different events, this means
 * that the first happens before the second.
 */
export const happensBeforeByVectorClock = (first: NamedVector, second: NamedVector): boolean =>
  first.vector.every((count, entry) => count <= (second.vector[entry] as number))

export function createLamportTimestampQuestion({
  name,
  node,
  lamport,
  previous,
  send,
  at,
}: TimestampedEvent): ProblemPart {
  const own = previous?.lamport ?? 0
  return {
    label: `Lamport timestamp of event ${name}`,
    input: createNumberInput({ names: ['timestamp', 'time', 't', 'L', 'C'], labels: ['clock'] }),
    expected: lamport,
    working: `${send ? `max(${own}, ${send.lamport})` : own} + 1 = ${lamport}`,
    explanation: `Before event ${name}, the clock of ${node} is ${own}. ${send ? `The message from event ${send.name} has the timestamp ${send.lamport}. ${node} takes the maximum and` : node} adds 1, which gives ${lamport}.`,
    diagnose(wrong) {
      if (send === undefined) return wrong === own ? EVERY_EVENT_COUNTS : undefined
      if (wrong === own + 1) return 'You ignored the timestamp of the message. The receiver takes the maximum first.'
      return wrong === lamport - 1 ? 'Receiving is an event too, so add 1 after you take the maximum.' : undefined
    },
    at,
  }
}

interface VectorEvent extends NamedVector, Pick<TimestampedEvent, 'node' | 'entry'> {
  readonly previous: NamedVector | undefined
  readonly send: NamedVector | undefined
  readonly at?: string
}

export function createVectorTimestampQuestion(event: VectorEvent, nodes: readonly string[]): ProblemPart {
  const { name, node, entry: ownEntry, vector, previous, send, at } = event
  const own = previous?.vector ?? nodes.map(() => 0)
  const maximum = vector.with(ownEntry, (vector[ownEntry] as number) - 1)
  const mistakes: readonly (readonly [readonly number[], string])[] = [
    [maximum, send ? `Receiving is an event too, so ${node} adds 1 to its own entry.` : EVERY_EVENT_COUNTS],
    [maximum.map((count) => count + 1), `${node} adds 1 only to its own entry, not to every entry.`],
    [own.with(ownEntry, vector[ownEntry] as number), 'You ignored the timestamp of the message.'],
  ]
  return {
    label: `Vector timestamp of event ${name}`,
    input: { kind: 'list', labels: ['vector', 'clock', 'timestamp'] },
    expected: vector,
    working: `${send ? `max(${formatVector(own)}, ${formatVector(send.vector)})` : formatVector(own)} + ${formatVector(own.map((_, entry) => Number(entry === ownEntry)))} = ${formatVector(vector)}`,
    explanation: `${node} ${send ? `takes the maximum of each entry of its clock and of the timestamp from event ${send.name}: ${formatVector(maximum)}. Then it` : 'receives no message at this event, so it only'} adds 1 to its own entry, which gives ${formatVector(vector)}.`,
    diagnose: (wrong) =>
      (wrong as readonly number[]).length === nodes.length
        ? mistakes.find(([mistake]) => String(mistake) === String(wrong))?.[1]
        : `A vector timestamp has ${nodes.length} entries: one each for ${joinItemsWithAnd(nodes)}.`,
    at,
  }
}

/** Asks whether one event happens before another, or whether they are concurrent. */
export function createVectorOrderQuestion(first: NamedVector, second: NamedVector): ProblemPart {
  const [earlier, later] = happensBeforeByVectorClock(second, first) ? [second, first] : [first, second]
  const isOrdered = happensBeforeByVectorClock(earlier, later)
  const vectors = `Event ${earlier.name} has the vector timestamp ${formatVector(earlier.vector)}, and event ${later.name} has ${formatVector(later.vector)}.`
  return {
    label: `Order of events ${first.name} and ${second.name}`,
    input: { kind: 'choice', options: [formatOrder(first, second), formatOrder(second, first), CONCURRENT] },
    expected: isOrdered ? formatOrder(earlier, later) : CONCURRENT,
    explanation: isOrdered
      ? `${vectors} No entry of the first vector is larger, so event ${earlier.name} happens before event ${later.name}.`
      : `${vectors} Each vector is larger in one entry, so the events are concurrent.`,
  }
}

/** Asks for the order of two events of a diagram. */
export function createHappensBeforeQuestion(first: TimestampedEvent, second: TimestampedEvent): ProblemPart {
  const [earlier, later] = happensBeforeByVectorClock(second, first) ? [second, first] : [first, second]
  return {
    ...createVectorOrderQuestion(first, second),
    diagnose(wrong) {
      if (!happensBeforeByVectorClock(earlier, later))
        return 'A smaller Lamport timestamp or an earlier time is not enough. No chain of messages connects these events.'
      return wrong === CONCURRENT
        ? 'Happens-before is transitive: follow the lines and the messages from left to right.'
        : undefined
    },
    at: later.at,
    logicalTime: `clocks-vector-${earlier.letter}-${later.letter}`,
  }
}

/** Asks whether a cut is consistent. `cut` has the last event inside the cut at each node. */
export function createCutQuestion(events: readonly TimestampedEvent[], cut: readonly TimestampedEvent[]): ProblemPart {
  const { at, vector } = events.at(-1) as TimestampedEvent
  const counts = vector.map((_, i) => cut.find(({ entry }) => entry === i)?.vector[i] ?? 0)
  const isInside = ({ entry, vector }: TimestampedEvent) => (vector[entry] as number) <= (counts[entry] as number)
  const orphan = events.find((event) => event.send && isInside(event) && !isInside(event.send))
  return {
    label: 'Is the cut consistent?',
    input: { kind: 'choice', options: ['Yes', 'No'] },
    expected: orphan ? 'No' : 'Yes',
    explanation: orphan
      ? `The cut is inconsistent, because it contains the receive event ${orphan.name} but not its send event ${orphan.send?.name}.`
      : 'The cut is consistent, because every message that is received inside the cut is also sent inside it.',
    diagnose: () =>
      orphan ? undefined : 'A message may be sent inside the cut and received outside it. It is in flight.',
    at,
    logicalTime: `clocks-vector-${counts.join('-')}`,
  }
}
