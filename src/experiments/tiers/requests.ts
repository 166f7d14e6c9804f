import { createWebTiersConfig, WEB_TIERS_LIMITS } from '../../protocols/tiers/config.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../protocols/tiers/latencies.ts'
import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { validateParameterAtMost } from '../parameterErrors.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { DATA_CENTER_NETWORK, slowRequestProbability, startMultiTierLoadTest } from './loadTest.ts'

/** Limits the running time: the fan-out times the number of requests may not exceed this value. */
const MAX_WORK = 5e7
const source = 'Dean and Barroso 2013, The Tail at Scale'
const FAN_OUTS = [1, 3, 10, 30, 100, 300]
const SHARE = fractionChartAxis('Fraction of requests')

export default defineExperiment({
  name: 'tiers/requests',
  title: 'Tail latency, cache hits and shard load',
  summary:
    'Measures the latency of requests that wait for k shards, the cache hit rate, and how evenly the load is spread over the shards.',
  parameters: [
    defineIntegerParameter('k', 'Fan-out: the number of shards that each request reads.', 100, WEB_TIERS_LIMITS.shards),
    defineIntegerParameter(
      'shards',
      'The total number of shards. If k is larger than this number, k shards are used.',
      8,
      WEB_TIERS_LIMITS.shards,
    ),
    defineIntegerParameter('replicas', 'The number of replicas of each shard.', 2, WEB_TIERS_LIMITS.replicas),
    defineIntegerParameter(
      'cache',
      'The number of keys that each replica can cache. There are 100 keys in total.',
      100,
      100,
      0,
    ),
    defineDecimalParameter(
      'skew',
      'How strongly requests favor popular keys. Key i is requested with a probability proportional to 1 / i^skew, so 0 makes all keys equally popular.',
      1,
      4,
    ),
    defineDecimalParameter('slow', 'The probability that a replica’s reply is slow.', 0.01, 1),
    defineDecimalParameter(
      'hedge',
      'How many milliseconds the web server waits for a replica before it also asks a second replica (a hedged request). 0 turns hedged requests off.',
      0,
      100,
    ),
    defineIntegerParameter(
      'requests',
      'The total number of requests. They are sent at a rate of 50 per second.',
      5000,
      200_000,
    ),
    SEED_PARAMETER,
  ],
  figures: {
    slowShare: `The fraction of requests that take ${SLOW_REPLY_THRESHOLD_ms} ms or more.`,
    formula: 'The predicted fraction of slow requests, 1 − (1 − slow)^k. The formula ignores cache misses and hedging.',
    p50_ms: 'The median request latency.',
    p99_ms: 'The 99th percentile of the request latency.',
    hitRate: 'The fraction of cache lookups that are hits.',
    busiestShard: 'The fraction of all cache lookups that go to the busiest shard.',
    extraLoad:
      'The number of extra cache lookups caused by hedging and retries, divided by the number of original lookups.',
    incomplete: 'The fraction of pages that are returned with a part missing.',
  },
  published: [
    { figure: 'slowShare', value: 0.63, source, when: { k: 100, slow: 0.01, hedge: 0, cache: 100 } },
    { figure: 'slowShare', value: 0.18, source, when: { k: 2000, slow: 0.0001, hedge: 0, cache: 100 } },
  ],
  charts: [
    defineLineChart('Distribution of request latency', chartAxisFromZero('Latency (ms)'), SHARE, ['done']),
    {
      title: 'Load on each shard',
      kind: 'bars',
      x: linearChartAxis('Shard'),
      y: chartAxisFromZero('Fraction of cache lookups'),
      shows: ['load'],
    },
  ],
  sweeps: [
    {
      title: `Requests that take ${SLOW_REPLY_THRESHOLD_ms} ms or more, by fan-out`,
      parameter: 'k',
      values: FAN_OUTS,
      fixed: { requests: 2000 },
      figures: [defineMetricCurve('slowShare')],
      x: log10ChartAxis('Fan-out (shards per request)'),
      y: SHARE,
      reference: [
        {
          name: '1 − 0.99^k',
          source,
          points: FAN_OUTS.map((fanOut) => [fanOut, slowRequestProbability({ slow: 0.01, fanOut })]),
        },
      ],
    },
    {
      title: 'Hit rate by cache size',
      parameter: 'cache',
      values: [1, 5, 10, 20, 50, 100],
      fixed: { k: 8, requests: 2000 },
      figures: [defineMetricCurve('hitRate', 'hits', 'hit rate')],
      x: linearChartAxis('Cache size (keys)'),
      y: { ...SHARE, label: 'Fraction of cache lookups' },
      reference: [],
    },
  ],
  validate: ({ requests, k }) => validateParameterAtMost('requests', requests, MAX_WORK / k, `with k = ${k}`),
  async run({ k, shards, replicas, cache, skew, slow: slowChance, hedge, requests, seed }, yieldControl) {
    const config = createWebTiersConfig({
      fanOut: k,
      shards: Math.max(k, shards),
      replicas,
      cacheSize: cache,
      skew,
      slow: slowChance,
      hedge_ms: hedge,
    })
    const loadTest = startMultiTierLoadTest({ config, network: DATA_CENTER_NETWORK, seed, requests })
    for (let sent = 0; loadTest.next(); sent++) await yieldControl(sent / requests)
    const { slow, answered, incomplete, hits, misses, load, percentiles_ms } = loadTest.tally()
    const cacheLookups = hits + misses
    return {
      summary: {
        slowShare: slow / answered,
        formula: slowRequestProbability(config),
        p50_ms: percentiles_ms[49] as number,
        p99_ms: percentiles_ms[98] as number,
        hitRate: hits / cacheLookups,
        busiestShard: Math.max(...load) / cacheLookups,
        extraLoad: cacheLookups / (answered * config.fanOut) - 1,
        incomplete: incomplete / answered,
      },
      series: [
        { name: 'done', points: percentiles_ms.map((ms, i) => [ms, (i + 1) / 100]) },
        { name: 'load', points: load.map((one, i) => [i + 1, one / cacheLookups]) },
      ],
    }
  },
})
