import { changeSegment, say } from '../../../engine/kernel/role.ts'
import { adding, calling, lettered, type Program, reading } from '../program.ts'
import { OUTCOME_CODES } from '../releasedCodes.ts'

const PLACES = 2

/** A semaphore tests and decrements in one atomic step, whereas a plain variable needs two steps. */
export const semaphore: Program = {
  title: 'Semaphore',
  variants: { variable: 'Plain variable', semaphore: 'Semaphore' },
  threads: { noun: 'threads', min: 3, defaultCount: 3, max: 5 },
  invariant: {
    name: 'AtMostTwoInside',
    label: 'At most two in the critical section',
    meaning: 'No more than two threads are in the critical section at the same time.',
  },
  shared: ({ variant }) => ({
    free: { kind: variant === 'variable' ? 'variable' : 'semaphore', value: PLACES, signaledBy: 'visit' },
    inside: { kind: 'tally' },
  }),
  routines({ variant, threads, rounds }) {
    const isPlain = variant === 'variable'
    return [
      {
        name: 'visit',
        signature: 'visit()',
        threads: lettered(threads),
        rounds,
        lines: {
          look: isPlain && {
            text: 'if free ≤ 0: return',
            access: reading('free'),
            test: { holds: (_, { value }) => value <= 0, otherwise: 'take' },
            goto: 'end',
          },
          take: isPlain && { text: 'free = free − 1', access: adding('free', -1) },
          down: !isPlain && calling('down', 'free'),
          enter: {
            text: 'enter critical section',
            access: adding('inside', 1),
            says: (_, { value }) =>
              say`enters the critical section, which now contains ${changeSegment(value === 1 ? '1 thread' : `${value} threads`)}`,
            violation: (_, { value }) => value > PLACES && 'tooManyInside',
          },
          leave: {
            text: 'leave critical section',
            access: adding('inside', -1),
            says: (_, { value }) =>
              say`leaves the critical section, which now contains ${changeSegment(value === 1 ? '1 thread' : `${value} threads`)}`,
          },
          give: isPlain && { text: 'free = free + 1', access: adding('free', 1) },
          up: !isPlain && calling('up', 'free'),
        },
      },
    ]
  },
  outcome: (_, wrong) => wrong ?? OUTCOME_CODES.withinCapacity,
}
