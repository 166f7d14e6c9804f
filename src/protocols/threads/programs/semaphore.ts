import {
  alphabeticThreadNames,
  createAtomicAddAccessGetter,
  createMemoryAccessGetter,
  createSynchronizationCallLine,
  type ThreadProgram,
} from '../program.ts'

const CAPACITY = 2

/** A semaphore tests and decrements in one atomic step, whereas a plain variable needs two steps. */
export const semaphoreProgram: ThreadProgram = {
  title: 'Semaphore',
  variants: { variable: 'Plain variable', semaphore: 'Semaphore' },
  threads: { noun: 'threads', min: 3, defaultCount: 3, max: 5 },
  invariant: {
    name: 'AtMostTwoInside',
    label: 'At most two in the critical section',
    violationLabel: 'More than two threads are in the critical section',
    meaning: 'No more than two threads are in the critical section at the same time.',
  },
  shared: ({ variant }) => ({
    free: { kind: variant === 'variable' ? 'variable' : 'semaphore', value: CAPACITY, signaledBy: 'visit' },
    inside: { kind: 'tally' },
  }),
  routines({ variant, threads, rounds }) {
    const isPlain = variant === 'variable'
    return [
      {
        name: 'visit',
        signature: 'visit()',
        threads: alphabeticThreadNames(threads),
        rounds,
        lines: {
          look: isPlain && {
            text: 'if free ≤ 0: return',
            access: createMemoryAccessGetter('read', 'free'),
            test: { holds: (_, { value }) => value <= 0, otherwise: 'take' },
            goto: 'end',
          },
          take: isPlain && { text: 'free = free − 1', access: createAtomicAddAccessGetter('free', -1) },
          down: !isPlain && createSynchronizationCallLine('down', 'free'),
          enter: {
            text: 'enter critical section',
            access: createAtomicAddAccessGetter('inside', 1),
            fact: (_, { value }) => ({ kind: 'criticalSectionCrossed', isEntry: true, count: value }),
            violation: (_, { value }) => value > CAPACITY && 'tooManyInside',
          },
          leave: {
            text: 'leave critical section',
            access: createAtomicAddAccessGetter('inside', -1),
            fact: (_, { value }) => ({ kind: 'criticalSectionCrossed', isEntry: false, count: value }),
          },
          give: isPlain && { text: 'free = free + 1', access: createAtomicAddAccessGetter('free', 1) },
          up: !isPlain && createSynchronizationCallLine('up', 'free'),
        },
      },
    ]
  },
  outcome: 'withinCapacity',
}
