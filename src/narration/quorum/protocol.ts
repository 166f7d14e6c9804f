import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import type { QuorumFact } from '../../protocols/quorum/facts.ts'
import { findPutByVersion, type QuorumOperationVerdict } from '../../protocols/quorum/invariants/checkOperation.ts'
import { didLastResultBreakLinearizability } from '../../protocols/quorum/invariants/linearizability.ts'
import type { QuorumRequest } from '../../protocols/quorum/messages.ts'
import { quorumProtocol } from '../../protocols/quorum/protocol.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { say, wrongValueInSentence } from '../sentence.ts'
import { antiEntropySentences } from './antiEntropySentences.ts'
import { quorumClientSentences } from './clientSentences.ts'
import { leaderBasedReplicationSentences } from './leaderSentences.ts'
import { quorumTimelineMarks } from './milestones.ts'
import { quorumReplicaSentences } from './replicaSentences.ts'
import { quorumStory } from './story/story.ts'
import { findUnfinishedQuorumWork } from './stuckWork.ts'

export const narratedQuorumProtocol = withNarration(quorumProtocol, {
  facts: createFactNarration<QuorumFact>(
    {
      ...quorumClientSentences,
      ...quorumReplicaSentences,
      ...antiEntropySentences,
      ...leaderBasedReplicationSentences,
    },
    quorumTimelineMarks,
  ),
  stuck: findUnfinishedQuorumWork,
  remark: explainWrongQuorumRead,
  story: quorumStory,
})

/**
 * Returns a clause that says why a get's result is wrong. The client cannot know this, because it sees only its own
 * messages.
 */
function explainWrongQuorumRead(operation: UserOperation, world: World): Sentence | undefined {
  const { description, judgement } = operation
  const readVerdict = (judgement as QuorumOperationVerdict | undefined)?.get
  if (readVerdict === undefined) return undefined
  if (!readVerdict.fresh) {
    const missed = findPutByVersion(readVerdict.newest, world.operations)
    return say`: ${wrongValueInSentence('a stale read')}, although the write of ${missed?.value ?? 'a newer value'} had completed`
  }
  const { key } = description as QuorumRequest
  return didLastResultBreakLinearizability(world, key)
    ? say`. This result makes the history ${wrongValueInSentence('not linearizable')}`
    : undefined
}
