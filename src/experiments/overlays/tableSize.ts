import { log2ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { arithmeticMean, relativeFrequencies } from '../statistics.ts'
import {
  copyMetricDescriptionsPerDht,
  defineDhtComparisonChart,
  defineDhtComparisonSweep,
  NODE_COUNT_SWEEP,
  type TheoreticalCurve,
} from './charts.ts'
import { measureEachDht } from './measure.ts'
import { DEFAULT_DIGITS_PER_ID, dhtExperimentParameters, validateDhtComparisonSettings } from './parameters.ts'

const FORMULAS: readonly TheoreticalCurve[] = [
  {
    name: 'Chord: log2 N',
    dht: 'chord',
    source: 'Stoica et al. 2003: a node has O(log N) different fingers. The curve shows exactly log2 N',
    at: Math.log2,
  },
  {
    name: 'CAN: 2d',
    dht: 'can',
    source: 'Ratnasamy et al. 2001, section 2.1: with equal zones in d dimensions, a node has 2d neighbors. Here d = 2',
    at: () => 4,
  },
  {
    name: 'Pastry: 3 log4 N + 8',
    dht: 'pastry',
    source:
      'Rowstron and Druschel 2001, section 2.1: 2^b − 1 entries per row and a leaf set of size L, with b = 2, L = 8',
    at: (n) => 1.5 * Math.log2(n) + 8,
  },
  {
    name: `Tapestry: at most ${12 * DEFAULT_DIGITS_PER_ID}`,
    dht: 'tapestry',
    source:
      'Zhao et al. 2004, section III: a table has one row for each of the 16 digits of an ID. A row has 4 entries of at most 3 nodes each',
    at: () => 12 * DEFAULT_DIGITS_PER_ID,
  },
  {
    name: 'Kademlia: 20 log2 N',
    dht: 'kademlia',
    source: 'Estimate based on Maymounkov and Mazières 2002: log2 N full buckets, with k = 20',
    at: (n) => 20 * Math.log2(n),
  },
]

/** Measures how many routing entries each node must store to keep lookups short. */
export default defineExperiment({
  name: 'overlays/state',
  title: 'Routing table size',
  summary:
    'Counts how many other nodes each node has in its routing tables. A node that appears in several entries is counted once.',
  figures: {
    ...copyMetricDescriptionsPerDht({ Most: 'Largest number of entries at any node.' }),
    chordEntries: 'Mean entries per node: fingers, successors and the predecessor.',
    canEntries: 'Mean neighbors per node, not counting neighbors of neighbors.',
    pastryEntries: 'Mean entries per node: routing table and leaf set.',
    tapestryEntries: 'Mean routing table entries per node, including backups.',
    kademliaEntries:
      'Mean number of contacts in all buckets of a node. Spare contacts, which wait for a free place in a bucket, are not counted.',
  },
  parameters: dhtExperimentParameters([]),
  charts: [defineDhtComparisonChart('Entries per node', log2ChartAxis('Entries'), 'Fraction of nodes')],
  sweeps: [
    defineDhtComparisonSweep(
      'Entries per node vs. number of nodes',
      'Entries',
      log2ChartAxis('Mean entries per node'),
      NODE_COUNT_SWEEP,
      FORMULAS,
    ),
  ],
  validate: validateDhtComparisonSettings,
  run: (values, yieldControl) =>
    measureEachDht(values, yieldControl, async (testbed) => {
      const entries = testbed.live.map((id) => testbed.entriesOf(id))
      return {
        figures: { Entries: arithmeticMean(entries), Most: Math.max(...entries) },
        points: relativeFrequencies(entries),
      }
    }),
})
