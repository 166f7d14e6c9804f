import { createRecord } from '../../../engine/text/collections.ts'
import {
  createMemoryAccessGetter,
  createSynchronizationCallLine,
  LOCK_MUTEX_LINE,
  numberedThreadNames,
  type ProgramLine,
  type ThreadProgram,
  type ThreadRoutine,
  UNLOCK_MUTEX_LINE,
} from '../program.ts'

const INGREDIENTS = ['tobacco', 'paper', 'matches'] as const

/**
 * Returns the first or second ingredient that smoker `i` lacks. Smoker 1 has tobacco, so it lacks paper and matches.
 */
const missingIngredient = (i: number, which: 0 | 1) => INGREDIENTS[(i + which) % 3] as string
const missingPair = (i: number) => [missingIngredient(i, 0), missingIngredient(i, 1)]
/** The agent serves the smokers in round-robin order. */
const smokerInRound = (round: number) => (round % 3) + 1

const smoke: ProgramLine = {
  text: 'smoke',
  fact: () => ({ kind: 'smoked' }),
}

const putIngredient = (text: string, which: 0 | 1): ProgramLine => ({
  text,
  access: ({ round }) => ({ op: 'up', on: missingIngredient(smokerInRound(round), which) }),
})

const takeIngredient = (text: string, which: 0 | 1): ProgramLine => ({
  text,
  access: ({ i }) => ({ op: 'down', on: missingIngredient(i, which) }),
})

const ONE_BY_ONE: Readonly<Record<'agent' | 'smoker', ThreadRoutine['lines']>> = {
  agent: {
    first: putIngredient('up(first ingredient)', 0),
    second: putIngredient('up(second ingredient)', 1),
    wait: createSynchronizationCallLine('down', 'smoked'),
  },
  smoker: {
    first: takeIngredient('down(first missing ingredient)', 0),
    second: takeIngredient('down(second missing ingredient)', 1),
    smoke,
    tell: createSynchronizationCallLine('up', 'smoked'),
  },
}

/**
 * The variant in which a smoker takes both ingredients at once. The shared variable `table` holds the number of the
 * smoker who needs the current pair of ingredients.
 */
const BOTH: typeof ONE_BY_ONE = {
  agent: {
    lock: LOCK_MUTEX_LINE,
    lay: {
      text: 'table = next pair',
      access: ({ round }) => ({ op: 'write', on: 'table', value: smokerInRound(round) }),
      fact: (_, { value }) => ({ kind: 'ingredientsLaid', pair: value, ingredients: missingPair(value) }),
    },
    call: createSynchronizationCallLine('broadcast', 'laid'),
    unlock: UNLOCK_MUTEX_LINE,
    wait: createSynchronizationCallLine('down', 'smoked'),
  },
  smoker: {
    lock: LOCK_MUTEX_LINE,
    look: {
      text: 'while table ≠ pair i',
      access: createMemoryAccessGetter('read', 'table'),
      test: { holds: ({ i }, { value }) => value !== i, otherwise: 'take' },
    },
    wait: { text: '  wait(laid, m)', access: createMemoryAccessGetter('wait', 'laid'), goto: 'look' },
    take: {
      text: 'table = 0',
      access: () => ({ op: 'write', on: 'table', value: 0 }),
      fact: ({ i }) => ({ kind: 'ingredientsTaken', ingredients: missingPair(i) }),
    },
    unlock: UNLOCK_MUTEX_LINE,
    smoke,
    tell: createSynchronizationCallLine('up', 'smoked'),
  },
}

/**
 * The cigarette smokers problem (Patil, 1971): each smoker needs two ingredients from the table, and taking them one at
 * a time can deadlock.
 */
export const cigaretteSmokersProgram: ThreadProgram = {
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
      : createRecord(INGREDIENTS, () => ({ kind: 'semaphore', signaledBy: 'agent' }))),
    smoked: { kind: 'semaphore', signaledBy: 'smoker' },
  }),
  routines({ variant, rounds }) {
    const { agent, smoker } = variant === 'both' ? BOTH : ONE_BY_ONE
    return [
      { name: 'agent', signature: 'agent()', threads: ['A'], rounds: 3 * rounds, lines: agent },
      { name: 'smoker', signature: 'smoker(i)', threads: numberedThreadNames('S', 3), rounds, lines: smoker },
    ]
  },
  outcome: 'allSmoked',
}
