import { keysMovedByModuloHashing } from '../../protocols/chord/keyAssignment.ts'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { defineLineChart, defineMetricCurve, fractionChartAxis, linearChartAxis, log2ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean } from '../statistics.ts'
import { buildChordTestRing, type ChordTestRing, seedOfTestRing } from './ChordTestRing.ts'
import { CHORD_SERIES_NAMES } from './seriesNames.ts'

/**
 * The number of random rings to average over. The number of moved keys depends strongly on where the new node lands.
 */
const RINGS = 40
const MAX_TOTAL_NODES = 1_000_000
/** The ring sizes in the sweep. */
const SIZES = [4, 8, 16, 32, 64, 128, 256]

/**
 * Measures how many keys move when a node is added. It compares modulo hashing (CS162 slide 8) with consistent hashing
 * (slide 9).
 */
export default defineExperiment({
  name: 'chord/keys-moved',
  title: 'Keys moved when a node joins',
  summary:
    'Measures how many keys move when a node is added. It compares modulo hashing, (key mod M) + 1 for M nodes, with consistent hashing.',
  figures: {
    modulo: 'Mean fraction of keys that move with modulo hashing.',
    consistent: 'Mean fraction of keys that move with consistent hashing.',
    theory:
      'The fraction of keys that the new node should get: 1 / (N + 1), where N is the number of nodes before the join.',
  },
  parameters: [
    defineIntegerParameter('nodes', 'Number of nodes before the new node joins.', 100, 100_000),
    defineIntegerParameter('keys', 'Number of keys. Their identifiers are random.', 10_000, 100_000),
    SEED_PARAMETER,
  ],
  charts: [
    defineLineChart(
      'Keys that move when a node is added',
      linearChartAxis('Trial (one random ring each)'),
      fractionChartAxis('Fraction of keys moved'),
      [CHORD_SERIES_NAMES.modulo, CHORD_SERIES_NAMES.consistent, CHORD_SERIES_NAMES.fairShare],
    ),
  ],
  sweeps: [
    {
      title: 'Keys moved vs. number of nodes',
      parameter: 'nodes',
      values: SIZES,
      figures: [
        defineMetricCurve('modulo', 'key mod M + 1', '(key mod M) + 1'),
        defineMetricCurve('consistent', 'consistent hashing'),
      ],
      x: log2ChartAxis('Nodes'),
      y: fractionChartAxis('Mean fraction of keys moved'),
      reference: [
        {
          name: 'N / (N + 1)',
          source: 'with modulo hashing, a key stays on its node only if its remainder does not change',
          points: SIZES.map((nodes) => [nodes, nodes / (nodes + 1)]),
        },
        {
          name: CHORD_SERIES_NAMES.fairShare,
          source: 'the new node takes an equal share of the keys',
          points: SIZES.map((nodes) => [nodes, 1 / (nodes + 1)]),
        },
      ],
      fixed: { keys: 5000 },
    },
  ],
  async run({ nodes, keys, seed }, yieldControl) {
    const modulo: number[] = []
    const consistent: number[] = []
    const rings = Math.min(RINGS, Math.ceil(MAX_TOTAL_NODES / nodes))
    for (let i = 0; i < rings; i++) {
      const ring = await buildChordTestRing(
        { variant: 'lecture', nodes: { count: nodes, placement: 'random' }, keys: { count: keys } },
        seedOfTestRing(seed, i),
        (share) => yieldControl((i + 0.8 * share) / rings),
      )
      const stored = ring.live.flatMap((id) => keysOf(ring, id))
      modulo.push(keysMovedByModuloHashing(stored, nodes, nodes + 1).length / keys)
      consistent.push(addNode(ring) / keys)
      await yieldControl((i + 1) / rings)
    }
    return {
      summary: { modulo: arithmeticMean(modulo), consistent: arithmeticMean(consistent), theory: 1 / (nodes + 1) },
      series: [
        { name: CHORD_SERIES_NAMES.modulo, points: modulo.map((share, i) => [i + 1, share]) },
        { name: CHORD_SERIES_NAMES.consistent, points: consistent.map((share, i) => [i + 1, share]) },
      ],
      reference: [
        {
          name: CHORD_SERIES_NAMES.fairShare,
          source: 'the new node takes an equal share of the keys',
          points: [
            [1, 1 / (nodes + 1)],
            [rings, 1 / (nodes + 1)],
          ],
        },
      ],
    }
  },
})

const keysOf = (ring: ChordTestRing, id: DhtId) => Object.keys(ring.stateOf(id).keys).map(Number)

/** Lets a new node join and stabilize, and returns the number of keys that it received. */
function addNode(ring: ChordTestRing): number {
  let id = ring.randomIdentifier()
  while (ring.kernel.status(id) !== undefined) id = ring.randomIdentifier()
  ring.command(id, { do: 'join', via: ring.randomNode() })
  ring.settle()
  ring.command(id, { do: 'stabilize' })
  ring.settle()
  return keysOf(ring, id).length
}
