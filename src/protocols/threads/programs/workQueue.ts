import { createRecord } from '../../../engine/text/collections.ts'
import {
  createMemoryAccessGetter,
  LOCK_MUTEX_LINE,
  numberedThreadNames,
  type ThreadProgram,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

const JOBS = 3

/** Workers take the next job from a shared queue until it is empty. */
export const workQueueProgram: ThreadProgram = {
  title: 'Work queue',
  variants: { plain: 'No lock', lock: 'With a lock' },
  threads: { noun: 'workers', min: 2, defaultCount: 2, max: 4 },
  invariant: {
    name: 'EachJobOnce',
    label: 'No job is done twice',
    violationLabel: 'A job was done twice',
    meaning: 'Each job in the queue is taken by only one worker.',
  },
  shared: ({ variant }) => ({
    ...(variant === 'lock' && { m: { kind: 'lock' } }),
    next: { kind: 'variable', value: 1 },
    ...createRecord(numberedThreadNames('job ', JOBS), () => ({ kind: 'tally' })),
  }),
  routines: ({ variant, threads }) => [
    {
      name: 'work',
      signature: 'worker()',
      threads: numberedThreadNames('W', threads),
      lines: {
        lock: variant === 'lock' && LOCK_MUTEX_LINE,
        read: {
          text: 'j = next',
          access: createMemoryAccessGetter('read', 'next'),
          sets: (_, { value }) => ({ j: value }),
        },
        write: { text: 'next = j + 1', access: ({ locals: { j = 0 } }) => ({ op: 'write', on: 'next', value: j + 1 }) },
        unlock: variant === 'lock' && UNLOCK_MUTEX_LINE,
        look: {
          text: `if j > ${JOBS}: stop`,
          test: { holds: ({ locals: { j = 0 } }) => j > JOBS, otherwise: 'job' },
          goto: 'exit',
          fact: ({ locals: { j = 0 } }) => ({ kind: 'jobQueueChecked', job: j, isEmpty: j > JOBS }),
        },
        job: {
          text: 'do job j; repeat',
          access: ({ locals: { j } }) => ({ op: 'add', on: `job ${j}`, value: 1 }),
          fact: ({ locals: { j = 0 } }) => ({ kind: 'jobDone', job: j }),
          violation: (_, { value }) => value > 1 && 'duplicateJob',
        },
      },
    },
  ],
  outcome: 'eachJobOnce',
}
