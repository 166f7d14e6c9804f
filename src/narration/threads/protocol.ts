import { threadsProtocol } from '../../protocols/threads/protocol.ts'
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
  explainCrash: (name) => say`Thread ${nodeInSentence(name)} is killed. Any locks that it holds are never released`,
  describeEvent: ({ kind, node: name, from }) =>
    kind === 'timer' || (kind === 'message' && from === SHARED_MEMORY_ADDRESS) ? `${name} runs a line` : undefined,
})
