import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { raftServersOf } from '../../../protocols/raft/cluster.ts'
import type { RaftConfig } from '../../../protocols/raft/config.ts'
import { latestClusterConfiguration, logIncludingSnapshot, votersInConfiguration } from '../../../protocols/raft/log.ts'
import { isSameLogEntry } from '../../../protocols/raft/longLogs.ts'
import type { RaftNodeState, RaftServerState, RaftTimer } from '../../../protocols/raft/state.ts'

/** The data needed to draw one server. */
export type RaftServerViewModel = RaftViewModel['servers'][number]

/** A server's role, or the reason why it does not participate. */
export type RaftDisplayedRole = RaftServerState['role'] | 'nonmember' | 'stopped' | 'crashed'

export function getRaftDisplayedRole({ s, isUp, isMember }: RaftServerViewModel): RaftDisplayedRole {
  if (!isUp) return s.isPaused ? 'stopped' : 'crashed'
  return s.role === 'follower' && !isMember ? 'nonmember' : s.role
}

export type RaftViewModel = ReturnType<typeof buildRaftViewModel>

export function buildRaftViewModel(frame: Frame<RaftNodeState>, config: RaftConfig) {
  const { last, timers, now_us } = frame
  const servers = raftServersOf(frame).map(([name, s]) => {
    const before = last?.node === name ? ((last.before as RaftServerState | undefined) ?? s) : s
    const [log, old] = [logIncludingSnapshot(s), logIncludingSnapshot(before)]
    const differs = old.findIndex((entry, i) => !isSameLogEntry(entry, log[i]))
    const unchangedCount = differs < 0 ? old.length : differs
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
      /**
       * The number of leading entries that the last step did not change. The step removed the later entries of the old
       * log, which are in `deleted`.
       */
      unchangedCount,
      deleted: old.slice(unchangedCount),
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
