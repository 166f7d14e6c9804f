import * as v from 'valibot'
import { Kernel } from '../../engine/kernel/kernel.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { type RaftConfig, raftConfigSchema } from '../../protocols/raft/config.ts'
import { raftInitialNodes } from '../../protocols/raft/population.ts'
import { raftBehavior } from '../../protocols/raft/protocol.ts'
import type { RaftCommand, RaftMessage, RaftState, RaftTimer } from '../../protocols/raft/state.ts'
import { numberOf, type Parameter, type Values } from '../experiment.ts'
import { amount } from '../parameters.ts'

export type Cluster = Kernel<RaftState, RaftMessage, RaftTimer, RaftCommand>

/**
 * The paper gives only the total, a broadcast time of about 15 ms. This breakdown was chosen to match its figure 16.
 */
export const FITTED = { delay_ms: 2.25, jitter_ms: 0.5, disk_ms: 10 } as const

export const timing = (spread_ms: number): readonly Parameter[] => [
  amount('timeout_ms', 'Minimum election timeout. The heartbeat interval is half of this time.', 150, 1000, 5),
  amount('spread_ms', 'Maximum random time that is added to each election timeout.', spread_ms, 1000),
  amount('delay_ms', 'Minimum one-way message delay.', FITTED.delay_ms, 100, 0.01),
  amount('jitter_ms', 'Maximum random time that is added to each message delay.', FITTED.jitter_ms, 100),
  amount('disk_ms', 'Time to write a vote or log entries to disk before replying.', FITTED.disk_ms, 100),
]

export const serverNames = (values: Values): string[] =>
  Array.from({ length: numberOf(values, 'servers') }, (_, i) => `S${i + 1}`)

/** Returns a function that creates a running cluster for a seed. The cluster uses the same roles as the Raft lab. */
export function clustersOf(values: Values, more: Partial<RaftConfig>): (seed: number) => Cluster {
  const { timeout_ms, spread_ms, disk_ms } = values
  const config = v.parse(raftConfigSchema, {
    servers: serverNames(values),
    timeout_ms,
    spread_ms,
    disk_ms,
    ...more,
  })
  const min = numberOf(values, 'delay_ms')
  const latency_ms = { kind: 'uniform', min, max: min + numberOf(values, 'jitter_ms') } as const
  const roles = raftBehavior(config)
  return (seed) => {
    const cluster = new Kernel(roles, { latency_ms, loss: 0, duplication: 0 }, seed)
    for (const [name, state] of raftInitialNodes(config)) cluster.addNode(name, state)
    for (const node of config.servers) cluster.execute({ do: 'command', node, command: { do: 'start' } })
    return cluster
  }
}

/** Runs the cluster until the given time, or until the condition holds. Returns whether the condition holds. */
export function runUntil(cluster: Cluster, time_us: Microseconds, isSo = () => false): boolean {
  while (!isSo()) {
    if (cluster.nextDue_us > time_us) {
      cluster.advanceTo(time_us)
      return false
    }
    cluster.step()
  }
  return true
}
