import { createPropertySuite, holdsUnless, VERDICT_NOT_APPLICABLE } from '../../engine/explore/property.ts'
import { PROGRAMS } from './code.ts'
import type { ProgramName } from './config.ts'
import type { ThreadsState } from './state.ts'
import { Survey } from './survey.ts'

const PROMISES = Object.values(PROGRAMS).flatMap(({ invariant }) => invariant ?? [])

export const threadsProperties = createPropertySuite<ThreadsState, Survey>(
  (world) => new Survey(world),
  [
    ...PROMISES.map((promise) => ({
      ...promise,
      kind: 'always' as const,
      check: (survey: Survey) =>
        survey.code.program.invariant === promise ? holdsUnless(survey.violators) : VERDICT_NOT_APPLICABLE,
    })),
    {
      name: 'NoDeadlock',
      label: 'No deadlock',
      kind: 'always',
      meaning:
        'Threads never wait in a cycle for each other’s locks. While there is work to do, at least one thread can run.',
      check: ({ deadlocked }) => holdsUnless(deadlocked),
    },
    {
      name: 'NoLivelock',
      label: 'No livelock',
      kind: 'always',
      meaning:
        'The threads never get stuck in a loop in which they all release their locks and retry without making progress.',
      check: ({ livelocked }) => holdsUnless(livelocked),
    },
    {
      name: 'NoRace',
      label: 'No data race',
      kind: 'always',
      meaning: 'Two threads are never about to access the same shared variable at once, unless both only read it.',
      check: ({ race }) => holdsUnless(race?.threads ?? []),
    },
    {
      name: 'AllFinish',
      label: 'All threads finish',
      kind: 'eventually',
      meaning: 'Every thread has finished or has no work left to do. Killed threads are not counted.',
      check: ({ busy }) => holdsUnless(busy),
    },
  ],
)

/** Returns the names of the invariants that belong to other programs and do not apply to this one. */
export const foreignProperties = (program: ProgramName): string[] =>
  PROMISES.filter((promise) => promise !== PROGRAMS[program].invariant).map(({ name }) => name)
