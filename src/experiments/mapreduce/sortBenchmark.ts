import { range } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { maxOverItems, namesOfItems } from '../../engine/text/collections.ts'
import { reducerForKey } from '../../protocols/mapreduce/data/partitioners.ts'
import { chartAxisFromZero, defineLineChart, defineMetricCurve, fractionChartAxis } from '../chartSpecs.ts'
import { type ComputedExperimentResult, defineExperiment, type ParameterValuesOf } from '../defineExperiment.ts'
import type { Experiment, ParameterValues, YieldToEventLoop } from '../experiment.ts'
import { invalidParameterValueError, validateParameterAtMost } from '../parameterErrors.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { cumulativeDistribution, verticalLineAt } from '../statistics.ts'
import { createMapReduceJobScenario, runMapReduceJob } from './runJob.ts'

const SORT_BENCHMARK_SOURCE = 'Dean and Ghemawat 2004, sections 5.3 to 5.5'
/**
 * The default job is 40 times smaller than the paper's, which has 1,746 workers, 15,000 map tasks and 4,000 reducers.
 */
const PARAMETERS = [
  defineIntegerParameter('maps', 'Number of map tasks. Each takes 22 s.', 375, 1000),
  defineIntegerParameter('reducers', 'Number of reducers. Each takes 230 s after the map phase.', 100, 100),
  defineIntegerParameter('workers', 'Number of workers. Each runs one map task and one reducer at a time.', 44, 200, 2),
  defineIntegerParameter('slow', 'Number of stragglers: workers that take 4.7 times as long as the others.', 1, 200, 0),
  defineIntegerParameter(
    'killed',
    'Number of workers that crash. A crashed worker loses its tasks and restarts immediately.',
    0,
    200,
    0,
  ),
  defineIntegerParameter('killedAt_s', 'Time of the crashes, in seconds after the job starts.', 180, 10_000),
  {
    kind: 'switch',
    name: 'speculative',
    meaning: 'Whether the master starts backup tasks for stragglers.',
    default: true,
  },
  SEED_PARAMETER,
] as const
type Values = ParameterValuesOf<typeof PARAMETERS>

/** The name, label and source of a reference series with job times from the MapReduce paper. */
export const MAPREDUCE_PAPER_CITATION = { name: 'the paper', label: 'MapReduce paper', source: SORT_BENCHMARK_SOURCE }

/** The curve of a sweep that plots the job time. */
export const SIMULATED_JOB_TIME_CURVE = defineMetricCurve('makespan_s', 'measured', 'Simulated')

const DONE = { name: 'reduces done', label: 'Reducers finished' }
/** The MapReduce paper kills 200 workers during its sort job. This simulation is 40 times smaller, so it kills 5. */
export const SORT_JOB_CRASHED_WORKER_COUNT = 5

/** The job times in the paper, each with the equivalent parameter values at this scale. */
const PAPER_RESULTS = [
  { name: 'as usual', label: 'Paper: normal run', value: 891, when: { speculative: true, slow: 1, killed: 0 } },
  {
    name: 'without backups',
    label: 'Paper: no backup tasks',
    value: 1283,
    when: { speculative: false, slow: 1, killed: 0 },
  },
  {
    name: '200 of 1,746 workers killed',
    label: 'Paper: 200 of 1,746 workers crash',
    value: 933,
    when: { speculative: true, slow: 1, killed: SORT_JOB_CRASHED_WORKER_COUNT },
  },
] as const
const LATEST_s = maxOverItems(PAPER_RESULTS, ({ value }) => value)

/**
 * Creates an experiment that runs a scaled-down version of the paper's sort job. `defaults` overrides the default
 * parameter values.
 */
export function createSortBenchmarkExperiment(
  own: Pick<Experiment, 'name' | 'title' | 'summary' | 'sweeps'>,
  defaults: ParameterValues = {},
): Experiment {
  return defineExperiment({
    ...own,
    parameters: PARAMETERS.map(
      (parameter) => ({ ...parameter, default: defaults[parameter.name] ?? parameter.default }) as typeof parameter,
    ),
    figures: {
      makespan_s: 'Job time: seconds from submission until the last reducer finishes.',
      backups: 'Number of backup tasks started.',
      rerunMaps: 'Number of map tasks re-executed because their output was lost.',
    },
    published: PAPER_RESULTS.map(({ value, when }) => ({
      figure: 'makespan_s',
      value,
      source: SORT_BENCHMARK_SOURCE,
      when: { maps: 375, reducers: 100, workers: 44, ...when },
      note: 'The simulated job is 40 times smaller than the job in the paper. The task durations come from figure 3 of the paper.',
    })),
    charts: [
      defineLineChart(
        'Reducers finished over time',
        chartAxisFromZero('Time since submission (s)'),
        fractionChartAxis('Fraction of reducers finished'),
        [DONE.name, ...namesOfItems(PAPER_RESULTS)],
      ),
    ],
    validate(values) {
      if (values.maps < MIN_MAPS) {
        const expected = `at least ${MIN_MAPS}, because fewer map tasks produce too little data to keep a reducer busy for ${REDUCE_s} s`
        return [invalidParameterValueError('maps', expected, values.maps)]
      }
      const maxKilled = Math.max(0, values.workers - values.slow - 1)
      return validateParameterAtMost('killed', values.killed, maxKilled, 'with these numbers of workers and stragglers')
    },
    run: runSortJob,
  })
}

