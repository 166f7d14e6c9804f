import { max } from 'd3-array'
import { createArray } from '../../engine/text/collections.ts'
import { chartAxisFromZero, fractionChartAxis, linearChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineDecimalParameter, defineIntegerParameter } from '../parameters.ts'
import {
  copyMetricDescriptionsPerDht,
  defineDhtComparisonChart,
  defineDhtComparisonSweep,
  NODE_COUNT_SWEEP,
  type SweptParameter,
  type TheoreticalCurve,
} from './charts.ts'
import { collectLookupStats } from './lookupStats.ts'
import { measureEachDht } from './measure.ts'
import { dhtExperimentParameters, validateDhtComparisonSettings } from './parameters.ts'

/** The length of Chord's successor list. It equals the size of Pastry's leaf set, so that the comparison is fair. */
const SUCCESSORS = 8
/** Every DHT's curve extends to at least this many hops, so that the ends of the curves are easy to compare. */
const MIN_SHOWN_HOPS = 40
const CORRECT_AXIS = fractionChartAxis('Fraction of lookups that are correct')
const FAILED_SWEEP: SweptParameter = {
  parameter: 'failed',
  values: [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7],
  x: linearChartAxis('Fraction of nodes that crash, p'),
}
const FORMULAS: readonly TheoreticalCurve[] = [
  {
    name: 'a successor lives',
    label: 'at least one successor is alive',
    source:
      'Stoica et al. 2003, section IV-E.3: the probability that at least one of a node’s r = 8 successors is alive, 1 − p^r',
    at: (p) => 1 - p ** SUCCESSORS,
  },
  {
    name: 'the zone’s node lives',
    label: 'the zone’s owner is alive',
    source: 'Until zones are taken over, at most the fraction 1 − p of CAN’s lookups can succeed',
    at: (p) => 1 - p,
  },
]

/** Measures lookups after the same nodes have crashed in all five DHTs, without any repair. */
export default defineExperiment({
  name: 'overlays/failures',
  title: 'Lookups after many nodes crash',
  summary:
    'The same nodes crash at the same time in all five DHTs. Lookups then run on routing tables that have not been repaired.',
  figures: {
    ...copyMetricDescriptionsPerDht({
      Right: 'Fraction of lookups that return the live node responsible for the key.',
      Hops: 'Mean number of hops per completed lookup, including the last hop. The value is 0 if no lookup completed.',
      Timeouts: 'Mean number of messages per lookup that go to crashed nodes.',
      Messages: 'Mean number of messages per lookup, including acknowledgments and replies.',
    }),
    canRight:
      'Fraction of lookups that reach the owner of the key’s zone. The zone of a crashed node has no owner until a takeover.',
  },
  parameters: dhtExperimentParameters(
    [
      defineDecimalParameter('failed', 'Fraction of the nodes that crash.', 0.3, 0.9),
      defineIntegerParameter(
        'lookups',
        'Number of lookups. Each one starts at a random live node and looks for a random key.',
        500,
        100_000,
      ),
    ],
    SUCCESSORS,
  ),
  charts: [
    defineDhtComparisonChart(
      'Lookups that are correct within x hops',
      chartAxisFromZero('Hops'),
      'Fraction of all lookups',
    ),
  ],
  sweeps: [
    defineDhtComparisonSweep(
      'Correct lookups vs. fraction of crashed nodes',
      'Right',
      CORRECT_AXIS,
      FAILED_SWEEP,
      FORMULAS,
    ),
    defineDhtComparisonSweep(
      'Timeouts vs. fraction of crashed nodes',
      'Timeouts',
      chartAxisFromZero('Mean timeouts per lookup'),
      FAILED_SWEEP,
    ),
    defineDhtComparisonSweep('Correct lookups vs. number of nodes', 'Right', CORRECT_AXIS, NODE_COUNT_SWEEP),
  ],
  validate: validateDhtComparisonSettings,
  run: (values, yieldControl) =>
    measureEachDht(values, yieldControl, async (testbed, lookups, yieldControl) => {
      const { right, hops, timeouts, messages, rightPaths } = await collectLookupStats(testbed, lookups, yieldControl)
      return {
        figures: { Right: right, Hops: hops, Timeouts: timeouts, Messages: messages },
        points: createArray(1 + Math.max(max(rightPaths) ?? 0, MIN_SHOWN_HOPS), (maxHops) => [
          maxHops,
          rightPaths.filter((path) => path <= maxHops).length / lookups.length,
        ]),
      }
    }),
})
