import { group } from 'd3-array'
import { maxOverItems, minOverItems } from '../../engine/text/collections.ts'
import { sumOfField } from '../../protocols/collections.ts'
import { MESOS_LIMITS } from '../../protocols/mesos/scenario/config.ts'
import { chartAxisFromZero, defineMetricCurve, log10ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { invalidParameterValueError } from '../parameterErrors.ts'
import { defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean } from '../statistics.ts'
import {
  cpuSecondsLostInCrashes,
  createGranularityWorkload,
  FRAMEWORK_WITH_LARGE_JOBS,
  FRAMEWORK_WITH_SMALL_JOBS,
  granularityWorkloadToActions,
  type JobInGranularityExperiment,
  TASK_SLOTS_PER_AGENT,
} from './granularityWorkload.ts'
import { createJobCompletionCdfSeries, JOB_COMPLETION_CHART } from './jobTimes.ts'
import { createMesosExperimentScenario, runAndCollectTaskAttempts, type TimedTaskAttempt } from './runCluster.ts'

const TASK_DURATIONS_s = [10, 20, 50, 100, 200]
/**
 * Compares coarse-grained with fine-grained sharing. The same jobs are divided into a few long tasks or many short
 * tasks (CS162 slide 52).
 */
export default defineExperiment({
  name: 'mesos/grain',
  title: 'Coarse-grained vs. fine-grained sharing',
  summary:
    'Splits large jobs into either a few long tasks or many short tasks. Measures how long the small jobs of a second framework must wait, and how much work is lost when agents crash.',
  parameters: [
    defineDecimalParameter(
      'task_s',
      'Task granularity: the duration of each task of a large job, in seconds.',
      10,
      10_000,
      1,
    ),
    defineDecimalParameter(
      'job_s',
      'Size of a large job: the number of seconds for which it keeps all agents busy.',
      200,
      10_000,
      10,
    ),
    defineIntegerParameter('jobs', 'Number of large jobs. A small job arrives every 15 s.', 5, 50),
    defineIntegerParameter('agents', 'Number of agents. Each agent runs four tasks at a time.', 20, 500),
    defineIntegerParameter(
      'crashes',
      'Number of times that an agent crashes during the run. Each crashed agent recovers after one minute.',
      10,
      100,
      0,
    ),
    SEED_PARAMETER,
  ],
  figures: {
    meanWait_s: 'Average time from a small job’s arrival to the start of its first task, in seconds.',
    meanSmall_s: 'Average time from a small job’s arrival to its completion, in seconds.',
    meanLarge_s: 'Average time from a large job’s arrival to its completion, in seconds.',
    lost_s: 'Work lost in crashes, in CPU-seconds.',
  },
  charts: [{ ...JOB_COMPLETION_CHART, title: 'Completion times of small jobs (CDF)' }],
  sweeps: [
    {
      title: 'Delay of small jobs vs. task granularity',
      parameter: 'task_s',
      values: TASK_DURATIONS_s,
      figures: [
        defineMetricCurve('meanSmall_s', 'until it is done', 'until the job finishes'),
        defineMetricCurve('meanWait_s', 'until its first task starts', 'until the first task starts'),
      ],
      x: log10ChartAxis('Task duration in large jobs (s)'),
      y: chartAxisFromZero('Mean time after arrival (s)'),
      reference: [],
    },
    {
      title: 'Work lost in crashes vs. task granularity',
      parameter: 'task_s',
      values: TASK_DURATIONS_s,
      figures: [defineMetricCurve('lost_s')],
      x: log10ChartAxis('Task duration in large jobs (s)'),
      y: chartAxisFromZero('Lost work (CPU-seconds)'),
      reference: [],
    },
  ],
  validate(values) {
    const work_s = values.agents * TASK_SLOTS_PER_AGENT * values.job_s
    const minTask_s = Math.ceil(work_s / MESOS_LIMITS.tasks)
    return values.task_s < minTask_s
      ? [invalidParameterValueError('task_s', `at least ${minTask_s} for jobs of this size`, values.task_s)]
      : []
  },
  async run(values, yieldControl) {
    const load = createGranularityWorkload(values)
    const { large, small, crashes } = load
    const cluster = {
      agents: { count: values.agents, cpus: TASK_SLOTS_PER_AGENT, mem_gb: TASK_SLOTS_PER_AGENT },
      frameworks: [{ name: FRAMEWORK_WITH_LARGE_JOBS }, { name: FRAMEWORK_WITH_SMALL_JOBS }],
    }
    const scenario = createMesosExperimentScenario(cluster, granularityWorkloadToActions(load), values.seed)
    const tasks = sumOfField([...large, ...small], 'tasks')
    const attempts = await runAndCollectTaskAttempts(scenario, tasks, yieldControl)
    const byJob = group(attempts, ({ task }) => task.slice(0, task.indexOf('.')))
    const timesOf = (jobs: readonly JobInGranularityExperiment[], at: (all: readonly TimedTaskAttempt[]) => number) =>
      jobs.map(({ name, at_s }) => at(byJob.get(name) ?? []) - at_s)
    const firstStart = (all: readonly TimedTaskAttempt[]) => minOverItems(all, ({ started_s }) => started_s)
    const lastEnd = (all: readonly TimedTaskAttempt[]) => maxOverItems(all, ({ ended_s }) => ended_s)
    const small_s = timesOf(small, lastEnd)
    return {
      summary: {
        meanWait_s: arithmeticMean(timesOf(small, firstStart)),
        meanSmall_s: arithmeticMean(small_s),
        meanLarge_s: arithmeticMean(timesOf(large, lastEnd)),
        lost_s: cpuSecondsLostInCrashes(attempts, crashes),
      },
      series: [createJobCompletionCdfSeries(small_s)],
    }
  },
})
