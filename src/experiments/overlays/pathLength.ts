import { simulateDhtLookup } from '../../protocols/dht/simulateLookup.ts'
import { chartAxisFromZero, log2ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineIntegerParameter } from '../parameters.ts'
import { arithmeticMean, relativeFrequencies } from '../statistics.ts'
import {
  copyMetricDescriptionsPerDht,
  defineDhtComparisonChart,
  defineDhtComparisonSweep,
  NODE_COUNT_SWEEP,
  type TheoreticalCurve,
} from './charts.ts'
import type { DhtTestbed } from './DhtTestbed.ts'
import { measureEachDht } from './measure.ts'
import { DEFAULT_DIGITS_PER_ID, dhtExperimentParameters, validateDhtComparisonSettings } from './parameters.ts'
import type { DhtLookupRequest } from './workload.ts'

const FORMULAS: readonly TheoreticalCurve[] = [
  {
    name: 'Chord: ½ log2 N + 1',
    dht: 'chord',
    source: 'Stoica et al. 2003, section V-C, plus the last hop',
    at: (n) => Math.log2(n) / 2 + 1,
  },
  {
    name: 'CAN: ½ √N',
    dht: 'can',
    source: 'Ratnasamy et al. 2001, section 2.1: (d/4) N^(1/d) for equal zones, with d = 2',
    at: (n) => Math.sqrt(n) / 2,
  },
  {
    name: 'Pastry, Tapestry: log4 N',
    label: 'Pastry: log4 N',
    dht: 'pastry',
    source: 'Rowstron and Druschel 2001: the expected number of hops for N nodes, with b = 2',
    at: (n) => Math.log2(n) / 2,
  },
  {
    name: `Tapestry: at most ${DEFAULT_DIGITS_PER_ID}`,
    dht: 'tapestry',
    source:
      'Zhao et al. 2004, section III: a route takes at most one hop per digit, for any number of nodes. A 32-bit ID has 16 digits in base 4',
    at: () => DEFAULT_DIGITS_PER_ID,
  },
  {
    name: 'Kademlia: log2 N',
    dht: 'kademlia',
    source: 'Maymounkov and Mazières 2002, section 3: most lookups take at most log2 N hops plus a constant',
    at: Math.log2,
  },
]

/** Measures the path length of the same lookups in all five DHTs. */
export default defineExperiment({
  name: 'overlays/path-length',
  title: 'Path length in five DHTs',
  summary:
    'Runs the same lookups on the same nodes in each DHT and counts the hops to the responsible node, including the last hop.',
  figures: {
    ...copyMetricDescriptionsPerDht({ Hops: 'Mean number of hops to the responsible node.' }),
    chordForwardings:
      'Mean number of hops, not counting the last hop. The experiment chord/path-length counts hops in this way.',
    kademliaHops: 'Mean number of hops to the closest node. In Kademlia, one hop is a query and its reply.',
  },
  parameters: dhtExperimentParameters([
    defineIntegerParameter(
      'lookups',
      'Number of lookups. Each one starts at a random node and looks for a random key.',
      1000,
      100_000,
    ),
  ]),
  charts: [defineDhtComparisonChart('Hops per lookup', chartAxisFromZero('Hops'), 'Fraction of lookups')],
  sweeps: [
    defineDhtComparisonSweep(
      'Mean path length vs. number of nodes',
      'Hops',
      log2ChartAxis('Mean hops'),
      NODE_COUNT_SWEEP,
      FORMULAS,
    ),
  ],
  validate: validateDhtComparisonSettings,
  run: (values, yieldControl) =>
    measureEachDht(values, yieldControl, async (testbed, lookups, yieldControl) => {
      const paths: number[] = []
      for (const lookup of lookups) await yieldControl(paths.push(hopsOf(testbed, lookup)) / lookups.length)
      const Hops = arithmeticMean(paths)
      return {
        figures: { Hops, ...(testbed.adapter.name === 'chord' && { Forwardings: Hops - 1 }) },
        points: relativeFrequencies(paths),
      }
    }),
})

function hopsOf(testbed: DhtTestbed, lookup: DhtLookupRequest): number {
  const { router, name } = testbed.adapter
  const hops = (router ? simulateDhtLookup(testbed.tables, lookup.from, lookup.key, router) : testbed.lookup(lookup))
    ?.hops
  if (typeof hops !== 'number') throw new Error(`${name} found no route from node ${lookup.from} to key ${lookup.key}`)
  return hops
}
