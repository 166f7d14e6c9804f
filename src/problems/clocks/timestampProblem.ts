import { createRecord, namesOfItems } from '../../engine/text/collections.ts'
import { gradeProblemAnswers } from '../marking.ts'
import type { PracticeProblem } from '../problem.ts'
import { createProblemRandomGenerator, type ProblemRandomGenerator } from '../problemRandom.ts'
import { drawClockFigure } from './clockFigure.ts'
import {
  createHappensBeforeQuestion,
  createLamportTimestampQuestion,
  createVectorTimestampQuestion,
  happensBeforeByVectorClock,
  type ReceiveEvent,
} from './clockParts.ts'
import {
  CLOCK_PROBLEM_NODE_NAMES,
  type SendOrLocalEventCommand,
  simulateLogicalClocks,
  type TimestampedEvent,
} from './clockRun.ts'

const TYPE = 'clocks-timestamps'
const RULES =
  'All clocks start at 0. Every event adds 1 to the clock of its node, so a first local event has the Lamport timestamp 1. Sending and receiving are events too. A vector lists P1, P2 and P3 in this order. “a before b” means that a happens before b.'

type EventPair = readonly [TimestampedEvent, TimestampedEvent]

/** Chooses four messages and three local events, so that every node has three or four events. */
function chooseCommands(random: ProblemRandomGenerator): SendOrLocalEventCommand[] {
  for (;;) {
    const commands = random.shuffle([true, true, true, true, false, false, false]).map((isSend) => {
      const [node = '', to] = random.shuffle(CLOCK_PROBLEM_NODE_NAMES)
      return isSend ? { node, to } : { node }
    })
    const counts = CLOCK_PROBLEM_NODE_NAMES.map(
      (name) => commands.filter(({ node, to }) => node === name || to === name).length,
    )
    if (counts.every((count) => count >= 3 && count <= 4) && !hasArrowThroughEvent(commands)) return commands
  }
}

/**
 * Whether the arrow of a message between P1 and P3 would cover an event of P2 in the figure. P2's line lies between the
 * two.
 */
function hasArrowThroughEvent(commands: readonly SendOrLocalEventCommand[]): boolean {
  return commands.some(
    ({ node, to }, i) =>
      to !== undefined &&
      node !== 'P2' &&
      to !== 'P2' &&
      (commands[i + 1]?.node === 'P2' || commands[i - 1]?.to === 'P2'),
  )
}

/** Chooses the events to ask about. Returns undefined if the run allows only trivial questions. */
function chooseQuestions(events: readonly TimestampedEvent[], random: ProblemRandomGenerator) {
  const receives = random.shuffle(events.filter((event): event is ReceiveEvent => event.send !== undefined))
  const vectorEvent = receives.find(({ vector }) => !vector.includes(0))
  const lamportEvent = receives.find(
    (event) => event !== vectorEvent && event.send.lamport > Math.max(1, event.previous?.lamport ?? 0),
  )
  const allPairs = events.flatMap((a, i) => events.slice(i + 1).map((b): EventPair => [a, b]))
  const candidates = random.shuffle(allPairs.filter(([a, b]) => a.node !== b.node && b.send !== a))
  const ordered = candidates.filter(([a, b]) => happensBeforeByVectorClock(a, b))
  // Choose concurrent events with different Lamport timestamps. A student may wrongly conclude that the event with the
  // smaller timestamp happens before the other event.
  const concurrent = candidates.filter(([a, b]) => !happensBeforeByVectorClock(a, b) && a.lamport < b.lamport)
  if (vectorEvent === undefined || lamportEvent === undefined || Math.min(ordered.length, concurrent.length) < 2)
    return undefined
  const pairs = [0, 1].map((index) => random.pick([ordered, concurrent])[index] as EventPair)
  return { lamportEvent, vectorEvent, pairs }
}

/** Asks for a Lamport timestamp, a vector timestamp, and the order of two pairs of events in a space-time diagram. */
export function generateTimestampProblem(seed: number): PracticeProblem {
  const random = createProblemRandomGenerator(TYPE, seed)
  for (;;) {
    const run = simulateLogicalClocks(chooseCommands(random))
    const questions = chooseQuestions(run.events, random)
    if (questions !== undefined) return createProblem(seed, run, questions)
  }
}

function createProblem(
  seed: number,
  { events, scenario }: ReturnType<typeof simulateLogicalClocks>,
  { lamportEvent, vectorEvent, pairs }: NonNullable<ReturnType<typeof chooseQuestions>>,
): PracticeProblem {
  const namesAt = (node: string) => namesOfItems(events.filter((event) => event.node === node))
  const given = {
    events: createRecord(CLOCK_PROBLEM_NODE_NAMES, (node) => namesAt(node)),
    messages: events.flatMap(({ name, send }) => (send === undefined ? [] : [{ from: send.name, to: name }])),
    lamportOf: lamportEvent.name,
    vectorOf: vectorEvent.name,
    pairs: pairs.map((pair) => namesOfItems(pair)),
  }
  const description = [
    ...CLOCK_PROBLEM_NODE_NAMES.map(
      (node) => `Node ${node} has the events ${namesAt(node).join(', ')}, in this order.`,
    ),
    `Messages go ${given.messages.map(({ from, to }) => `from ${from} to ${to}`).join(', ')}.`,
  ].join(' ')
  const orderParts = pairs.map(([earlier, later]) => createHappensBeforeQuestion(earlier, later))
  const parts = [
    createLamportTimestampQuestion(lamportEvent),
    createVectorTimestampQuestion(vectorEvent),
    ...orderParts,
  ]
  const eventsOfParts = [[lamportEvent], [vectorEvent], ...pairs]
  return {
    type: TYPE,
    seed,
    headline: 'Three nodes exchange four messages. Find the timestamps and the happens-before order of these events.',
    rules: RULES,
    prompt: `${description} ${RULES} Find the Lamport timestamp of event ${given.lamportOf} and the vector timestamp of event ${given.vectorOf}. For the events ${given.pairs.map((pair) => pair.join(' and ')).join(', and for the events ')}, does one event happen before the other, or are they concurrent?`,
    given,
    answer: {
      lamport: lamportEvent.lamport,
      vector: vectorEvent.vector,
      orders: orderParts.map(({ expected }) => expected),
    },
    scenario,
    partsTitle: 'Timestamps and order',
    parts,
    draw(submitted) {
      const marks = submitted && gradeProblemAnswers({ parts }, submitted).parts
      return drawClockFigure(events, description, marks && eventsOfParts.filter((_, i) => !marks[i]?.isCorrect).flat())
    },
  }
}
