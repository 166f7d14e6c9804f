import { group } from 'd3-array'
import { MESOS_LIMITS } from '../../protocols/mesos/config.ts'
import { type Experiment, numberOf, rests } from '../experiment.ts'
import { unmetRequirement } from '../parameterFault.ts'
import { count, SEED } from '../parameters.ts'
import { mean } from '../statistics.ts'
import { type Attempt, attemptsOf, clusterScenario } from './cluster.ts'
import { actionsOf, grainLoad, type Job, LARGE, lostWork, SLOTS, SMALL } from './grainLoad.ts'
import { JOB_TIMES, jobTimes } from './jobTimes.ts'

const GRAINS_s = [10, 20, 50, 100, 200]
/**
 * Compares coarse-grained with fine-grained sharing. The same jobs are divided into a few long tasks or many short
 * tasks (CS162 slide 52).
 */
export const grain: Experiment = {
  name: 'mesos/grain',
  title: 'Coarse-grained vs. fine-grained sharing',
  summary:
    'Splits large jobs into either a few long tasks or many short tasks. Measures how long the small jobs of a second framework must wait, and how much work is lost when agents crash.',
  parameters: [
    {
      kind: 'number',
      name: 'task_s',
      meaning: 'Task granularity: the duration of each task of a large job, in seconds.',
      default: 10,
      min: 1,
      max: 10_000,
    },
    {
      kind: 'number',
      name: 'job_s',
      meaning: 'Size of a large job: the number of seconds for which it keeps all agents busy.',
      default: 200,
      min: 10,
      max: 10_000,
    },
    count('jobs', 'Number of large jobs. A small job arrives every 15 s.', 5, 50),
    count('agents', 'Number of agents. Each agent runs four tasks at a time.', 20, 500),
    count(
      'crashes',
      'Number of times that an agent crashes during the run. Each crashed agent recovers after one minute.',
      10,
      100,
      0,
    ),
    SEED,
  ],
  figures: {
    meanWait_s: 'Average time from a small job’s arrival to the start of its first task, in seconds.',
    meanSmall_s: 'Average time from a small job’s arrival to its completion, in seconds.',
    meanLarge_s: 'Average time from a large job’s arrival to its completion, in seconds.',
    lost_s: 'Work lost in crashes, in CPU-seconds.',
  },
  charts: [{ ...JOB_TIMES, title: 'Completion times of small jobs (CDF)' }],
  sweeps: [
    {
      title: 'Delay of small jobs vs. task granularity',
      parameter: 'task_s',
      values: GRAINS_s,
      figures: [
        { figure: 'meanSmall_s', name: 'until it is done', label: 'until the job finishes' },
        { figure: 'meanWait_s', name: 'until its first task starts', label: 'until the first task starts' },
      ],
      x: { label: 'Task duration in large jobs (s)', scale: 'log10' },
      y: { label: 'Mean time after arrival (s)', scale: 'linear', from: 0 },
      reference: [],
    },
    {
      title: 'Work lost in crashes vs. task granularity',
      parameter: 'task_s',
      values: GRAINS_s,
      figures: [{ figure: 'lost_s', name: 'measured' }],
      x: { label: 'Task duration in large jobs (s)', scale: 'log10' },
      y: { label: 'Lost work (CPU-seconds)', scale: 'linear', from: 0 },
      reference: [],
    },
  ],
  validate(values) {
    const work_s = numberOf(values, 'agents') * SLOTS * numberOf(values, 'job_s')
    const least = Math.ceil(work_s / MESOS_LIMITS.tasks)
    return numberOf(values, 'task_s') < least
      ? [unmetRequirement('task_s', `at least ${least} for jobs of this size`, values.task_s)]
      : []
  },
  async run(values, control) {
    const load = grainLoad(values)
    const { large, small, crashes } = load
    const cluster = {
      agents: { count: numberOf(values, 'agents'), cpus: SLOTS, mem_gb: SLOTS },
      frameworks: [{ name: LARGE }, { name: SMALL }],
    }
    const scenario = clusterScenario(cluster, actionsOf(load), numberOf(values, 'seed'))
    const tasks = [...large, ...small].reduce((sum, job) => sum + job.tasks, 0)
    const attempts = await attemptsOf(scenario, tasks, rests(control))
    const byJob = group(attempts, ({ task }) => task.slice(0, task.indexOf('.')))
    const timesOf = (jobs: readonly Job[], at: (all: readonly Attempt[]) => number) =>
      jobs.map(({ name, at_s }) => at(byJob.get(name) ?? []) - at_s)
    const firstStart = (all: readonly Attempt[]) => Math.min(...all.map(({ started_s }) => started_s))
    const lastEnd = (all: readonly Attempt[]) => Math.max(...all.map(({ ended_s }) => ended_s))
    const small_s = timesOf(small, lastEnd)
    return {
      name: grain.name,
      parameters: values,
      summary: {
        meanWait_s: mean(timesOf(small, firstStart)),
        meanSmall_s: mean(small_s),
        meanLarge_s: mean(timesOf(large, lastEnd)),
        lost_s: lostWork(attempts, crashes),
      },
      series: [jobTimes(small_s)],
      reference: [],
    }
  },
}