const [MAP_s, REDUCE_s, SLOWNESS] = [22, 230, 4.7] as const
/** The time that all tasks would take in sequence, with the default parameters. */
export const SORT_JOB_SEQUENTIAL_TIME_s = 375 * MAP_s + 100 * REDUCE_s
/** Workers that are not stragglers are faster or slower by up to this fraction. */
const SPEED_VARIATION = 0.05

/** Runs the job in the simulation engine, with the real scheduler, heartbeats and backup tasks. */
async function runSortJob(values: Values, yieldControl: YieldToEventLoop): Promise<ComputedExperimentResult> {
  const tasks = values.maps + values.reducers
  const { job, operations } = await runMapReduceJob(sortScenario(values), ({ mapsDone, reducesDone }) =>
    yieldControl(Math.min(1, (mapsDone + reducesDone) / tasks)),
  )
  const timesOf = (operation: number) => operations[operation - 1]
  const start_us = timesOf(job.operation)?.invoked_us ?? 0
  const endOf = (operation: number) => ((timesOf(operation)?.returned_us ?? 0) - start_us) / 1e6
  const attempts = [...job.maps, ...job.reduces].flatMap((task) => task.attempts)
  const reducerEnds_s = job.reduces.map(({ attempts, winner }) => endOf(attempts[winner?.attempt ?? 0]?.operation ?? 0))
  return {
    summary: {
      makespan_s: endOf(job.operation),
      backups: attempts.filter(({ backup }) => backup).length,
      rerunMaps: job.maps.flatMap((map) => map.attempts.slice(1)).filter(({ backup }) => !backup).length,
    },
    series: [{ ...DONE, points: cumulativeDistribution(reducerEnds_s, LATEST_s) }],
    reference: PAPER_RESULTS.map(({ name, label, value }) => ({
      name,
      label,
      source: SORT_BENCHMARK_SOURCE,
      points: verticalLineAt(value),
    })),
  }
}

function sortScenario(values: Values): Scenario {
  const { maps, reducers, workers, slow, killed, killedAt_s, seed } = values
  const random = new RandomStream(seed, 'workload')
  const names = range(workers).map((i) => `w${i + 1}`)
  const line = `${oneKeyPerReducer(reducers).join(' ')}\n`
  // The bytes that each reducer fetches: one key with its count from every map task.
  const fetched = maps * (KEY_LETTERS + 4)
  const config = {
    // The leading space makes each line start one byte after a split boundary, so that each split gets exactly one
    // line. A line that starts exactly at a boundary would be read by the previous split.
    input: { text: ` ${line.repeat(maps)}` },
    split_bytes: line.length,
    block_bytes: line.length,
    reducers,
    replication: Math.min(3, workers),
    workers: names.map((name, i) => ({
      name,
      slots: 1,
      speed: i < slow ? 1 / SLOWNESS : 1 + SPEED_VARIATION * (2 * random.float() - 1),
    })),
    speculative: values.speculative,
    slowstart: 0.05,
    costs: { task_start_s: MAP_s, reduce_mb_s: fetched / (REDUCE_s - MAP_s) / 1e6, map_mb_s: 1e6, read_mb_s: 1e6 },
  }
  // Stragglers are never killed.
  const victims = names.slice(slow, slow + killed)
  const actions = [
    { do: 'submit' },
    ...victims.map((node) => ({ do: 'crash', node, at_ms: 1000 * killedAt_s })),
    ...victims.map((node) => ({ do: 'recover', node, at_ms: 1000 * killedAt_s + 1000 })),
  ]
  return createMapReduceJobScenario('Sort', seed, config, actions)
}

const KEY_LETTERS = 5
/**
 * The smallest allowed number of map tasks. The reducers' processing rate (`reduce_mb_s`) is chosen so that a reducer
 * always takes `REDUCE_s`. Fewer map tasks produce less data and so need a lower rate, but a scenario allows no rate
 * below 1 byte per second.
 */
const MIN_MAPS = Math.ceil((REDUCE_s - MAP_s) / (KEY_LETTERS + 4))

/** Finds one key for each reducer, so that all reducers have the same amount of work. */
function oneKeyPerReducer(reducers: number): readonly string[] {
  const keys = new Map<number, string>()
  for (let i = 10 ** (KEY_LETTERS - 1); keys.size < reducers; i++) {
    const reducer = reducerForKey(String(i), 'hash', reducers)
    if (!keys.has(reducer)) keys.set(reducer, String(i))
  }
  return [...keys.values()]
}
