import { range } from 'd3-array'
import * as v from 'valibot'
import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import { Kernel } from '../../engine/kernel/kernel.ts'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { type RaftConfig, raftConfigSchema } from '../../protocols/raft/config.ts'
import { createInitialRaftNodes } from '../../protocols/raft/initialNodes.ts'
import { createRaftBehavior } from '../../protocols/raft/protocol.ts'
import type { RaftCommand, RaftMessage, RaftNodeState, RaftTimer } from '../../protocols/raft/state.ts'
import type { ParameterValuesOf } from '../defineExperiment.ts'
import { defineDecimalParameter } from '../parameters.ts'

export type RaftTestCluster = Kernel<RaftNodeState, RaftMessage, RaftTimer, RaftCommand>

/**
 * The delays that reproduce figure 16 of the Raft paper. The paper only says that a broadcast and its replies take
 * about 15 ms. We divided this time into network delay, jitter and disk time.
 */
export const RAFT_DELAYS_FITTED_TO_PAPER = { delay_ms: 2.25, jitter_ms: 0.5, disk_ms: 10 } as const

export const raftTimingParameters = (spread_ms: number) => [
  defineDecimalParameter(
    'timeout_ms',
    'Minimum election timeout. The heartbeat interval is half of this time.',
    150,
    1000,
    5,
  ),
  defineDecimalParameter('spread_ms', 'Maximum random time that is added to each election timeout.', spread_ms, 1000),
  defineDecimalParameter('delay_ms', 'Minimum one-way message delay.', RAFT_DELAYS_FITTED_TO_PAPER.delay_ms, 100, 0.01),
  defineDecimalParameter(
    'jitter_ms',
    'Maximum random time that is added to each message delay.',
    RAFT_DELAYS_FITTED_TO_PAPER.jitter_ms,
    100,
  ),
  defineDecimalParameter(
    'disk_ms',
    'Time to write a vote or log entries to disk before replying.',
    RAFT_DELAYS_FITTED_TO_PAPER.disk_ms,
    100,
  ),
]

/** The parameter values that every Raft experiment has. */
export type RaftExperimentParameterValues = ParameterValuesOf<ReturnType<typeof raftTimingParameters>> & {
  readonly servers: number
}

export const raftExperimentServerNames = (values: RaftExperimentParameterValues): string[] =>
  range(values.servers).map((i) => `S${i + 1}`)

/** Returns a function that creates a running cluster for a seed. The cluster uses the same roles as the Raft lab. */
export function createRaftClusterFactory(
  values: RaftExperimentParameterValues,
  more: Partial<RaftConfig>,
): (seed: number) => RaftTestCluster {
  const { timeout_ms, spread_ms, disk_ms } = values
  const config = v.parse(raftConfigSchema, {
    servers: raftExperimentServerNames(values),
    timeout_ms,
    spread_ms,
    disk_ms,
    ...more,
  })
  const min = values.delay_ms
  const latency_ms = { kind: 'uniform', min, max: min + values.jitter_ms } as const
  const roles = createRaftBehavior(config)
  return (seed) => {
    const cluster = new Kernel(roles, { latency_ms, loss: 0, duplication: 0 }, seed)
    for (const [name, state] of createInitialRaftNodes(config)) cluster.addNode(name, state)
    for (const node of config.servers) cluster.execute(createCommandInstruction(node, { do: 'start' }))
    return cluster
  }
}

/** Runs the cluster until the given time, or until the condition holds. Returns whether the condition holds. */
export function runClusterUntil(cluster: RaftTestCluster, time_us: Microseconds, condition = () => false): boolean {
  while (!condition()) {
    if (cluster.nextDue_us > time_us) {
      cluster.advanceTo(time_us)
      return false
    }
    cluster.step()
  }
  return true
}
