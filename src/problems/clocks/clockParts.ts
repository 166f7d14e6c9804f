import type { ProblemPart } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { CLOCK_PROBLEM_NODE_NAMES, formatVectorInBrackets as formatVector, type TimestampedEvent } from './clockRun.ts'

/** An event in which a node receives a message. `send` is the event in which that message was sent. */
export type ReceiveEvent = TimestampedEvent & { readonly send: TimestampedEvent }

const CONCURRENT = 'concurrent'
const formatOrder = (first: TimestampedEvent, second: TimestampedEvent) => `${first.name} before ${second.name}`

/**
 * Whether no entry of the first event's vector is larger than in the second's. For two different events, this means
 * that the first happens before the second.
 */
export const happensBeforeByVectorClock = (first: TimestampedEvent, second: TimestampedEvent): boolean =>
  first.vector.every((count, entry) => count <= (second.vector[entry] as number))

export function createLamportTimestampQuestion({ name, node, lamport, previous, send, at }: ReceiveEvent): ProblemPart {
  const own = previous?.lamport ?? 0
  return {
    label: `Lamport timestamp of event ${name}`,
    input: NUMERIC_ANSWER_INPUT,
    expected: lamport,
    working: `max(${own}, ${send.lamport}) + 1 = ${lamport}`,
    explanation: `Before event ${name}, the clock of ${node} is ${own}. The message from event ${send.name} has the timestamp ${send.lamport}. ${node} takes the maximum and adds 1, which gives ${lamport}.`,
    diagnose(wrong) {
      if (wrong === own + 1) return 'You ignored the timestamp of the message. The receiver takes the maximum first.'
      return wrong === lamport - 1 ? 'Receiving is an event too, so add 1 after you take the maximum.' : undefined
    },
    at,
  }
}

export function createVectorTimestampQuestion({ name, node, vector, previous, send, at }: ReceiveEvent): ProblemPart {
  const own = previous?.vector ?? [0, 0, 0]
  const ownEntry = CLOCK_PROBLEM_NODE_NAMES.indexOf(node)
  const maximum = vector.with(ownEntry, own[ownEntry] as number)
  const mistakes: readonly (readonly [readonly number[], string])[] = [
    [maximum, `Receiving is an event too, so ${node} adds 1 to its own entry.`],
    [maximum.map((count) => count + 1), `${node} adds 1 only to its own entry, not to every entry.`],
    [own.with(ownEntry, vector[ownEntry] as number), 'You ignored the timestamp of the message.'],
  ]
  return {
    label: `Vector timestamp of event ${name}`,
    input: { kind: 'list' },
    expected: vector,
    working: `max(${formatVector(own)}, ${formatVector(send.vector)}) + ${formatVector(own.map((_, entry) => Number(entry === ownEntry)))} = ${formatVector(vector)}`,
    explanation: `${node} takes the maximum of each entry of its clock and of the timestamp from event ${send.name}: ${formatVector(maximum)}. Then it adds 1 to its own entry, which gives ${formatVector(vector)}.`,
    diagnose: (wrong) =>
      (wrong as readonly number[]).length === CLOCK_PROBLEM_NODE_NAMES.length
        ? mistakes.find(([mistake]) => String(mistake) === String(wrong))?.[1]
        : 'A vector timestamp has three entries: one each for P1, P2 and P3.',
    at,
  }
}

/**
 * Asks whether one event happens before another, or whether they are concurrent. `earlier` occurs first in real time.
 */
export function createHappensBeforeQuestion(earlier: TimestampedEvent, later: TimestampedEvent): ProblemPart {
  const isOrdered = happensBeforeByVectorClock(earlier, later)
  const vectors = `Event ${earlier.name} has the vector timestamp ${formatVector(earlier.vector)}, and event ${later.name} has ${formatVector(later.vector)}.`
  return {
    label: `Order of events ${earlier.name} and ${later.name}`,
    input: { kind: 'choice', options: [formatOrder(earlier, later), formatOrder(later, earlier), CONCURRENT] },
    expected: isOrdered ? formatOrder(earlier, later) : CONCURRENT,
    explanation: isOrdered
      ? `${vectors} No entry of the first vector is larger, so event ${earlier.name} happens before event ${later.name}.`
      : `${vectors} Each vector is larger in one entry, so the events are concurrent.`,
    diagnose(wrong) {
      if (!isOrdered)
        return 'A smaller Lamport timestamp or an earlier time is not enough. No chain of messages connects these events.'
      return wrong === CONCURRENT
        ? 'Happens-before is transitive: follow the lines and the messages from left to right.'
        : undefined
    },
    at: later.at,
    logicalTime: `clocks-vector-${earlier.name}-${later.name}`,
  }
}
