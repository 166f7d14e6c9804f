import { holdsUnless, NOT_APPLICABLE, propertySuite } from '../../engine/explore/property.ts'
import { PROGRAMS } from './code.ts'
import type { ProgramName } from './config.ts'
import type { ThreadsState } from './state.ts'
import { Survey } from './survey.ts'

const PROMISES = Object.values(PROGRAMS).flatMap(({ promise }) => promise ?? [])

export const threadsProperties = propertySuite<ThreadsState, Survey>(
  (world) => new Survey(world),
  [
    ...PROMISES.map((promise) => ({
      ...promise,
      kind: 'always' as const,
      check: (survey: Survey) =>
        survey.code.program.promise === promise ? holdsUnless(survey.wrongdoers) : NOT_APPLICABLE,
    })),
    {
      name: 'NoDeadlock',
      label: 'No deadlock',
      kind: 'always',
      meaning:
        'Threads never wait for each other’s locks in a cycle, and at least one thread can run while work remains.',
      check: ({ deadlocked }) => holdsUnless(deadlocked),
    },
    {
      name: 'NoLivelock',
      label: 'No livelock',
      kind: 'always',
      meaning: 'The threads never all back off and retry without any of them making progress.',
      check: ({ livelocked }) => holdsUnless(livelocked),
    },
    {
      name: 'NoRace',
      label: 'No data race',
      kind: 'always',
      meaning: 'No thread is about to write a shared variable that another thread is about to read or write.',
      check: ({ race }) => holdsUnless(race?.threads ?? []),
    },
    {
      name: 'AllFinish',
      label: 'All threads finish',
      kind: 'eventually',
      meaning: 'Every thread that was not killed has finished its work, or is idle because no work is left.',
      check: ({ busy }) => holdsUnless(busy),
    },
  ],
)

/** What the other programs promise. */
export const foreignProperties = (program: ProgramName): string[] =>
  PROMISES.filter((promise) => promise !== PROGRAMS[program].promise).map(({ name }) => name)
