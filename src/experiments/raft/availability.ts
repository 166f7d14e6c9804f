import { MAX_RAFT_SERVERS } from '../../protocols/raft/config.ts'
import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import type { ParameterSweep } from '../experiment.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { probabilityOfAtLeastKSuccesses } from '../quorum/probability.ts'
import { wilsonConfidenceInterval95 } from '../statistics.ts'
import { raftTimingParameters } from './cluster.ts'
import { fractionFinishedOverTime } from './completionCurve.ts'
import { type AvailabilityTrialResult, createAvailabilityTrialRunner } from './outages.ts'

const MAJORITY = { name: 'chance of a majority', label: 'probability that a majority is up' }
const CURVES = {
  figures: [
    defineMetricCurve('served', 'served'),
    defineMetricCurve('led', 'found a leader', 'sent while a leader exists'),
    { figure: 'formula', ...MAJORITY },
  ],
  y: { label: 'Fraction of requests', scale: 'linear', to: 1 },
  reference: [],
} satisfies Partial<ParameterSweep>

export default defineExperiment({
  name: 'raft/availability',
  title: 'Availability while servers crash',
  summary:
    'Measures the fraction of writes that succeed before a deadline while servers crash and recover. Compares it with the probability that a majority of the servers is up.',
  parameters: [
    defineIntegerParameter('servers', 'Number of servers. They crash independently.', 5, MAX_RAFT_SERVERS),
    defineDecimalParameter('down', 'Fraction of the time that each server is down.', 0.2, 0.9),
    defineDecimalParameter('repair_s', 'Mean time until a crashed server recovers.', 10, 3600, 0.1),
    defineDecimalParameter(
      'patience_ms',
      'The deadline: the total time that a client waits for a reply. The client waits 10% of this time for each server, then tries the next server.',
      300,
      10_000,
      50,
    ),
    ...raftTimingParameters(150),
    defineIntegerParameter('requests', 'Number of writes, each simulated in a separate cluster.', 2000, 100_000),
    SEED_PARAMETER,
  ],
  figures: {
    served: 'Fraction of requests served before the deadline. A server may recover while a request waits.',
    servedLow: 'Lower end of the 95% confidence interval of the fraction served.',
    servedHigh: 'Upper end of the 95% confidence interval of the fraction served.',
    formula: 'Probability that a majority is up, from the binomial distribution.',
    majority: 'Fraction of requests sent while a majority is up.',
    led: 'Fraction of requests sent while a majority is up and has a leader.',
  },
  charts: [
    defineLineChart('Requests served within t ms', chartAxisFromZero('Time, t (ms)'), { ...CURVES.y, from: 0 }, [
      'served',
      MAJORITY.name,
    ]),
  ],
  sweeps: [
    {
      ...CURVES,
      title: 'Availability vs. number of servers',
      parameter: 'servers',
      values: [1, 3, 5, 7],
      x: linearChartAxis('Number of servers'),
    },
    {
      ...CURVES,
      title: 'Availability vs. server downtime',
      parameter: 'down',
      values: [0.05, 0.1, 0.2, 0.35, 0.5, 0.7],
      x: linearChartAxis('Fraction of the time that each server is down'),
    },
    {
      ...CURVES,
      title: 'Many short outages vs. a few long outages',
      parameter: 'repair_s',
      values: [0.1, 0.3, 1, 10, 100],
      x: log10ChartAxis('Mean time to recover (s)'),
    },
  ],
  async run(values, yieldControl) {
    const probe = createAvailabilityTrialRunner(values)
    const all: AvailabilityTrialResult[] = []
    while (all.length < values.requests) await yieldControl(all.push(probe()) / values.requests)
    const times = all.flatMap(({ time_ms }) => time_ms ?? [])
    const [servedLow, servedHigh] = wilsonConfidenceInterval95(times.length, all.length)
    const formula = probabilityOfAtLeastKSuccesses(Math.floor(values.servers / 2) + 1, values.servers, 1 - values.down)
    return {
      summary: {
        served: times.length / all.length,
        servedLow,
        servedHigh,
        formula,
        majority: all.filter(({ hasMajority }) => hasMajority).length / all.length,
        led: all.filter(({ hasLeader }) => hasLeader).length / all.length,
      },
      series: [{ name: 'served', points: fractionFinishedOverTime(times, all.length, values.patience_ms) }],
      reference: [
        {
          ...MAJORITY,
          source: 'the binomial distribution',
          points: [
            [0, formula],
            [values.patience_ms, formula],
          ],
        },
      ],
    }
  },
})
