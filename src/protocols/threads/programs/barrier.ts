import { createRecord } from '../../../engine/text/collections.ts'
import { createSynchronizationCallLine, numberedThreadNames, type ThreadProgram } from '../program.ts'

/** A computation in phases: each thread needs the value that its neighbor wrote in the same round. */
export const barrierProgram: ThreadProgram = {
  title: 'Barrier',
  variants: { none: 'No barrier', barrier: 'Barrier' },
  threads: { noun: 'threads', min: 2, defaultCount: 3, max: 4 },
  invariant: {
    name: 'SameRound',
    label: 'Reads see the current round’s value',
    violationLabel: 'A thread read another round’s value',
    meaning: 'Every thread reads the value that its neighbor wrote in the same round.',
  },
  shared: ({ variant, threads }) => ({
    ...createRecord(numberedThreadNames('part ', threads), () => ({ kind: 'variable' })),
    ...(variant === 'barrier' && { all: { kind: 'barrier', value: threads, signaledBy: 'phase' } }),
  }),
  routines({ variant, threads, rounds }) {
    const meet = variant === 'barrier' && { ...createSynchronizationCallLine('arrive', 'all'), text: 'barrier(all)' }
    return [
      {
        name: 'phase',
        signature: 'compute(i)',
        threads: numberedThreadNames('T', threads),
        rounds,
        lines: {
          write: {
            text: 'part[i] = round',
            access: ({ i, round }) => ({ op: 'write', on: `part ${i}`, value: round + 1 }),
          },
          meet,
          read: {
            text: 'r = part[i+1]',
            access: ({ i }) => ({ op: 'read', on: `part ${(i % threads) + 1}` }),
            sets: (_, { value }) => ({ r: value }),
            violation: ({ round }, { value }) => value !== round + 1 && (value <= round ? 'earlyRead' : 'lateRead'),
          },
          again: rounds > 1 && meet,
        },
      },
    ]
  },
  outcome: 'allPartsRead',
}
