import {
  createAtomicAddAccessGetter,
  createSynchronizationCallLine,
  LOCK_MUTEX_LINE,
  numberedThreadNames,
  type ThreadProgram,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

const SLOTS = 2

/** Producers and consumers that share a bounded buffer. */
export const boundedBufferProgram: ThreadProgram = {
  title: 'Producer-consumer',
  variants: { lockFirst: 'lock() before down()', downFirst: 'down() before lock()' },
  threads: { noun: 'pairs', singular: 'pair', min: 1, defaultCount: 1, max: 2 },
  invariant: {
    name: 'BufferInBounds',
    label: 'No overflow or underflow',
    violationLabel: 'The buffer overflowed or underflowed',
    meaning: 'No producer adds to a full buffer, and no consumer takes from an empty buffer.',
  },
  shared: () => ({
    slots: { kind: 'semaphore', value: SLOTS, signaledBy: 'consume' },
    buffer: { kind: 'variable' },
    m: { kind: 'lock' },
    items: { kind: 'semaphore', signaledBy: 'produce' },
  }),
  routines({ variant, threads, rounds }) {
    const lock = LOCK_MUTEX_LINE
    const entry = (on: string) =>
      variant === 'lockFirst'
        ? { lock, down: createSynchronizationCallLine('down', on) }
        : { down: createSynchronizationCallLine('down', on), lock }
    return [
      {
        name: 'produce',
        signature: 'producer()',
        threads: numberedThreadNames('P', threads),
        rounds,
        lines: {
          ...entry('slots'),
          put: {
            text: 'add an item to buffer',
            access: createAtomicAddAccessGetter('buffer', 1),
            fact: (_, { value }) => ({ kind: 'bufferChanged', isAdded: true, count: value, capacity: SLOTS }),
            violation: (_, { value }) => value > SLOTS && 'bufferOverflow',
          },
          unlock: UNLOCK_MUTEX_LINE,
          up: createSynchronizationCallLine('up', 'items'),
        },
      },
      {
        name: 'consume',
        signature: 'consumer()',
        threads: numberedThreadNames('C', threads),
        rounds,
        lines: {
          ...entry('items'),
          take: {
            text: 'take an item from buffer',
            access: createAtomicAddAccessGetter('buffer', -1),
            fact: (_, { value }) => ({ kind: 'bufferChanged', isAdded: false, count: value, capacity: SLOTS }),
            violation: (_, { value }) => value < 0 && 'bufferUnderflow',
          },
          unlock: UNLOCK_MUTEX_LINE,
          up: createSynchronizationCallLine('up', 'slots'),
        },
      },
    ]
  },
  outcome: 'allItemsConsumed',
}
