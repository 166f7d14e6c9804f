import { changeSegment, say } from '../../../engine/kernel/role.ts'
import { addAccess, numberedNames, readAccess, syncCallLine, type ThreadProgram } from '../program.ts'
import { haircutsOutcomeCode, THREADS_OUTCOME_CODES } from '../releasedCodes.ts'

const CHAIRS = 2

/**
 * Dijkstra's sleeping barber. The barber misses a notification that is sent just before he sleeps, whereas a semaphore
 * stores the signal.
 */
export const barberProgram: ThreadProgram = {
  title: 'Sleeping barber',
  variants: { bell: 'Bell (notify)', semaphores: 'Semaphores' },
  threads: { noun: 'customers', singular: 'customer', min: 1, defaultCount: 3, max: 4 },
  invariant: {
    name: 'AChairEach',
    label: 'Every customer has a chair',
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
            access: readAccess('seated'),
            test: { holds: (_, { value }) => value === 0, otherwise: 'fetch' },
          },
          sleep: hasBell
            ? { text: '  wait(bell)', access: () => ({ op: 'wait', on: 'bell' }), goto: 'look', isIdle: true }
            : { text: 'down(guests)', access: () => ({ op: 'down', on: 'guests' }), isIdle: true },
          lock: !hasBell && syncCallLine('lock', 'm'),
          fetch: { text: 'seated = seated − 1', access: addAccess('seated', -1) },
          unlock: !hasBell && syncCallLine('unlock', 'm'),
          call: syncCallLine('up', 'turn'),
          cut: {
            text: 'cut hair',
            access: addAccess('cuts', 1),
            says: (_, { value }) => say`cuts a customer’s hair and completes ${changeSegment(`haircut ${value}`)}`,
          },
        },
      },
      {
        name: 'customer',
        signature: 'customer()',
        threads: numberedNames('C', threads),
        rounds,
        lines: {
          lock: !hasBell && syncCallLine('lock', 'm'),
          look: {
            text: `if seated ≥ ${CHAIRS}`,
            access: readAccess('seated'),
            test: { holds: (_, { value }) => value >= CHAIRS, otherwise: 'sit' },
          },
          leave: hasBell
            ? { text: '  leave', says: () => say`finds no free chair and leaves`, goto: 'end' }
            : { text: '  unlock(m); leave', access: () => ({ op: 'unlock', on: 'm' }), goto: 'end' },
          sit: {
            text: 'seated = seated + 1',
            access: addAccess('seated', 1),
            violation: (_, { value }) => value > CHAIRS && 'sharedChair',
          },
          ring: hasBell ? syncCallLine('notify', 'bell') : syncCallLine('up', 'guests'),
          unlock: !hasBell && syncCallLine('unlock', 'm'),
          wait: syncCallLine('down', 'turn'),
        },
      },
    ]
  },
  leftoverWork: ({ seated }) => seated?.value !== 0 && THREADS_OUTCOME_CODES.unservedCustomer,
  outcome: ({ cuts }, wrong) => wrong ?? haircutsOutcomeCode(cuts?.value ?? 0),
}
