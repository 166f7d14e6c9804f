import { type MutationCase, modelCheck, scenarioOf } from './support.ts'

/** For each line, the violated property and the length of the shortest counterexample, in turns. */
type Effects = Readonly<Record<string, readonly [string, number] | 'holds'>>

function casesOf(program: string, variant: string, threads: number, rounds: number, effects: Effects): MutationCase[] {
  const scenario = scenarioOf('threads', { program, variant, threads, rounds })
  return Object.entries(effects).map(([mutation, mutated], i) => ({
    mutation,
    scenario,
    observe: modelCheck(),
    mutated,
    // The unmodified program is the same for all of its lines, so check it only once.
    intact: i === 0 ? 'holds' : undefined,
  }))
}

const race = (turns: number) => ['NoRace', turns] as const
const deadlock = (turns: number) => ['NoDeadlock', turns] as const

export const threadCases: readonly MutationCase[] = [
  ...casesOf('counter', 'lock', 2, 1, { 'add.lock': race(1), 'add.unlock': deadlock(5) }),
  ...casesOf('semaphore', 'semaphore', 3, 1, {
    'visit.down': ['AtMostTwoInside', 3],
    'visit.up': deadlock(7),
  }),
  ...casesOf('condition', 'while', 2, 1, {
    'give.lock': race(1),
    'give.notify': deadlock(12),
    'give.unlock': deadlock(4),
    'take.lock': race(1),
    'take.unlock': deadlock(9),
  }),
  ...casesOf('barrier', 'barrier', 2, 2, { 'phase.meet': race(1), 'phase.again': race(5) }),
  ...casesOf('philosophers', 'oneRight', 2, 1, {
    'dine.putSecond': deadlock(6),
    'dine.putFirst': deadlock(5),
    'last.putSecond': deadlock(6),
    'last.putFirst': deadlock(5),
  }),
  ...casesOf('barber', 'semaphores', 2, 1, {
    'barber.call': deadlock(23),
    'barber.lock': race(7),
    'barber.unlock': deadlock(13),
    'customer.ring': deadlock(11),
    'customer.lock': race(1),
    'customer.unlock': deadlock(8),
    // The customer leaves before the haircut, which no property forbids.
    'customer.wait': 'holds',
  }),
  ...casesOf('smokers', 'both', 3, 1, {
    'agent.wait': deadlock(24),
    'agent.lock': race(1),
    'agent.call': deadlock(13),
    'agent.unlock': deadlock(7),
    'smoker.tell': deadlock(16),
    'smoker.lock': race(1),
    'smoker.unlock': deadlock(13),
  }),
  ...casesOf('buffer', 'downFirst', 2, 2, {
    'produce.lock': race(2),
    'produce.down': ['BufferInBounds', 9],
    'produce.unlock': deadlock(6),
    'produce.up': deadlock(11),
    'consume.lock': race(8),
    'consume.down': ['BufferInBounds', 2],
    'consume.unlock': deadlock(15),
    'consume.up': deadlock(20),
  }),
  ...casesOf('master', 'sender', 2, 1, { 'slave.answer': deadlock(5) }),
  ...casesOf('queue', 'lock', 2, 1, { 'work.lock': race(1), 'work.unlock': deadlock(6) }),
]
