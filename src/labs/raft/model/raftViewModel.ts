import { greatest } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { raftServersOf } from '../../../protocols/raft/cluster.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import { latestClusterConfiguration, logIncludingSnapshot, votersInConfiguration } from '../../../protocols/raft/log.ts'
import { isSameLogEntry } from '../../../protocols/raft/longLogs.ts'
import type { RaftLogEntry, RaftNodeState, RaftServerState, RaftTimer } from '../../../protocols/raft/state.ts'

/** The data needed to draw one server. */
export type RaftServerViewModel = RaftViewModel['servers'][number]

/** A server's role, or the reason why it does not participate. */
export type RaftDisplayedRole = RaftServerState['role'] | 'nonmember' | 'stopped' | 'crashed'

export function getRaftDisplayedRole({ s, isUp, isMember }: RaftServerViewModel): RaftDisplayedRole {
  if (!isUp) return s.isPaused ? 'stopped' : 'crashed'
  return s.role === 'follower' && !isMember ? 'nonmember' : s.role
}

export type RaftViewModel = ReturnType<typeof buildRaftViewModel>

/** Returns how many leading entries of `old` are still in `log`, and the entries after them. */
function compareLogs(old: RaftServerState, log: readonly RaftLogEntry[]) {
  const entries = logIncludingSnapshot(old)
  const differs = entries.findIndex((entry, i) => !isSameLogEntry(entry, log[i]))
  const unchangedCount = differs < 0 ? entries.length : differs
  return { unchangedCount, deleted: entries.slice(unchangedCount) }
}

/** @param sinceStep the step that the reader saw last, if several events have happened since then */
export function buildRaftViewModel(frame: Frame<RaftNodeState>, config: RaftConfig, sinceStep?: number) {
  const { last, timers, now_us } = frame
  const servers = raftServersOf(frame).map(([name, s]) => {
    const before = last?.node === name ? ((last.before as RaftServerState | undefined) ?? s) : s
    const log = logIncludingSnapshot(s)
    const lastChange = compareLogs(before, log)
    // The last event can delete an entry that did not exist yet at the earlier step.
    const earlier =
      sinceStep === undefined || lastChange.deleted.length > 0 ? undefined : frame.recording.stateAt(name, sinceStep)
    const configuration = latestClusterConfiguration(s, config.servers)
    const isUp = isNodeUp(frame, name)
    const due = timers.findLast(({ node, timer }) => isUp && node === name && (timer as RaftTimer).kind === 'election')
    const ms = ((due?.dueAt_us ?? 0) - now_us) / 1000
    return {
      name,
      s,
      isUp,
      /** The whole log, including the entries that the snapshot has replaced. */
      log,
      ...(earlier ? compareLogs(earlier as RaftServerState, log) : lastChange),
      committedBefore: before.commitIndex,
      /** Whether the last step changed the server's role, term or vote. */
      hasNewStatus: before.role !== s.role || before.currentTerm !== s.currentTerm || before.votedFor !== s.votedFor,
      configuration,
      isMember: votersInConfiguration(configuration).includes(name),
      /**
       * The time until the election timeout, or undefined if no election timer is running. `part` is this time as a
       * fraction of the longest possible timeout, and is drawn as an arc around the server.
       */
      timeLeft: due && { ms: Math.ceil(ms), part: ms / (config.timeout_ms + config.spread_ms) },
    }
  })
  return { frame, config, servers, longestLogLength: maxOverItems(servers, ({ log }) => log.length) }
}

/**
 * Returns the nextIndex of each follower whose log the newest leader is repairing: the leader has lowered the index
 * from its first guess, and has not heard of a match yet.
 */
export function findLoweredNextIndices({ servers }: RaftViewModel): Map<Address, number> {
  const live = servers.filter(({ isUp }) => isUp)
  const leaders = live.filter(({ s }) => s.role === 'leader')
  const leader = greatest(leaders, ({ s }) => s.currentTerm)
  if (!leader) return new Map()
  const { currentTerm, nextIndex, matchIndex } = leader.s
  const firstGuess = leader.log.filter(({ term }) => term < currentTerm).length + 1
  return new Map(
    live.flatMap(({ name }) => {
      const index = nextIndex[name] ?? firstGuess
      return index < firstGuess && !matchIndex[name] ? [[name, index]] : []
    }),
  )
}

/**
 * Leaves out the clients that have played no part yet. The action bar can still send their requests.
 *
 * @param hasClientColumn if set, the first client stays until a request is sent, so that the column is not empty.
 */
export function listRaftClientsToDraw(
  { frame, config: { clients } }: RaftViewModel,
  hasClientColumn: boolean,
  chosen?: Address,
): string[] {
  // During a partition, a client's side decides which servers it can reach.
  if (clients.length === 1 || frame.networkPartition) return [...clients]
  const senders =
    hasClientColumn && frame.operations.length === 0 ? [clients[0]] : frame.operations.map(({ node }) => node)
  return clients.filter((name) => senders.includes(name) || name === chosen || !isNodeUp(frame, name))
}
