import {
  createAtomicAddAccessGetter,
  createMemoryAccessGetter,
  createSynchronizationCallLine,
  LOCK_MUTEX_LINE,
  numberedThreadNames,
  type ThreadProgram,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

/**
 * Consumers wait on a condition variable for items. As in pthreads, a notified consumer must first get the lock again.
 * By then, another consumer may have taken the item.
 */
export const conditionVariableProgram: ThreadProgram = {
  title: 'Condition variable',
  variants: { if: 'Check with if', while: 'Check with while' },
  threads: { noun: 'consumers', singular: 'consumer', min: 1, defaultCount: 2, max: 3 },
  invariant: {
    name: 'TakesWhatIsThere',
    label: 'Item count is never negative',
    violationLabel: 'The item count became negative',
    meaning: 'A consumer takes an item only if one is available.',
  },
  shared: () => ({
    m: { kind: 'lock' },
    items: { kind: 'variable' },
    filled: { kind: 'condition', lock: 'm', signaledBy: 'give' },
  }),
  routines: ({ variant, threads, rounds }) => [
    {
      name: 'give',
      signature: 'producer()',
      threads: ['G'],
      rounds: threads * rounds,
      lines: {
        lock: LOCK_MUTEX_LINE,
        put: { text: 'items = items + 1', access: createAtomicAddAccessGetter('items', 1) },
        notify: createSynchronizationCallLine('notify', 'filled'),
        unlock: UNLOCK_MUTEX_LINE,
      },
    },
    {
      name: 'take',
      signature: 'consumer()',
      threads: numberedThreadNames('T', threads),
      rounds,
      lines: {
        lock: LOCK_MUTEX_LINE,
        look: {
          text: `${variant} items ≤ 0`,
          access: createMemoryAccessGetter('read', 'items'),
          test: { holds: (_, { value }) => value <= 0, otherwise: 'take' },
        },
        wait: {
          text: '  wait(filled, m)',
          access: createMemoryAccessGetter('wait', 'filled'),
          goto: variant === 'while' ? 'look' : 'take',
        },
        take: {
          text: 'items = items − 1',
          access: createAtomicAddAccessGetter('items', -1),
          violation: (_, { value }) => value < 0 && 'missingItem',
        },
        unlock: UNLOCK_MUTEX_LINE,
      },
    },
  ],
  outcome: 'allItemsTaken',
}
