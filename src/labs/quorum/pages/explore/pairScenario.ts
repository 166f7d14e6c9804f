import { range } from 'd3-array'
import type { Scenario } from '../../../../engine/scenario/scenario.ts'
import { SCENARIO_SCHEMA_VERSION } from '../../../../engine/scenario/scenario.ts'
import {
  formatReplicaNamesByIndex,
  replicaIndexToName,
  replicasInBothQuorums,
  type WriteAndReadQuorumPair,
} from '../../../../experiments/quorum/quorumPair.ts'
import { QUORUM_SLIDER_DEMO_KEY as KEY } from '../../../../experiments/quorum/sliders/worstCase.ts'
import type { QuorumActionInput } from '../../../../protocols/quorum/config.ts'
import { QUORUM_LIMITS } from '../../../../protocols/quorum/config.ts'
import { formatLinkToScenarioStart } from '../../../../store/url/link.ts'

/**
 * Builds a scenario for one quorum pair. Every replica starts with v1. A put of v2 reaches exactly the write quorum,
 * because the other replicas refuse it. Then the `lost` members lose their disks, and a get reads from the read quorum.
 */
export function scenarioForQuorumPair(n: number, pair: WriteAndReadQuorumPair): Scenario<unknown, QuorumActionInput> {
  const { write, read, lost } = pair
  const nodes = range(n).map(replicaIndexToName)
  const [w, r] = [write.length, read.length]
  const both = replicasInBothQuorums(pair)
  const overlap =
    both.length === 0 ? 'The quorums do not overlap.' : `The quorums overlap in ${formatReplicaNamesByIndex(both)}.`
  const loss =
    lost.length === 0
      ? ''
      : ` ${formatReplicaNamesByIndex(lost)} ${lost.length === 1 ? 'loses its disk' : 'lose their disks'} before the read.`
  return {
    schema: SCENARIO_SCHEMA_VERSION,
    lab: 'quorum',
    title: `N = ${n}, W = ${w}, R = ${r}`,
    summary: `The write of v2 reaches ${formatReplicaNamesByIndex(write)}, and the read asks ${formatReplicaNamesByIndex(read)}.${loss} ${overlap}`,
    seed: 1,
    network: { latency_ms: 10, loss: 0, duplication: 0 },
    config: { nodes, n, w, r, placement: { [KEY]: nodes } },
    actions: [
      { do: 'put', client: 'writer', key: KEY, value: 'v1', mark: 'Write v1 to all' },
      ...nodes
        .filter((_, i) => !write.includes(i))
        .map((node): QuorumActionInput => ({ do: 'refuse', node, count: 1 })),
      { do: 'put', client: 'writer', key: KEY, value: 'v2', mark: `Write v2 to ${formatReplicaNamesByIndex(write)}` },
      ...lost.map((i): QuorumActionInput => ({ do: 'wipe', node: replicaIndexToName(i) })),
      {
        do: 'get',
        client: 'reader',
        key: KEY,
        from: read.map(replicaIndexToName),
        mark: `Read from ${formatReplicaNamesByIndex(read)}`,
      },
    ],
    expect: [],
  }
}

/** Returns the URL of the pair's scenario, or undefined if the lab cannot run that many replicas. */
export function scenarioUrlForQuorumPair(n: number, pair: WriteAndReadQuorumPair): string | undefined {
  if (n > QUORUM_LIMITS.replicas) return undefined
  const path = formatLinkToScenarioStart(scenarioForQuorumPair(n, pair))
  return path && `#${path}`
}
