import { createRecord } from '../../../engine/text/collections.ts'
import { numberedThreadNames, type ThreadLocalContext, type ThreadProgram, type ThreadRoutine } from '../program.ts'

/** Dijkstra's dining philosophers. Fork i is to the left of philosopher i. */
export const philosophersProgram: ThreadProgram = {
  title: 'Dining philosophers',
  variants: { left: 'Left fork first', oneRight: 'Lock ordering', polite: 'Release and retry' },
  threads: { noun: 'philosophers', min: 2, defaultCount: 5, max: 7 },
  lockNoun: 'fork',
  shared: ({ threads }) => createRecord(numberedThreadNames('fork ', threads), () => ({ kind: 'lock' })),
  routines({ variant, threads, rounds }) {
    const left = { text: 'fork[i]', of: ({ i }: ThreadLocalContext) => `fork ${i}` }
    const right = { text: 'fork[i+1]', of: ({ i }: ThreadLocalContext) => `fork ${(i % threads) + 1}` }
    type Fork = typeof left
    const using = (op: 'lock' | 'try' | 'unlock', fork: Fork) => (own: ThreadLocalContext) => ({ op, on: fork.of(own) })
    const meal = (first: Fork, second: Fork): ThreadRoutine['lines'] => ({
      first: { text: `lock(${first.text})`, access: using('lock', first) },
      second:
        variant === 'polite'
          ? {
              text: `if not tryLock(${second.text})`,
              access: using('try', second),
              test: { holds: (_, { value }) => value === 0, otherwise: 'eat' },
            }
          : { text: `lock(${second.text})`, access: using('lock', second) },
      yield: variant === 'polite' && {
        text: `  unlock(${first.text}); retry`,
        access: using('unlock', first),
        goto: 'first',
      },
      eat: { text: 'eat', fact: () => ({ kind: 'philosopherAte' }) },
      putSecond: { text: `unlock(${second.text})`, access: using('unlock', second), canDisable: true },
      putFirst: { text: `unlock(${first.text})`, access: using('unlock', first), canDisable: true },
    })
    const names = numberedThreadNames('P', threads)
    const leftFirst = { name: 'dine', signature: 'philosopher(i)', threads: names, rounds, lines: meal(left, right) }
    if (variant !== 'oneRight') return [leftFirst]
    const fork = (number: number): Fork => ({ text: `fork[${number}]`, of: () => `fork ${number}` })
    return [
      { ...leftFirst, threads: names.slice(0, -1) },
      {
        name: 'last',
        signature: `philosopher(${threads})`,
        threads: names.slice(-1),
        rounds,
        lines: meal(fork(1), fork(threads)),
      },
    ]
  },
  outcome: 'allAte',
}
