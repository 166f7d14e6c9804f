import { RandomStream } from '../../engine/kernel/random.ts'
import { fromMilliseconds } from '../../engine/kernel/time.ts'
import type { RaftServerState } from '../../protocols/raft/state.ts'
import { getNumberParameter, type ParameterValues } from '../experiment.ts'
import { raftClusterFactory, raftExperimentServers, runClusterUntil } from './cluster.ts'

/** A trial is stopped after this time, as in the paper. */
export const MAX_LEADERLESS_TIME_ms = 10_000

export interface LeaderCrashResult {
  readonly isElected: boolean
  readonly time_ms: number
  readonly terms: number
}

/**
 * Returns a function that runs one trial of §9.3 of the paper. The leader sends a heartbeat to all servers and crashes
 * before its next heartbeat.
 */
export function createLeaderCrashTrial(values: ParameterValues): () => LeaderCrashResult {
  const names = raftExperimentServers(values)
  const [leader, ...followers] = names as [string, ...string[]]
  const logs = Object.fromEntries(
    names.map((name, i) => [name, Array<number>(values.logs === 'equal' ? 1 : names.length - i).fill(1)]),
  )
  const clusterOf = raftClusterFactory(values, { leader, logs, term: 1 })
  const random = new RandomStream(getNumberParameter(values, 'seed'), 'workload')
  return () => {
    const cluster = clusterOf(random.below(2 ** 31))
    const servers = followers.map((name) => cluster.state(name) as RaftServerState)
    cluster.execute({ do: 'fire', node: leader, timer: { kind: 'heartbeat' } })
    // Crash the leader immediately, so that it cannot make the logs equal. The downtime is measured from the random
    // crash time below.
    cluster.execute({ do: 'crash', node: leader })
    const crash_us = random.below(fromMilliseconds(getNumberParameter(values, 'timeout_ms') / 2))
    const isElected = runClusterUntil(cluster, crash_us + fromMilliseconds(MAX_LEADERLESS_TIME_ms), () =>
      servers.some(({ role }) => role === 'leader'),
    )
    return {
      isElected,
      time_ms: (cluster.now_us - crash_us) / 1000,
      terms: Math.max(...servers.map(({ currentTerm }) => currentTerm)) - 1,
    }
  }
}
