import { least } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { createArray } from '../../engine/text/collections.ts'
import {
  chartAxisFromZero,
  defineLineChart,
  defineMetricCurve,
  fractionChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { cumulativeDistribution, verticalLineAt } from '../statistics.ts'

/** The replication factor. Each block in this experiment has lost one of its replicas. */
const REPLICAS = 3
const SOURCE = 'Ghemawat et al. 2003, section 6.2.5'
const PUBLISHED_s = 23.2 * 60
const COPIED = { name: 'blocks copied', label: 'Blocks re-replicated' }
const ALL_COPIED = { name: 'all copied, the paper', label: 'Finish time in the GFS paper' }

/**
 * Measures how long it takes to copy every block of a lost datanode from one live node to another. It uses a simple
 * model instead of the protocol: every transfer runs at the full rate, a node sends and receives one block at a time,
 * and the cluster limits the number of concurrent transfers.
 */
export default defineExperiment({
  name: 'hdfs/rereplication',
  title: 'Re-replication',
  summary: 'How long it takes to restore every block of a crashed datanode to full replication.',
  parameters: [
    defineIntegerParameter('nodes', 'Number of surviving datanodes.', 226, 10_000, REPLICAS),
    defineIntegerParameter('blocks', 'Number of blocks on the crashed datanode.', 15_000, 100_000),
    defineDecimalParameter(
      'block_mb',
      'Mean block size in MB. Sizes vary from 50% to 150% of the mean.',
      40,
      10_000,
      0.1,
    ),
    defineDecimalParameter('clone_mb_s', 'Speed of one block transfer, in MB/s.', 6.25, 10_000, 0.01),
    defineIntegerParameter('concurrent', 'Maximum number of concurrent transfers in the cluster.', 91, 1000),
    SEED_PARAMETER,
  ],
  figures: { seconds: 'Time from the start of the first transfer to the end of the last, in seconds.' },
  published: [
    {
      figure: 'seconds',
      value: PUBLISHED_s,
      source: SOURCE,
      when: { nodes: 226, blocks: 15_000, block_mb: 40, clone_mb_s: 6.25, concurrent: 91 },
      note: 'The paper gives only the speed limit of each transfer. With this limit, all transfers together could reach 569 MB/s, but the paper measured only 440 MB/s.',
    },
  ],
  charts: [
    defineLineChart(
      'Progress of re-replication',
      chartAxisFromZero('Time since the first transfer (s)'),
      fractionChartAxis('Fraction of blocks restored'),
      [COPIED.name, ALL_COPIED.name],
    ),
  ],
  sweeps: [
    {
      title: 'Recovery time vs. concurrent transfers',
      parameter: 'concurrent',
      values: [10, 20, 50, 91, 200],
      figures: [defineMetricCurve('seconds', 'measured', 'Simulated')],
      x: log10ChartAxis('Concurrent transfers'),
      y: log10ChartAxis('Recovery time (s)'),
      reference: [{ name: 'the paper', label: 'GFS paper', source: SOURCE, points: [[91, PUBLISHED_s]] }],
    },
  ],
  async run(values, yieldControl) {
    const { nodes, blocks, block_mb, clone_mb_s: rate, concurrent } = values
    const random = new RandomStream(values.seed, 'workload')
    // The times at which resources become free: per node for sending, per node for receiving, and per transfer slot.
    // The cluster has one slot for each transfer that may run concurrently.
    const sendFreeAt = new Float64Array(nodes)
    const receiveFreeAt = new Float64Array(nodes)
    const slotFreeAt = new Float64Array(concurrent)
    const someNodes = () => createArray(REPLICAS - 1, () => random.below(nodes))
    const ends: number[] = []
    for (let block = 0; block < blocks; block++) {
      const slot = earliest(slotFreeAt.keys(), slotFreeAt)
      const source = earliest(someNodes(), sendFreeAt)
      const target = earliest(someNodes(), receiveFreeAt)
      const start = Math.max(slotFreeAt[slot] as number, sendFreeAt[source] as number, receiveFreeAt[target] as number)
      const end = start + (block_mb * (0.5 + random.float())) / rate
      slotFreeAt[slot] = sendFreeAt[source] = receiveFreeAt[target] = end
      ends.push(end)
      await yieldControl(block / blocks)
    }
    const seconds = Math.max(...ends)
    const share = cumulativeDistribution(ends, PUBLISHED_s)
    // Keep only about 500 points, because a chart cannot show more detail.
    const stride = Math.ceil(share.length / 500)
    const points = share.filter((_, i) => i % stride === 0 || i >= share.length - 2)
    return {
      summary: { seconds },
      series: [{ ...COPIED, points }],
      reference: [{ ...ALL_COPIED, source: SOURCE, points: verticalLineAt(PUBLISHED_s) }],
    }
  },
})

/** Returns the candidate that becomes free first. */
function earliest(candidates: Iterable<number>, freeAt: Float64Array): number {
  return least(candidates, (candidate) => freeAt[candidate]) as number
}
