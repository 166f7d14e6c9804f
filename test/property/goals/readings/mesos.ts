import { sum } from 'd3-array'
import type { RunReadings } from './reading.ts'

const tasksOf = ({ tasks }, name: string) => tasks.filter(({ framework }) => framework === name)
const hasStarted = ({ started_us }) => started_us !== null
const isRunning = (task) => hasStarted(task) && task.ended_us === null
const countRunning = (run, name: string) => tasksOf(run, name).filter(isRunning).length
const isIdle = (name: string) => (run) => !run.tasks.some((task) => task.agent === name && hasStarted(task))
const countFreeCpus = ({ tasks }, { name, total }) =>
  total.cpus - sum(tasks.filter((task) => task.agent === name && isRunning(task)).map(({ cpus }) => cpus))

const readsLocally = (name: string) => (run) => {
  const written = run.config.frameworks.find((framework) => framework.name === name).tasks
  return tasksOf(run, name).every(({ agent }, i) => agent === null || written[i].prefers.includes(agent))
}

export const MESOS_READINGS: RunReadings = {
  'task-place-four-tasks': {
    goals: {
      'All four tasks run.': (run) => countRunning(run, 'Spark') === 4,
      'No task reads its input over the network.': readsLocally('Spark'),
    },
  },
  'task-hvk7oz': {
    goals: {
      'All three tasks run.': (run) => countRunning(run, 'Hadoop') === 3,
      'No task reads its input over the network.': readsLocally('Hadoop'),
    },
  },
  'task-choose-a-weight': {
    goals: {
      'Web runs exactly five tasks.': (run) => countRunning(run, 'Web') === 5,
      'Batch runs two tasks.': (run) => countRunning(run, 'Batch') === 2,
    },
  },
  'task-4dqoj5': {
    goals: {
      'H1 reads locally, so it runs for only 8 s.': (run) => {
        const [{ agent, started_us, ended_us }] = tasksOf(run, 'Hadoop')
        return agent === 'S2' && ended_us - started_us === 8e6
      },
      'H2 ends before H1, so it does not delay the job.': (run) => {
        const [first, second] = tasksOf(run, 'Hadoop').map(({ ended_us }) => ended_us ?? Infinity)
        return second < first
      },
    },
  },
  'task-w20t8w': {
    goals: {
      'No task holds CPUs while it waits for the other tasks.': (run) =>
        !run.findState((state) => [1, 2].includes(tasksOf(state, 'Pregel').filter(({ agent }) => agent).length)),
      'All three tasks are launched.': (run) => tasksOf(run, 'Pregel').every(hasStarted),
    },
  },
  'task-1oiptt7': {
    goals: {
      'Pregel’s task P1 runs.': (run) => tasksOf(run, 'Pregel').every(hasStarted),
      'The smallest agent, S3, still gets tasks.': (run) => !isIdle('S3')(run),
    },
    headline: ({ config }) => config.min_offer_cpus === 3,
  },
  'mesos-challenge-idle': {
    goals: {
      'Agent S1 runs no tasks': isIdle('S1'),
      'Agent S2 runs no tasks': isIdle('S2'),
      'Agent S3 runs no tasks': isIdle('S3'),
    },
  },
  'mesos-challenge-starve': {
    goals: {
      'Hadoop has not run a task on any agent': (run) => !tasksOf(run, 'Hadoop').some(hasStarted),
      'Each agent has at least 6 free CPUs at the end': (run) =>
        run.agents.every((agent) => countFreeCpus(run, agent) >= 6),
    },
  },
}
