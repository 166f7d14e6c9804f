import {
  createPropertySuite,
  createVerdictFromViolations,
  VERDICT_NOT_APPLICABLE,
} from '../../engine/checker/property.ts'
import { namesOfItems, withoutItem } from '../../engine/text/collections.ts'
import { THREAD_PROGRAMS } from './code.ts'
import type { ThreadProgramName } from './config.ts'
import { ThreadsSnapshot } from './snapshot.ts'
import type { ThreadsNodeState } from './state.ts'

const PROGRAM_INVARIANTS = Object.values(THREAD_PROGRAMS).flatMap(({ invariant }) => invariant ?? [])

export const threadsProperties = createPropertySuite<ThreadsNodeState, ThreadsSnapshot>(
  (world) => new ThreadsSnapshot(world),
  [
    ...PROGRAM_INVARIANTS.map((invariant) => ({
      ...invariant,
      kind: 'always' as const,
      check: (snapshot: ThreadsSnapshot) =>
        snapshot.code.program.invariant === invariant
          ? createVerdictFromViolations(snapshot.violators)
          : VERDICT_NOT_APPLICABLE,
    })),
    {
      name: 'NoDeadlock',
      label: 'No deadlock',
      violationLabel: 'The threads are deadlocked',
      kind: 'always',
      meaning:
        'Threads never wait in a cycle for each other’s locks. While there is work to do, at least one thread can run. Waiting for a killed thread is not a deadlock.',
      check: ({ deadlocked }) => createVerdictFromViolations(deadlocked),
    },
    {
      name: 'NoLivelock',
      label: 'No livelock',
      violationLabel: 'Livelock: all threads retry',
      kind: 'always',
      meaning:
        'The threads never get stuck in a loop in which they all release their locks and retry without making progress.',
      check: ({ livelocked }) => createVerdictFromViolations(livelocked),
    },
    {
      name: 'NoRace',
      label: 'No data race',
      violationLabel: 'Two threads have a data race',
      kind: 'always',
      meaning: 'Two threads are never about to access the same shared variable at once, unless both only read it.',
      check: ({ race }) => createVerdictFromViolations(race?.threads ?? []),
    },
    {
      name: 'AllFinish',
      label: 'All threads finish',
      kind: 'eventually',
      meaning: 'Every thread has finished or has no work left to do. Killed threads are not counted.',
      check: ({ busy }) => createVerdictFromViolations(busy),
    },
  ],
)

/** Returns the names of the invariants that belong to other programs and do not apply to this one. */
export const inapplicableThreadInvariantNames = (program: ThreadProgramName): string[] =>
  namesOfItems(withoutItem(PROGRAM_INVARIANTS, THREAD_PROGRAMS[program].invariant))
