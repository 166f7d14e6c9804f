import { RandomStream } from '../../engine/kernel/random.ts'
import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import { createRecord, maxOverItems } from '../../engine/text/collections.ts'
import { MAX_RAFT_SERVERS } from '../../protocols/raft/config.ts'
import type { RaftServerState } from '../../protocols/raft/state.ts'
import {
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment, type ParameterValuesOf } from '../defineExperiment.ts'
import type { ParameterSweep } from '../experiment.ts'
import { defineChoiceParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean, percentileOfSorted, sortNumbersAscending } from '../statistics.ts'
import {
  createRaftClusterFactory,
  RAFT_DELAYS_FITTED_TO_PAPER,
  raftExperimentServerNames,
  raftTimingParameters,
  runClusterUntil,
} from './cluster.ts'
import { fractionFinishedOverTime } from './completionCurve.ts'

/** A trial stops if no leader has been elected after this time, as in the Raft paper's experiment. */
const MAX_LEADERLESS_TIME_ms = 10_000

interface LeaderCrashResult {
  readonly isElected: boolean
  readonly time_ms: number
  readonly terms: number
}

/**
 * Returns a function that runs one trial of §9.3 of the paper. The leader sends a heartbeat to all servers and crashes
 * before its next heartbeat.
 */
function createLeaderCrashTrial(values: Values): () => LeaderCrashResult {
  const names = raftExperimentServerNames(values)
  const [leader, ...followers] = names as [string, ...string[]]
  const logs = createRecord(names, (_, i) => Array<number>(values.logs === 'equal' ? 1 : names.length - i).fill(1))
  const clusterOf = createRaftClusterFactory(values, { leader, logs, term: 1 })
  const random = new RandomStream(values.seed, 'workload')
  return () => {
    const cluster = clusterOf(random.below(2 ** 31))
    const servers = followers.map((name) => cluster.state(name) as RaftServerState)
    cluster.execute({ do: 'fire', node: leader, timer: { kind: 'heartbeat' } })
    // In the paper, the leader crashes at a random time between two heartbeats. Here it crashes right after the first
    // heartbeat, so that it cannot repair the followers' logs. To match the paper, the time without a leader is
    // measured from a random later time, `crash_us`.
    cluster.execute({ do: 'crash', node: leader })
    const crash_us = random.below(millisecondsToMicroseconds(values.timeout_ms / 2))
    const isElected = runClusterUntil(cluster, crash_us + millisecondsToMicroseconds(MAX_LEADERLESS_TIME_ms), () =>
      servers.some(({ role }) => role === 'leader'),
    )
    return {
      isElected,
      time_ms: (cluster.now_us - crash_us) / 1000,
      terms: maxOverItems(servers, ({ currentTerm }) => currentTerm) - 1,
    }
  }
}

const source = 'Ongaro and Ousterhout 2014, section 9.3'
const PAPER_SETTINGS = { servers: 5, logs: 'different', ...RAFT_DELAYS_FITTED_TO_PAPER }
const TIME = log10ChartAxis('Time without a leader (ms)')
const CURVES = {
  figures: [defineMetricCurve('median_ms', 'median'), defineMetricCurve('p99_ms', '99th percentile')],
  y: TIME,
  fixed: { trials: 300 },
  reference: [],
  cutOff: { at: MAX_LEADERLESS_TIME_ms, means: `no leader within ${MAX_LEADERLESS_TIME_ms / 1000} s` },
} satisfies Partial<ParameterSweep>

const PARAMETERS = [
  defineIntegerParameter('servers', 'Number of servers, including the leader that crashes.', 5, MAX_RAFT_SERVERS, 3),
  ...raftTimingParameters(5),
  defineChoiceParameter(
    'logs',
    'Whether the servers’ logs have equal lengths. If they differ, some candidates cannot win.',
    'different',
    ['different', 'equal'],
  ),
  defineIntegerParameter('trials', 'Number of leader crashes, each simulated in a separate cluster.', 1000, 100_000),
  SEED_PARAMETER,
] as const
type Values = ParameterValuesOf<typeof PARAMETERS>

