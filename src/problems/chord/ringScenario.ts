import type { DhtId } from '../../protocols/dht/identifiers.ts'
import type { PracticeRing } from './ring.ts'

interface RingScenarioOptions {
  readonly title: string
  readonly ring: PracticeRing
  readonly keys?: readonly DhtId[]
  readonly actions: readonly Readonly<Record<string, unknown>>[]
}

/** Returns the scenario file of a Chord problem, without key steps. */
export function createRingScenario({ title, ring, keys = [], actions }: RingScenarioOptions): Record<string, unknown> {
  return {
    schema: 'clusterscope/1',
    lab: 'chord',
    title,
    network: { latency_ms: 10 },
    config: {
      bits: ring.bits,
      nodes: ring.nodes,
      keys: Object.fromEntries(keys.map((key) => [key, `V${key}`])),
      routing: 'finger',
    },
    actions,
  }
}

/** Returns the actions that make `node` join, and that correct all successors and predecessors. */
export function joinAndStabilizeActions(node: DhtId, predecessor: DhtId): Record<string, unknown>[] {
  return [
    { do: 'join', node, via: predecessor },
    { do: 'stabilize', node },
    { do: 'stabilize', node: predecessor },
  ]
}
