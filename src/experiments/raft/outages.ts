import { RandomStream } from '../../engine/kernel/random.ts'
import { fromMilliseconds, fromSeconds, type Microseconds } from '../../engine/kernel/time.ts'
import { findRaftLeader, serversReachingMajority } from '../../protocols/raft/cluster.ts'
import type { RaftRequestOutcome } from '../../protocols/raft/state.ts'
import { numberOf, type Values } from '../experiment.ts'
import { type Cluster, clustersOf, runUntil, serverNames } from './cluster.ts'

const CLIENT = 'A'
const PUT = { do: 'request', asked: { do: 'put', key: 'x', value: '1' }, via: null } as const
/** This many attempts let a client try every server of the largest cluster before its deadline. */
const TRIES = 10
/** The request is sent after this many maximum election timeouts, so that the initial election is not measured. */
const WARM_UP = 5

/** The state of the cluster when a request was sent, and the request's latency if it was served. */
export interface Probe {
  readonly hasMajority: boolean
  readonly hasLeader: boolean
  readonly time_ms: number | undefined
}

/** Returns a function that sends one put to a new cluster, so that all requests are independent trials. */
export function probes(values: Values): () => Probe {
  const of = (name: string) => numberOf(values, name)
  const clusterOf = clustersOf(values, { clients: [CLIENT], retry_ms: of('patience_ms') / TRIES })
  const random = new RandomStream(of('seed'), 'workload')
  const sent_us = fromMilliseconds(WARM_UP * (of('timeout_ms') + of('spread_ms')))
  return () => {
    const cluster = clusterOf(random.below(2 ** 31))
    const run = withOutages(cluster, values, random)
    run(sent_us)
    const found = {
      hasMajority: serversReachingMajority(cluster).length > 0,
      hasLeader: findRaftLeader(cluster) !== undefined,
    }
    cluster.execute({ do: 'command', node: CLIENT, command: PUT })
    const isServed = run(
      sent_us + fromMilliseconds(of('patience_ms')),
      () => (cluster.operations[0]?.result as RaftRequestOutcome | undefined)?.status === 'ok',
    )
    return { ...found, time_ms: isServed ? (cluster.now_us - sent_us) / 1000 : undefined }
  }
}

/**
 * Returns a variant of `runClusterUntil` in which servers crash and recover after exponentially distributed times.
 * Their initial status is drawn from the steady state.
 */
function withOutages(
  cluster: Cluster,
  values: Values,
  random: RandomStream,
): (time_us: Microseconds, isSo?: () => boolean) => boolean {
  const [down, repair_s] = [numberOf(values, 'down'), numberOf(values, 'repair_s')]
  const isUp = (node: string) => cluster.status(node) === 'up'
  const nextTurn = (node: string) => {
    const mean_s = isUp(node) ? (repair_s * (1 - down)) / down : repair_s
    return down === 0 ? Number.POSITIVE_INFINITY : cluster.now_us + fromSeconds(-mean_s * Math.log(1 - random.float()))
  }
  const turns = serverNames(values).map((node) => {
    if (random.float() < down) cluster.execute({ do: 'crash', node })
    return { node, at_us: nextTurn(node) }
  })
  return (time_us, isSo) => {
    for (;;) {
      const turn = turns.reduce((a, b) => (b.at_us < a.at_us ? b : a))
      if (runUntil(cluster, Math.min(time_us, turn.at_us), isSo)) return true
      if (turn.at_us > time_us) return false
      cluster.execute({ do: isUp(turn.node) ? 'crash' : 'recover', node: turn.node })
      turn.at_us = nextTurn(turn.node)
    }
  }
}
