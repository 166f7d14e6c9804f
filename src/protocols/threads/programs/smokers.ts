import { changeSegment, say } from '../../../engine/kernel/role.ts'
import { calling, type Line, numbered, type Program, type Routine, reading } from '../program.ts'
import { OUTCOME_CODES } from '../releasedCodes.ts'

const THINGS = ['tobacco', 'paper', 'matches'] as const

/** Smoker i has the i-th ingredient and needs the two that follow it. */
const lacked = (i: number, which: 0 | 1) => THINGS[(i + which) % 3] as string
/** The agent serves the smokers in round-robin order. */
const served = (round: number) => (round % 3) + 1

const smoke: Line = { text: 'smoke', says: () => say`has all three ingredients and ${changeSegment('smokes')}` }

const ONE_BY_ONE: Readonly<Record<'agent' | 'smoker', Routine['lines']>> = {
  agent: {
    first: {
      text: 'up(first ingredient)',
      access: ({ round }) => ({ op: 'up', on: lacked(served(round), 0) }),
    },
    second: {
      text: 'up(second ingredient)',
      access: ({ round }) => ({ op: 'up', on: lacked(served(round), 1) }),
    },
    wait: calling('down', 'smoked'),
  },
  smoker: {
    first: { text: 'down(first missing ingredient)', access: ({ i }) => ({ op: 'down', on: lacked(i, 0) }) },
    second: {
      text: 'down(second missing ingredient)',
      access: ({ i }) => ({ op: 'down', on: lacked(i, 1) }),
    },
    smoke,
    tell: calling('up', 'smoked'),
  },
}

/** `table` holds the number of the smoker whose two missing ingredients are on the table. */
const BOTH: typeof ONE_BY_ONE = {
  agent: {
    lock: calling('lock', 'm'),
    lay: {
      text: 'table = next pair',
      access: ({ round }) => ({ op: 'write', on: 'table', value: served(round) }),
      says: (_, { value }) =>
        say`puts ${changeSegment(`${lacked(value, 0)} and ${lacked(value, 1)}`)} (pair ${value}) on the table`,
    },
    call: calling('broadcast', 'laid'),
    unlock: calling('unlock', 'm'),
    wait: calling('down', 'smoked'),
  },
  smoker: {
    lock: calling('lock', 'm'),
    look: {
      text: 'while table ≠ pair i',
      access: reading('table'),
      test: { holds: ({ i }, { value }) => value !== i, otherwise: 'take' },
    },
    wait: { text: '  wait(laid, m)', access: () => ({ op: 'wait', on: 'laid' }), goto: 'look' },
    take: {
      text: 'table = 0',
      access: () => ({ op: 'write', on: 'table', value: 0 }),
      says: ({ i }) => say`takes ${changeSegment(`${lacked(i, 0)} and ${lacked(i, 1)}`)} in one atomic step`,
    },
    unlock: calling('unlock', 'm'),
    smoke,
    tell: calling('up', 'smoked'),
  },
}

/** Patil's cigarette smokers. */
export const smokers: Program = {
  title: 'Cigarette smokers',
  variants: { oneByOne: 'Take one at a time', both: 'Take both at once' },
  threads: { noun: 'smokers', min: 3, defaultCount: 3, max: 3 },
  shared: ({ variant }) => ({
    ...(variant === 'both'
      ? {
          m: { kind: 'lock' },
          table: { kind: 'variable' },
          laid: { kind: 'condition', lock: 'm', signaledBy: 'agent' },
        }
      : Object.fromEntries(THINGS.map((thing) => [thing, { kind: 'semaphore', signaledBy: 'agent' }]))),
    smoked: { kind: 'semaphore', signaledBy: 'smoker' },
  }),
  routines({ variant, rounds }) {
    const { agent, smoker } = variant === 'both' ? BOTH : ONE_BY_ONE
    return [
      { name: 'agent', signature: 'agent()', threads: ['A'], rounds: 3 * rounds, lines: agent },
      { name: 'smoker', signature: 'smoker(i)', threads: numbered('S', 3), rounds, lines: smoker },
    ]
  },
  outcome: () => OUTCOME_CODES.allSmoked,
}
