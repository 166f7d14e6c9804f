import { group, range } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { SCENARIO_LIMITS } from '../../engine/scenario/schema.ts'
import { indexItemsBy, maxOverItems } from '../../engine/text/collections.ts'
import { chartAxisFromZero, defineMetricCurve, fractionChartAxis } from '../chartSpecs.ts'
import { defineExperiment, type ParameterValuesOf } from '../defineExperiment.ts'
import { validateParameterAtMost } from '../parameterErrors.ts'
import { defineChoiceParameter, defineDecimalParameter, defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'
import { arithmeticMean } from '../statistics.ts'
import { createJobCompletionCdfSeries, JOB_COMPLETION_CHART } from './jobTimes.ts'
import { createMesosExperimentScenario, runAndCollectTaskAttempts, type TimedTaskAttempt } from './runCluster.ts'

/** The number of replicas of each block, as in HDFS. */
const REPLICAS = 3
/** The number of tasks that an agent runs at a time. */
const SLOTS = 4
/**
 * After a framework declines an offer, the master does not offer it the same resources for this long. The interval
 * between allocation rounds has the same value.
 */
const REFUSAL_s = 0.5
const SOURCE = 'Hindman et al. 2011, section 6.3'
const WAITS_s = [0, 0.25, 0.5, 1, 2, 5]

const PARAMETERS = [
  defineChoiceParameter(
    'scheduler',
    'static: each framework has its own partition of the agents. mesos: all frameworks share all agents through offers.',
    'mesos',
    ['static', 'mesos'],
  ),
  defineDecimalParameter(
    'wait_s',
    'Seconds that a job waits for an agent that stores its input. With 0, the job accepts any offer.',
    5,
    600,
  ),
  defineIntegerParameter('nodes', 'Number of agents. Each agent runs four tasks at a time.', 93, 500, REPLICAS),
  defineIntegerParameter('frameworks', 'Number of frameworks that share the agents.', 16, 20),
  defineIntegerParameter('jobs', 'Total number of jobs.', 200, 1000),
  defineIntegerParameter(
    'tasks',
    'Number of tasks per job. Each task reads one block, which has three replicas.',
    10,
    1000,
  ),
  defineDecimalParameter('task_s', 'Average task duration in seconds.', 10, 1000, 1),
  defineDecimalParameter(
    'load',
    'How much work arrives, as a fraction of the work that the cluster can handle.',
    0.85,
    2,
    0.05,
  ),
  SEED_PARAMETER,
] as const
type Values = ParameterValuesOf<typeof PARAMETERS>

/**
 * Measures delay scheduling (Zaharia et al., EuroSys 2010), in which a job waits a limited time for an agent that
 * stores its input. Several Hadoop frameworks share the cluster, and their files are spread over all agents. The
 * settings follow the Mesos paper.
 */
export default defineExperiment({
  name: 'mesos/delay-scheduling',
  title: 'Delay scheduling',
  summary:
    'Measures how data locality improves when jobs wait longer. Data locality is the fraction of tasks that run on an agent that stores their input.',
  parameters: PARAMETERS,
  figures: {
    local: 'Fraction of tasks that ran on an agent that stores their input.',
    meanJob_s:
      'Average time from a job’s arrival to its completion, in seconds. In this simulation, reading input over the network takes no extra time, so the result shows only the cost of waiting.',
  },
  published: [{ figure: 'local', value: 0.18, source: SOURCE, when: { scheduler: 'static' } }],
  charts: [JOB_COMPLETION_CHART],
  sweeps: [
    {
      title: 'Data locality vs. waiting time',
      parameter: 'wait_s',
      values: WAITS_s,
      figures: [defineMetricCurve('local')],
      x: chartAxisFromZero('Maximum wait for data locality (s)'),
      y: fractionChartAxis('Fraction of tasks that are local'),
      // For a wait of 1 s, the paper says only "above 90%", so the chart uses 0.9.
      reference: [
        {
          name: 'the paper',
          label: 'Mesos paper',
          source: SOURCE,
          points: [
            [1, 0.9],
            [5, 0.95],
          ],
        },
      ],
      fixed: { scheduler: 'mesos' },
    },
  ],
  validate: ({ tasks, jobs }) =>
    validateParameterAtMost('tasks', tasks, SCENARIO_LIMITS.actions / jobs, 'tasks per job with this number of jobs'),
  async run(values, yieldControl) {
    const tasks = workload(values)
    const scenario = createMesosExperimentScenario(clusterOf(values), tasks, values.seed)
    const attempts = await runAndCollectTaskAttempts(scenario, tasks.length, yieldControl)
    const attemptByTask = indexItemsBy(attempts, (attempt) => attempt.task)
    const runOf = ({ task }: (typeof tasks)[number]) => attemptByTask.get(task.name) as TimedTaskAttempt
    const jobs_s = [...group(tasks, ({ task }) => task.job).values()].map(
      (all) => maxOverItems(all, (item) => runOf(item).ended_s) - (all[0]?.at_ms ?? 0) / 1000,
    )
    return {
      summary: {
        local: arithmeticMean(tasks.map((task) => (task.task.prefers.includes(runOf(task).agent) ? 1 : 0))),
        meanJob_s: arithmeticMean(jobs_s),
      },
      series: [createJobCompletionCdfSeries(jobs_s)],
    }
  },
})

const frameworkNames = (values: Values) => range(values.frameworks).map((i) => `Hadoop ${i + 1}`)

function clusterOf(values: Values) {
  const { wait_s } = values
  const policy = wait_s === 0 ? ('greedy' as const) : ('delay' as const)
  return {
    agents: { count: values.nodes, cpus: SLOTS, mem_gb: 15 },
    // Keep this interval and `refuse_s` short. A framework declines an agent that lacks the current job's input, but
    // its next job may need exactly this agent. The agent must be offered again before that job stops waiting.
    allocation_interval_s: REFUSAL_s,
    frameworks: frameworkNames(values).map((name) => ({ name, policy, wait_s, refuse_s: REFUSAL_s })),
    scheduler: values.scheduler,
  }
}

/** Generates the tasks of jobs that arrive at regular intervals. Each job goes to a random framework. */
function workload(values: Values) {
  const random = new RandomStream(values.seed, 'workload')
  const { nodes, tasks, task_s } = values
  const between_s = (tasks * task_s) / (values.load * nodes * SLOTS)
  const names = frameworkNames(values)
  const holders = () => {
    const agents = new Set<string>()
    while (agents.size < REPLICAS) agents.add(`S${random.below(nodes) + 1}`)
    return [...agents]
  }
  return range(values.jobs).flatMap((j) => {
    const framework = names[random.below(names.length)] as string
    return range(tasks).map((t) => ({
      do: 'submit' as const,
      at_ms: Math.round(1000 * (1 + j * between_s)),
      framework,
      task: {
        name: `task ${j + 1}-${t + 1}`,
        job: `job ${j + 1}`,
        cpus: 1,
        mem_gb: 1,
        // Between 0.5 and 1.5 times the mean duration.
        duration_s: Math.round(task_s * (500 + random.float() * 1000)) / 1000,
        prefers: holders(),
      },
    }))
  })
}
