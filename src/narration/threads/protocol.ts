import { findByName } from '../../engine/text/collections.ts'
import { threadsProtocol } from '../../protocols/threads/protocol.ts'
import { ThreadsSnapshot } from '../../protocols/threads/snapshot.ts'
import { SHARED_MEMORY_ADDRESS } from '../../protocols/threads/state.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { nodeInSentence, say } from '../sentence.ts'
import { threadTimelineMarks } from './milestones.ts'
import { threadFactSentences } from './sentences.ts'
import { threadsStory } from './story/threadsStory.ts'
import { findStuckThreads } from './stuck.ts'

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
