import { createCommandInstruction } from '../../engine/kernel/instruction.ts'
import { RandomStream } from '../../engine/kernel/random.ts'
import { type Microseconds, millisecondsToMicroseconds, secondsToMicroseconds } from '../../engine/kernel/time.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { findRaftLeader, serversConnectedToMajority } from '../../protocols/raft/cluster.ts'
import type { RaftRequestOutcome } from '../../protocols/raft/state.ts'
import {
  createRaftClusterFactory,
  type RaftExperimentParameterValues,
  type RaftTestCluster,
  raftExperimentServerNames,
  runClusterUntil,
} from './cluster.ts'

const CLIENT = 'A'
const PUT = { do: 'request', asked: { do: 'put', key: 'x', value: '1' }, via: null } as const
/** The client divides its deadline into this many attempts, so that it can try every server of the largest cluster. */
const CLIENT_ATTEMPTS = 10
/** Each trial waits for this many election timeouts before it sends its request, so that the first election is over. */
const WARM_UP_TIMEOUTS = 5

type OutageValues = RaftExperimentParameterValues &
  Readonly<Record<'down' | 'repair_s' | 'patience_ms' | 'seed', number>>

/** The state of the cluster when a request was sent, and the request's latency if it was served. */
export interface AvailabilityTrialResult {
  readonly hasMajority: boolean
  readonly hasLeader: boolean
  readonly time_ms: number | undefined
}

/** Returns a function that sends one put to a new cluster, so that all requests are independent trials. */
export function createAvailabilityTrialRunner(values: OutageValues): () => AvailabilityTrialResult {
  const clusterOf = createRaftClusterFactory(values, {
    clients: [CLIENT],
    retry_ms: values.patience_ms / CLIENT_ATTEMPTS,
  })
  const random = new RandomStream(values.seed, 'workload')
  const sent_us = millisecondsToMicroseconds(WARM_UP_TIMEOUTS * (values.timeout_ms + values.spread_ms))
  return () => {
    const cluster = clusterOf(random.below(2 ** 31))
    const run = withOutages(cluster, values, random)
    run(sent_us)
    const found = {
      hasMajority: serversConnectedToMajority(cluster).length > 0,
      hasLeader: findRaftLeader(cluster) !== undefined,
    }
    cluster.execute(createCommandInstruction(CLIENT, PUT))
    const isServed = run(
      sent_us + millisecondsToMicroseconds(values.patience_ms),
      () => (cluster.operations[0]?.result as RaftRequestOutcome | undefined)?.status === 'ok',
    )
    return { ...found, time_ms: isServed ? (cluster.now_us - sent_us) / 1000 : undefined }
  }
}

/**
 * Returns a function like `runClusterUntil` that also crashes and recovers servers. Uptimes and downtimes are
 * exponentially distributed. At the start, each server is down with probability `down`, the fraction of the time that
 * it is down in the long run.
 */
function withOutages(
  cluster: RaftTestCluster,
  values: OutageValues,
  random: RandomStream,
): (time_us: Microseconds, condition?: () => boolean) => boolean {
  const { down, repair_s } = values
  const isUp = (node: string) => isNodeUp(cluster, node)
  const nextChangeTime = (node: string) => {
    const mean_s = isUp(node) ? (repair_s * (1 - down)) / down : repair_s
    return down === 0
      ? Number.POSITIVE_INFINITY
      : cluster.now_us + secondsToMicroseconds(-mean_s * Math.log(1 - random.float()))
  }
  const changes = raftExperimentServerNames(values).map((node) => {
    if (random.float() < down) cluster.execute({ do: 'crash', node })
    return { node, at_us: nextChangeTime(node) }
  })
  return (time_us, condition) => {
    for (;;) {
      const change = changes.reduce((a, b) => (b.at_us < a.at_us ? b : a))
      if (runClusterUntil(cluster, Math.min(time_us, change.at_us), condition)) return true
      if (change.at_us > time_us) return false
      cluster.execute({ do: isUp(change.node) ? 'crash' : 'recover', node: change.node })
      change.at_us = nextChangeTime(change.node)
    }
  }
}
