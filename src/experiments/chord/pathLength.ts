import { type Experiment, numberOf, rests } from '../experiment.ts'
import { aboveLimit } from '../parameterFault.ts'
import { count, SEED } from '../parameters.ts'
import { ascending, distribution, mean, percentile } from '../statistics.ts'
import { buildRing, ringSeed } from './ring.ts'
import { LABELS, SERIES } from './seriesNames.ts'

/** A new random ring is built after this many lookups, because small rings differ a lot from each other. */
const LOOKUPS_A_RING = 10
/** The limit for the nodes of all rings together. Building a large ring takes longer than running lookups on it. */
const MOST_NODES = 200_000
/** The ring sizes in the sweep: 2^3 to 2^14. */
const SIZES = Array.from({ length: 12 }, (_, i) => 2 ** (i + 3))

/**
 * Measures the path length of lookups with finger tables (Stoica et al. 2003, section V-C). The mean is about ½ log2 N
 * forwardings.
 */
export const pathLength: Experiment = {
  name: 'chord/path-length',
  title: 'Path length of lookups',
  summary:
    'Counts the hops per lookup with finger tables in rings of N nodes. The last hop, to the key’s owner, is not counted.',
  figures: {
    mean: 'Mean number of hops per lookup.',
    theory: 'The mean number of hops that theory predicts for N nodes: ½ log₂ N.',
    p1: '1st percentile of hops per lookup.',
    p99: '99th percentile of hops per lookup.',
    rings: 'Number of random rings measured.',
  },
  parameters: [
    count('nodes', 'Number of nodes in the ring.', 1024, 100_000),
    count('lookups', 'Number of lookups. Each starts at a random node and looks for a random key.', 20_000, 1_000_000),
    { ...count('bits', 'Number of bits in an identifier.', 32, 32, 3) },
    SEED,
  ],
  charts: [
    {
      title: 'Hops per lookup',
      x: { label: 'Hops', scale: 'linear', from: 0 },
      y: { label: 'Fraction of lookups', scale: 'linear', from: 0 },
      kind: 'bars',
      shows: [SERIES.distribution, SERIES.halfLogN],
    },
  ],
  sweeps: [
    {
      title: 'Mean path length vs. number of nodes',
      parameter: 'nodes',
      values: SIZES,
      figures: [{ figure: 'mean', name: 'measured' }],
      x: { label: 'Nodes', scale: 'log2' },
      y: { label: 'Mean hops', scale: 'linear', from: 0 },
      reference: [
        {
          name: SERIES.halfLogN,
          label: LABELS.halfLogN,
          source: 'Stoica et al. 2003, section V-C',
          points: SIZES.map((nodes) => [nodes, Math.log2(nodes) / 2]),
        },
      ],
      fixed: { lookups: 4000 },
    },
  ],
  validate(values) {
    const [nodes, bits] = [numberOf(values, 'nodes'), numberOf(values, 'bits')]
    if (nodes <= 2 ** bits) return []
    return [aboveLimit('nodes', `${2 ** bits}, the number of ${bits}-bit identifiers`, nodes)]
  },
  async run(values, control) {
    const [nodes, lookups, bits, seed] = ['nodes', 'lookups', 'bits', 'seed'].map((name) => numberOf(values, name)) as [
      number,
      number,
      number,
      number,
    ]
    const rest = rests(control)
    const rings = Math.max(1, Math.min(Math.ceil(lookups / LOOKUPS_A_RING), Math.floor(MOST_NODES / nodes)))
    const lengths: number[] = []
    for (let i = 0; i < rings; i++) {
      const restHere = () => rest(lengths.length / lookups)
      const ring = await buildRing({ bits, nodes: { count: nodes, placement: 'random' } }, ringSeed(seed, i), restHere)
      const until = Math.round((lookups * (i + 1)) / rings)
      while (lengths.length < until) {
        lengths.push(ring.lookup(ring.randomNode(), ring.randomIdentifier(bits)).forwardings)
        await restHere()
      }
    }
    const sorted = ascending(lengths)
    const theory = Math.log2(nodes) / 2
    return {
      name: pathLength.name,
      parameters: values,
      summary: {
        mean: mean(lengths),
        theory,
        p1: percentile(sorted, 0.01),
        p99: percentile(sorted, 0.99),
        rings,
      },
      series: [{ name: SERIES.distribution, points: distribution(lengths) }],
      reference: [
        {
          name: SERIES.halfLogN,
          label: LABELS.halfLogN,
          source: 'Stoica et al. 2003, section V-C',
          points: [
            [theory, 0],
            [theory, 1],
          ],
        },
      ],
    }
  },
}
