import {
  createAtomicAddAccessGetter,
  createMemoryAccessGetter,
  createSynchronizationCallLine,
  LOCK_MUTEX_LINE,
  numberedThreadNames,
  type ThreadProgram,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

const CHAIRS = 2

/**
 * Dijkstra's sleeping barber. In the buggy variant, the barber misses a notification that is sent just before he
 * sleeps. The other variant uses a semaphore, which remembers the signal.
 */
export const sleepingBarberProgram: ThreadProgram = {
  title: 'Sleeping barber',
  variants: { bell: 'Bell (notify)', semaphores: 'Semaphores' },
  threads: { noun: 'customers', singular: 'customer', min: 1, defaultCount: 3, max: 4 },
  invariant: {
    name: 'AChairEach',
    label: 'Every customer has a chair',
    violationLabel: 'A customer has no chair',
    meaning: 'The number of waiting customers never exceeds the number of chairs.',
  },
  shared: ({ variant }) => ({
    ...(variant === 'bell'
      ? { bell: { kind: 'condition', signaledBy: 'customer' } }
      : { guests: { kind: 'semaphore', signaledBy: 'customer' }, m: { kind: 'lock' } }),
    seated: { kind: 'variable' },
    turn: { kind: 'semaphore', signaledBy: 'barber' },
    cuts: { kind: 'tally' },
  }),
  routines({ variant, threads, rounds }) {
    const hasBell = variant === 'bell'
    return [
      {
        name: 'barber',
        signature: 'barber()',
        threads: ['B'],
        lines: {
          look: hasBell && {
            text: 'while seated = 0',
            access: createMemoryAccessGetter('read', 'seated'),
            test: { holds: (_, { value }) => value === 0, otherwise: 'fetch' },
          },
          sleep: hasBell
            ? { text: '  wait(bell)', access: createMemoryAccessGetter('wait', 'bell'), goto: 'look', isIdle: true }
            : { text: 'down(guests)', access: createMemoryAccessGetter('down', 'guests'), isIdle: true },
          lock: !hasBell && LOCK_MUTEX_LINE,
          fetch: { text: 'seated = seated − 1', access: createAtomicAddAccessGetter('seated', -1) },
          unlock: !hasBell && UNLOCK_MUTEX_LINE,
          call: createSynchronizationCallLine('up', 'turn'),
          cut: {
            text: 'cut hair',
            access: createAtomicAddAccessGetter('cuts', 1),
            fact: (_, { value }) => ({ kind: 'hairCut', count: value }),
          },
        },
      },
      {
        name: 'customer',
        signature: 'customer()',
        threads: numberedThreadNames('C', threads),
        rounds,
        lines: {
          lock: !hasBell && LOCK_MUTEX_LINE,
          look: {
            text: `if seated ≥ ${CHAIRS}`,
            access: createMemoryAccessGetter('read', 'seated'),
            test: { holds: (_, { value }) => value >= CHAIRS, otherwise: 'sit' },
          },
          leave: hasBell
            ? { text: '  leave', fact: () => ({ kind: 'customerLeft' }), goto: 'end' }
            : { text: '  unlock(m); leave', access: createMemoryAccessGetter('unlock', 'm'), goto: 'end' },
          sit: {
            text: 'seated = seated + 1',
            access: createAtomicAddAccessGetter('seated', 1),
            violation: (_, { value }) => value > CHAIRS && 'sharedChair',
          },
          ring: hasBell
            ? createSynchronizationCallLine('notify', 'bell')
            : createSynchronizationCallLine('up', 'guests'),
          unlock: !hasBell && UNLOCK_MUTEX_LINE,
          wait: createSynchronizationCallLine('down', 'turn'),
        },
      },
    ]
  },
  leftoverWork: ({ seated }) => seated?.value !== 0 && { kind: 'unservedCustomer' },
  outcome: ({ cuts }, violation) => (violation ? { kind: violation } : { kind: 'haircuts', count: cuts?.value ?? 0 }),
}
