import {
  alphabeticThreadNames,
  createMemoryAccessGetter,
  LOCK_MUTEX_LINE,
  type ThreadProgram,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

/** Threads increment a shared counter. Without a lock, an update can be lost. */
export const sharedCounterProgram: ThreadProgram = {
  title: 'Shared counter',
  variants: { plain: 'No lock', lock: 'With a lock' },
  threads: { noun: 'threads', min: 2, defaultCount: 2, max: 4 },
  invariant: {
    name: 'NoLostUpdate',
    label: 'No update is lost',
    violationLabel: 'An update is lost',
    meaning: 'Every write increases the counter by 1, so no increment is overwritten.',
  },
  shared: ({ variant }) => ({ counter: { kind: 'variable' }, ...(variant === 'lock' && { m: { kind: 'lock' } }) }),
  routines: ({ variant, threads, rounds }) => [
    {
      name: 'add',
      signature: 'add_one()',
      threads: alphabeticThreadNames(threads),
      rounds,
      lines: {
        lock: variant === 'lock' && LOCK_MUTEX_LINE,
        read: {
          text: 'r = counter',
          access: createMemoryAccessGetter('read', 'counter'),
          sets: (_, { value }) => ({ r: value }),
        },
        add: {
          text: 'r = r + 1',
          sets: ({ locals: { r = 0 } }) => ({ r: r + 1 }),
          fact: ({ locals: { r = 0 } }) => ({ kind: 'localIncremented', value: r }),
        },
        write: {
          text: 'counter = r',
          access: ({ locals: { r = 0 } }) => ({ op: 'write', on: 'counter', value: r }),
          violation: (_, { before, value }) => value <= before && 'lostUpdate',
        },
        unlock: variant === 'lock' && UNLOCK_MUTEX_LINE,
      },
    },
  ],
  outcome: (cells) => ({ kind: 'counter', count: cells.counter?.value ?? 0 }),
}
