import type { Address } from '../../engine/kernel/role.ts'
import { findByName } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import type { ThreadLabFact } from '../../protocols/threads/facts.ts'
import { threadsProtocol } from '../../protocols/threads/protocol.ts'
import type { ThreadViolation } from '../../protocols/threads/releasedCodes.ts'
import { ThreadsSnapshot } from '../../protocols/threads/snapshot.ts'
import { SHARED_MEMORY_ADDRESS } from '../../protocols/threads/state.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'
import { nodeInSentence, say } from '../sentence.ts'
import { THREADS_OUTCOME_TEXTS } from './outcomeText.ts'
import { threadFactSentences } from './sentences.ts'
import { threadsStory } from './story/threadsStory.ts'
import { findStuckThreads } from './stuck.ts'

const threadsMilestones = defineMilestones({
  block: (thread: Address) => `${thread} blocks`,
  violation: (violation: ThreadViolation) => capitalize(THREADS_OUTCOME_TEXTS[violation]),
})

const routine = () => 'routine' as const

const threadTimelineMarks: TimelineMarksByFactKind<ThreadLabFact> = {
  threadBlocked: (_, self) => threadsMilestones.block(self),
  violationCaused: ({ violation }) => threadsMilestones.violation(violation),
  threadStarted: routine,
  threadWoken: routine,
  accessStarted: routine,
  accessPerformed: routine,
  schedulerChanged: routine,
}

export const narratedThreadsProtocol = withNarration(threadsProtocol, {
  facts: createFactNarration(threadFactSentences, threadTimelineMarks),
  stuck: findStuckThreads,
  story: threadsStory,
  explainCrash(name, world) {
    const holds = findByName(new ThreadsSnapshot(world).threads, String(name))?.holds ?? []
    const effect =
      holds.length > 0 ? `never releases its ${holds.length > 1 ? 'locks' : 'lock'}` : 'runs no further line'
    return say`Thread ${nodeInSentence(name)} is killed, so it ${effect}`
  },
  describeEvent: ({ kind, node: name, from }) =>
    kind === 'timer' || (kind === 'message' && from === SHARED_MEMORY_ADDRESS) ? `${name} runs a line` : undefined,
})
