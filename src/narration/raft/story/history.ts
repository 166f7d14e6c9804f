import { isNodeUp, type World } from '../../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import type { Step } from '../../../engine/record/step.ts'
import { latestMembershipKnownToServer, type NamedRaftServer } from '../../../protocols/raft/cluster.ts'
import type { RaftAction, RaftConfig } from '../../../protocols/raft/config.ts'
import type { RaftFact } from '../../../protocols/raft/facts.ts'
import {
  lastLogIndex,
  lastLogTerm,
  logIncludingSnapshot,
  logTermAt,
  votersInConfiguration,
} from '../../../protocols/raft/log.ts'
import type { RaftMessage, RaftNodeState, RaftRequestId, RaftServerState } from '../../../protocols/raft/state.ts'
import type { FinishedRun, StoryValue } from '../../story/labStory.ts'
import { formatServerTallyWithNoun } from '../phrases.ts'

export type FinishedRaftRun = FinishedRun<RaftNodeState, RaftConfig, RaftFact, RaftAction>

export type RaftValue = StoryValue<FinishedRaftRun>

export type RaftServerStep = Step<RaftNodeState> & {
  readonly node: string
  readonly before: RaftServerState
  readonly after: RaftServerState
}

/** These tests compare states. Unlike facts, states are also available in a very long run. */
const EVENT_TESTS = {
  candidacy: ({ before, after }) => after.role === 'candidate' && after.currentTerm > before.currentTerm,
  election: ({ before, after }) => after.role === 'leader' && before.role !== 'leader',
  stepDown: ({ before, after }) => before.role === 'leader' && after.currentTerm > before.currentTerm,
  append: ({ before, after, input }) =>
    (input as RaftMessage | null)?.kind === 'request' && lastLogIndex(after) > lastLogIndex(before),
  commit: ({ before, after }) => after.role === 'leader' && after.commitIndex > before.commitIndex,
  truncation: ({ before, after }) =>
    after.snapshot === before.snapshot && logTermAt(after, lastLogIndex(before)) !== lastLogTerm(before),
  snapshotInstall: ({ before, after, input }) =>
    (input as RaftMessage | null)?.kind === 'installSnapshot' && after.snapshot !== before.snapshot,
} satisfies Record<string, (step: RaftServerStep) => boolean>

export type RaftEventKind = keyof typeof EVENT_TESTS

export function findRaftEvents({ recording }: FinishedRaftRun, kind: RaftEventKind): RaftServerStep[] {
  return recording.steps.filter(
    (step): step is RaftServerStep =>
      step.before !== undefined && step.before.role !== 'client' && EVENT_TESTS[kind](step as RaftServerStep),
  )
}

/** Returns the log indices of a request's entries. A leader appends every retry until it has applied the request. */
export const findLogIndicesOfRequest = (server: RaftServerState, id: RaftRequestId | undefined): number[] =>
  logIncludingSnapshot(server).flatMap(({ serial }, i) =>
    id && serial?.client === id.client && serial.seq === id.seq ? i + 1 : [],
  )

/** Returns "3 of 5 servers" for the servers that have voted for a new leader. */
export const formatVotesOfElection = ({ end }: FinishedRaftRun, { after }: RaftServerStep): string =>
  formatServerTallyWithNoun({ configuration: latestMembershipKnownToServer(end, after), servers: after.votes })

/** Returns the running voters that a server can reach, including the server itself if it is a voter. */
export const listVotersReachedBy = (world: World<RaftNodeState>, [name, state]: NamedRaftServer): string[] =>
  votersInConfiguration(latestMembershipKnownToServer(world, state)).filter(
    (voter) => isNodeUp(world, voter) && !areSeparatedByPartition(world.networkPartition, name, voter),
  )
