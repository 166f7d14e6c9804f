import { range } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { ascendingBy, namesOfItems } from '../../engine/text/collections.ts'
import {
  chartAxisFromZero,
  defineLineChart,
  fractionChartAxis,
  linearChartAxis,
  log10ChartAxis,
} from '../chartSpecs.ts'
import { defineExperiment, type ParameterValuesOf } from '../defineExperiment.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { createMapReduceJobScenario, runMapReduceJob } from './runJob.ts'

const LOCALITY_LEVELS = [
  { figure: 'dataLocal', locality: 'node', name: 'on a node with the block', label: 'Block on the same node' },
  { figure: 'rackLocal', locality: 'rack', name: 'in a rack with the block', label: 'Block in the same rack' },
  { figure: 'remote', locality: 'remote', name: 'elsewhere', label: 'Block in another rack' },
] as const
/**
 * The chart shows only the map tasks that read their block over the network, from the same rack or from another rack.
 */
const NON_LOCAL_LEVELS = LOCALITY_LEVELS.slice(1)
const Y = fractionChartAxis('Fraction of map tasks')
/**
 * The input file repeats this line. The block size equals the line's length, so each line becomes one block and one map
 * task.
 */
const LINE = 'a b\n'

const PARAMETERS = [
  defineIntegerParameter('workers', 'Number of workers. Each is also a datanode.', 40, 200),
  defineIntegerParameter('racks', 'Number of racks. The workers are spread evenly over them.', 4, 50),
  defineIntegerParameter('replicas', 'Number of replicas of each block.', 3, 10),
  defineIntegerParameter('maps', 'Number of map tasks. Each reads a different block.', 1000, 2000),
  defineIntegerParameter('slots', 'Number of map tasks that a worker can run at once.', 2, 16),
  defineDecimalParameter(
    'spread',
    'Variation in worker speed: with 0.5, speeds range from 0.5 to 1.5 times normal.',
    0.5,
    0.9,
  ),
  SEED_PARAMETER,
] as const
type Values = ParameterValuesOf<typeof PARAMETERS>

/**
 * Measures how often the master schedules a map task near its input (MapReduce paper, OSDI 2004, section 3.4). Some
 * tasks run far from their input because workers differ in speed. A fast worker finishes its local tasks early and then
 * takes tasks whose input is on other nodes.
 */
export default defineExperiment({
  name: 'mapreduce/locality',
  title: 'Data locality',
  summary: 'How many map tasks read their block from the same node, from the same rack, or from another rack.',
  parameters: PARAMETERS,
  figures: {
    dataLocal: 'Fraction of map tasks that ran on a node with a replica of their block.',
    rackLocal: 'Fraction of map tasks that read their block from another node in the same rack.',
    remote: 'Fraction of map tasks that read their block from another rack.',
  },
  charts: [
    defineLineChart(
      'Map tasks that read their block over the network',
      chartAxisFromZero('Map tasks started'),
      chartAxisFromZero('Non-local map tasks'),
      namesOfItems(NON_LOCAL_LEVELS),
    ),
  ],
  sweeps: [
    {
      title: 'Data locality vs. replication factor',
      parameter: 'replicas',
      values: [1, 2, 3, 4, 5],
      figures: LOCALITY_LEVELS,
      x: linearChartAxis('Replicas per block'),
      y: Y,
      reference: [],
    },
    {
      title: 'Data locality vs. cluster size',
      parameter: 'workers',
      values: [5, 10, 20, 50, 100, 200],
      figures: LOCALITY_LEVELS,
      x: log10ChartAxis('Workers'),
      y: Y,
      reference: [],
    },
  ],
  async run(values, yieldControl) {
    const { maps } = values
    const { job } = await runMapReduceJob(scenarioOf(values), ({ mapsDone }) => yieldControl(mapsDone / maps))
    // Take the first attempt of each map task. Sorting these attempts by `operation` number puts them in the order in
    // which they started.
    const first = job.maps.flatMap(({ attempts }) => attempts.slice(0, 1))
    const started = first.sort(ascendingBy('operation')).map((attempt) => attempt.locality)
    const series = NON_LOCAL_LEVELS.map(({ name, label, locality: level }) => {
      let soFar = 0
      const points = started.map((one, i) => [i + 1, one === level ? ++soFar : soFar] as const)
      return { name, label, points: [[0, 0] as const, ...points] }
    })
    return {
      summary: Object.fromEntries(
        LOCALITY_LEVELS.map((level) => [level.figure, started.filter((item) => item === level.locality).length / maps]),
      ),
      series,
    }
  },
})

function scenarioOf(values: Values): Scenario {
  const { workers, racks, replicas, maps, slots, spread, seed } = values
  const random = new RandomStream(seed, 'workload')
  const config = {
    input: { text: LINE.repeat(maps) },
    block_bytes: LINE.length,
    replication: replicas,
    workers: range(workers).map((i) => ({
      name: `w${i + 1}`,
      rack: `r${(i % racks) + 1}`,
      slots,
      speed: 1 + spread * (2 * random.float() - 1),
    })),
    costs: { task_start_s: 20 },
  }
  return createMapReduceJobScenario('Locality', seed, config, [{ do: 'submit' }])
}
