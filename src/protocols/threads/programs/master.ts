import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type Got, type Line, numbered, type Program } from '../program.ts'
import { OUTCOME_CODES } from '../releasedCodes.ts'

/**
 * Message passing: no memory is shared, but the order of messages still matters. Worker i computes the square of i + 1.
 */
export const master: Program = {
  title: 'Master-worker',
  variants: { arrival: 'Store in reply order', sender: 'Store by worker' },
  threads: { noun: 'workers', min: 2, defaultCount: 3, max: 4 },
  invariant: {
    name: 'ResultsInPlace',
    label: 'Results are in the right slots',
    meaning: 'The master stores each result in the slot of the worker that computed it.',
  },
  shared: () => ({}),
  routines({ variant, threads, rounds }) {
    const slaves = numbered('S', threads)
    const send = (to: string, i: number): Line => ({
      text: `send(${to}, work(${i + 1}))`,
      send: () => ({ to, name: 'work', value: i + 1 }),
    })
    const receive = (i: number): Line => {
      const place = ({ from }: Got) => (variant === 'arrival' ? i : slaves.indexOf(from as string) + 1)
      return {
        text: `r[${variant === 'arrival' ? i : 'sender'}] = receive()`,
        receives: true,
        sets: (_, got) => ({ [`r${place(got)}`]: got.value }),
        says: (_, got) =>
          say`receives the result ${got.value} from ${nodeSegment(got.from as string)} and ${changeSegment(`stores it in r${place(got)}`)}`,
        violation: (_, got) => got.value !== (place(got) + 1) ** 2 && 'misplacedResult',
      }
    }
    return [
      {
        name: 'master',
        signature: 'master()',
        threads: ['M'],
        rounds,
        lines: Object.fromEntries([
          ...slaves.map((to, i) => [`send${i + 1}`, send(to, i + 1)]),
          ...slaves.map((_, i) => [`receive${i + 1}`, receive(i + 1)]),
        ]),
      },
      {
        name: 'slave',
        signature: 'worker()',
        threads: slaves,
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
  outcome: (_, wrong) => wrong ?? OUTCOME_CODES.resultsInPlace,
}
