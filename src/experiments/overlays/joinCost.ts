import { withoutItem } from '../../engine/text/collections.ts'
import { log2ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineIntegerParameter } from '../parameters.ts'
import { arithmeticMean, cumulativeDistribution } from '../statistics.ts'
import {
  copyMetricDescriptionsPerDht,
  defineDhtComparisonChart,
  defineDhtComparisonSweep,
  NODE_COUNT_SWEEP,
  type TheoreticalCurve,
} from './charts.ts'
import { measureEachDht } from './measure.ts'
import { dhtExperimentParameters, toDhtComparisonSettings, validateDhtComparisonSettings } from './parameters.ts'

const FORMULAS: readonly TheoreticalCurve[] = [
  {
    name: 'Chord: (log2 N)²',
    dht: 'chord',
    source: 'Stoica et al. 2001: a join takes O(log² N) messages. The curve shows exactly (log2 N)²',
    at: (n) => Math.log2(n) ** 2,
  },
  {
    name: 'Pastry: 12 log4 N',
    dht: 'pastry',
    source: 'Rowstron and Druschel 2001, section 2.4: about 3 × 2^b messages per row, with b = 2',
    at: (n) => 6 * Math.log2(n),
  },
]

/** Measures how many messages it takes to add one node. */
export default defineExperiment({
  name: 'overlays/join-cost',
  title: 'Messages per join',
  summary:
    'Counts all messages that one join causes, including acknowledgments. No keys are stored, so none are transferred.',
  figures: {
    ...copyMetricDescriptionsPerDht({ Nodes: 'Mean number of existing nodes that receive a message.' }),
    chordMessages:
      'Mean number of messages per join, including stabilization and filling the new node’s finger table. Updates to the finger tables of other nodes are not counted.',
    canMessages:
      'Mean number of messages per join. These messages find the new node’s zone, split it and update the neighbors.',
    pastryMessages:
      'Mean number of messages per join. These messages travel to the new node’s ID, copy the tables along the path and announce the new node.',
    tapestryMessages:
      'Mean number of messages per join. These messages travel to the new node’s ID, announce the new node and fill its table. Tapestry’s search for physically close nodes is not simulated.',
    kademliaMessages: 'Mean number of messages per join. The new node looks up its own ID and then fills its buckets.',
  },
  parameters: dhtExperimentParameters([
    defineIntegerParameter(
      'joins',
      'Number of joins to measure. Each join starts from the same network of N nodes and contacts a random member.',
      20,
      1000,
    ),
  ]),
  charts: [
    defineDhtComparisonChart(
      'Messages per join',
      log2ChartAxis('Messages'),
      'Fraction of joins with at most x messages',
    ),
  ],
  sweeps: [
    defineDhtComparisonSweep(
      'Messages per join vs. number of nodes',
      'Messages',
      log2ChartAxis('Mean messages per join'),
      NODE_COUNT_SWEEP,
      FORMULAS,
    ),
  ],
  validate: validateDhtComparisonSettings,
  async run(values, yieldControl) {
    const size = 2 ** toDhtComparisonSettings(values).bits
    // The joins reuse the generator of random lookups. A lookup's key becomes the ID of a new node, and the lookup's
    // start node becomes the member through which the new node joins.
    return measureEachDht(
      { ...values, lookups: values.joins },
      yieldControl,
      async (testbed, newcomers, yieldControl) => {
        const messages: number[] = []
        const nodes: number[] = []
        for (const { from: via, key: hash } of newcomers) {
          let id = hash
          while (testbed.tables.has(id)) id = (id + 1) % size
          const sent = testbed.join(id, via)
          messages.push(sent.length)
          nodes.push(
            new Set(
              withoutItem(
                sent.map(({ to }) => to),
                id,
              ),
            ).size,
          )
          await yieldControl(messages.length / newcomers.length)
        }
        // Keep one point per message count, and drop the point at 0, which a logarithmic axis cannot show.
        const points = [...new Map(cumulativeDistribution(messages, 0).slice(1))]
        return { figures: { Messages: arithmeticMean(messages), Nodes: arithmeticMean(nodes) }, points }
      },
    )
  },
})
