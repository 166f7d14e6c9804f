import { type MutationCase, resultOf, scenarioOf, violatedInRun } from './support.ts'

const NODES = [4, 36, 21, 52, 12, 43, 29, 60]
const small = (overlay: string, actions, more = {}) =>
  scenarioOf('overlays', { overlay, bits: 6, nodes: NODES, k: 2, leaves: 4, ...more }, actions)
const join = (node: number) => ({ do: 'join', node, via: 4 })
const crash = { do: 'crash', node: 21 }
const repair = { do: 'maintain', rounds: 1 }

export const overlayCases: readonly MutationCase[] = [
  violatedInRun('split.update', small('can', [join(27)]), 'NeighboursAgree'),
  violatedInRun('repair.takeover', small('can', [crash, repair]), 'ZonesTile'),
  violatedInRun('join.announce', small('pastry', [join(27)]), 'LeafSetsRight'),
  violatedInRun('repair.forget', small('pastry', [crash, repair]), 'NoDeadEntries'),
  violatedInRun('publish.pointer', small('tapestry', [{ do: 'put', from: 4, key: 20, value: 'V' }]), 'KeysAtOwners'),
  violatedInRun(
    'insert.multicast',
    small('tapestry', [join(27)], { nodes: [4, 8, 12, 36], backups: 0 }),
    'NoFalseHoles',
  ),
  violatedInRun('join.refresh', small('kademlia', [join(5)]), 'BucketsCover'),
  violatedInRun(
    'seen.relax',
    small(
      'kademlia',
      [40, 32].map((node) => ({ do: 'join', node, via: 1 })),
      { nodes: [1, 60, 62], keys: { 0: 'V' } },
    ),
    'KeysReplicated',
  ),
  {
    mutation: 'route.retry',
    scenario: small('pastry', [crash, { do: 'lookup', from: 36, key: 22 }]),
    observe: (scenario) => ({ owner: resultOf(scenario).operations[0].owner }),
    intact: { owner: 29 },
    mutated: { owner: null },
  },
]
