import { numberedThreadNames, type ProgramLine, type ThreadProgram, type ValueFromMemoryOrMessage } from '../program.ts'

/**
 * Message passing: no memory is shared, but the order of messages still matters. Worker i computes the square of i + 1.
 */
export const masterWorkerProgram: ThreadProgram = {
  title: 'Master-worker',
  variants: { arrival: 'Store in reply order', sender: 'Store by worker' },
  threads: { noun: 'workers', min: 2, defaultCount: 3, max: 4 },
  invariant: {
    name: 'ResultsInPlace',
    label: 'Results are in the right slots',
    violationLabel: 'A result is in the wrong slot',
    meaning: 'The master stores each result in the slot of the worker that computed it.',
  },
  shared: () => ({}),
  routines({ variant, threads, rounds }) {
    const workers = numberedThreadNames('S', threads)
    const send = (to: string, i: number): ProgramLine => ({
      text: `send(${to}, work(${i + 1}))`,
      send: () => ({ to, name: 'work', value: i + 1 }),
    })
    const receive = (i: number): ProgramLine => {
      const slotOf = ({ from }: ValueFromMemoryOrMessage) =>
        variant === 'arrival' ? i : workers.indexOf(from as string) + 1
      return {
        text: `r[${variant === 'arrival' ? i : 'sender'}] = receive()`,
        receives: true,
        sets: (_, received) => ({ [`r${slotOf(received)}`]: received.value }),
        fact: (_, received) => ({
          kind: 'resultStored',
          from: received.from as string,
          value: received.value,
          slot: slotOf(received),
        }),
        violation: (_, received) => received.value !== (slotOf(received) + 1) ** 2 && 'misplacedResult',
      }
    }
    return [
      {
        name: 'master',
        signature: 'master()',
        threads: ['M'],
        rounds,
        lines: Object.fromEntries([
          ...workers.map((to, i) => [`send${i + 1}`, send(to, i + 1)]),
          ...workers.map((_, i) => [`receive${i + 1}`, receive(i + 1)]),
        ]),
      },
      {
        name: 'slave',
        signature: 'worker()',
        threads: workers,
        rounds,
        lines: {
          receive: { text: 'x = receive()', receives: true, sets: (_, { value }) => ({ x: value }) },
          answer: {
            text: 'send(M, result(x · x))',
            send: ({ locals: { x = 0 } }) => ({ to: 'M', name: 'result', value: x * x }),
            canDisable: true,
          },
        },
      },
    ]
  },
  outcome: 'resultsInPlace',
}
