import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import {
  findRaftLeader,
  hasLiveRaftNodeWithFrozenTimers,
  raftServersOf,
  serversConnectedToMajority,
} from '../../protocols/raft/cluster.ts'
import type { RaftFact } from '../../protocols/raft/facts.ts'
import { isRaftHeartbeat, raftProtocol } from '../../protocols/raft/protocol.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { createFactNarration, withNarration } from '../createFactNarration.ts'
import { HEAL_NETWORK_REMEDY } from '../explanation.ts'
import { nodeInSentence, say } from '../sentence.ts'
import { raftClientSentences } from './clientSentences.ts'
import { raftElectionSentences } from './electionSentences.ts'
import { raftTimelineMarks } from './milestones.ts'
import { raftReplicationSentences } from './replicationSentences.ts'
import { raftServerSentences } from './serverSentences.ts'
import { raftStory } from './story/raftStory.ts'

export const narratedRaftProtocol = withNarration(raftProtocol, {
  facts: createFactNarration<RaftFact, string>(
    { ...raftElectionSentences, ...raftReplicationSentences, ...raftServerSentences, ...raftClientSentences },
    raftTimelineMarks,
  ),
  stuck: explainMissingRaftLeader,
  story: raftStory,
  isLossRoutine: isRaftHeartbeat,
  explainCrash: (name, world) =>
    world.state(name)?.role === 'leader'
      ? say`Leader ${nodeInSentence(name)} crashes. The other servers are not told; they can only notice that its heartbeats stop`
      : undefined,
})

/** Explains why a run ended without a leader, and suggests a remedy. */
function explainMissingRaftLeader(world: World<RaftNodeState>): BlockedWorkExplanation[] {
  if (findRaftLeader(world)) return []
  const down = raftServersOf(world).filter(([name]) => !isNodeUp(world, name))
  if (serversConnectedToMajority(world).length > 0) {
    const remedy = hasLiveRaftNodeWithFrozenTimers(world)
      ? { label: 'Unfreeze timers', actions: [{ do: 'release' }] }
      : { label: 'Wait 1 second', actions: [{ do: 'advance', seconds: 1 }] }
    return [{ says: say`No server has won an election yet`, remedy }]
  }
  const remedy = world.networkPartition
    ? HEAL_NETWORK_REMEDY
    : { label: 'Recover all servers', actions: down.map(([node]) => ({ do: 'recover', node })) }
  return [{ says: say`Too few servers can reach each other to form a majority, so no entry can be committed`, remedy }]
}