export default defineExperiment({
  name: 'raft/election',
  title: 'Time without a leader',
  summary:
    'Measures how long a cluster has no leader after its leader crashes, and how much randomness the election timeouts need.',
  parameters: PARAMETERS,
  figures: {
    median_ms: 'Median time from the crash until a new leader is elected.',
    mean_ms: 'Mean time from the crash until a new leader is elected.',
    p99_ms: '99th percentile of the time until a new leader is elected.',
    longest_ms: 'Longest time without a leader in any trial.',
    unelected: `Fraction of trials that still have no leader after ${MAX_LEADERLESS_TIME_ms / 1000} s.`,
    terms: 'Mean number of terms (election attempts) until a new leader is elected.',
    broadcast_ms:
      'Mean time to send a message to the other servers and receive their replies: 2 × delay + jitter + disk write.',
  },
  published: [
    { figure: 'unelected', value: 1, source, when: { ...PAPER_SETTINGS, timeout_ms: 150, spread_ms: 0 } },
    {
      figure: 'median_ms',
      value: 287,
      source,
      when: { ...PAPER_SETTINGS, timeout_ms: 150, spread_ms: 5 },
      note: 'the paper gives about 15 ms for a message and its reply. The delay, jitter and disk time here were chosen to give the same total.',
    },
    {
      figure: 'longest_ms',
      value: 513,
      source,
      when: { ...PAPER_SETTINGS, timeout_ms: 150, spread_ms: 50, trials: 1000 },
      note: 'with a different random seed, the longest trial can differ by a whole election timeout.',
    },
    { figure: 'mean_ms', value: 35, source, when: { ...PAPER_SETTINGS, timeout_ms: 12, spread_ms: 12 } },
    {
      figure: 'longest_ms',
      value: 152,
      source,
      when: { ...PAPER_SETTINGS, timeout_ms: 12, spread_ms: 12, trials: 1000 },
    },
  ],
  charts: [
    defineLineChart(
      'Trials that elect a leader within a given time',
      { ...TIME, scale: 'linear', from: 0 },
      fractionChartAxis('Fraction of trials'),
      ['elected'],
    ),
  ],
  sweeps: [
    {
      ...CURVES,
      title: 'Election time vs. randomness of the timeout',
      parameter: 'spread_ms',
      values: [0, 1, 5, 25, 50, 150],
      x: linearChartAxis('Maximum random extra timeout (ms)'),
    },
    {
      ...CURVES,
      title: 'Election time vs. minimum timeout',
      parameter: 'timeout_ms',
      values: [6, 12, 25, 50, 100, 150],
      fixed: { ...CURVES.fixed, spread_ms: 12 },
      x: linearChartAxis('Minimum election timeout (ms)'),
    },
    {
      ...CURVES,
      title: 'Election time vs. network delay',
      parameter: 'delay_ms',
      values: [0.25, 0.5, 1, 2, 4, 8],
      x: linearChartAxis('One-way delay (ms)'),
    },
  ],
  async run(values, yieldControl) {
    const crash = createLeaderCrashTrial(values)
    const trials: LeaderCrashResult[] = []
    while (trials.length < values.trials) await yieldControl(trials.push(crash()) / values.trials)
    const times = sortNumbersAscending(trials.map(({ time_ms }) => time_ms))
    const elected = trials.filter(({ isElected }) => isElected).length
    const unelected = trials.length - elected
    return {
      summary: {
        median_ms: percentileOfSorted(times, 0.5),
        mean_ms: arithmeticMean(times),
        p99_ms: percentileOfSorted(times, 0.99),
        longest_ms: percentileOfSorted(times, 1),
        unelected: unelected / trials.length,
        terms: arithmeticMean(trials.map(({ terms }) => terms)),
        broadcast_ms: 2 * values.delay_ms + values.jitter_ms + values.disk_ms,
      },
      series: [
        {
          name: 'elected',
          points: fractionFinishedOverTime(times.slice(0, elected), trials.length, percentileOfSorted(times, 1)),
        },
      ],
      ...(unelected > 0 && {
        note: `${unelected} of ${trials.length} trials still had no leader after ${MAX_LEADERLESS_TIME_ms / 1000} s. They are counted as ${MAX_LEADERLESS_TIME_ms / 1000} s, so the true times are longer.`,
      }),
    }
  },
})
