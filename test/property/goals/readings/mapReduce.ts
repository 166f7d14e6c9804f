import { runInNewContext } from 'node:vm'
import { sum } from 'd3-array'
import type { RunReadings } from './reading.ts'

const attemptsOf = ({ attempts }, name: string) => attempts.filter(({ task }) => task.startsWith(name))
const listRepeated = (run, kind: 'm' | 'r') => attemptsOf(run, kind).filter(({ attempt }) => attempt > 0)
const isFinished = ({ output, config, makespan_us }) => output.length === config.reducers && makespan_us !== null
const hasFinished = (run, task: string) =>
  run.findState((state) => attemptsOf(state, task).some(({ attempt, state }) => attempt === 0 && state === 'done'))

const readsLocally = (run) =>
  attemptsOf(run, 'm').every(({ task, node }) => run.blocks[Number(task.slice(1))].replicas.includes(node))

/** The temperatures of Berlin and Rome, reduced without a combiner. */
function isUnchangedByCombiner({ config, output }): boolean {
  const reduce = runInNewContext(config.job.reduce)
  const expected = [reduce('berlin', [2, 4, 9, 5]), reduce('rome', [14, 20, 18, 12])]
  return output.every(({ pairs }, i) => pairs[0][1] === expected[i])
}

export const MAPREDUCE_READINGS: RunReadings = {
  'task-restart-only-a-reducer': {
    goals: {
      'A reduce task runs again.': (run) => listRepeated(run, 'r').length > 0,
      'Only that one task runs again.': (run) =>
        listRepeated(run, 'r').length === 1 && listRepeated(run, 'm').length === 0,
    },
  },
  'task-twsnu5': {
    goals: {
      'No reducer gets more than 4 pairs.': ({ output, grouped }) =>
        output.every(({ pairs }) => sum(pairs.map(([word]) => grouped[word].length)) <= 4),
    },
  },
  'task-7k7x3p': { goals: { 'The combiner does not change the result.': isUnchangedByCombiner } },
  'task-second-slot': { goals: { 'All 4 map tasks read locally.': readsLocally } },
  'task-second-replica': {
    goals: {
      'All 4 map tasks read locally.': readsLocally,
      'No split has more than two replicas.': ({ config }) => config.replication <= 2,
    },
  },
  // Every map task has finished when this task starts.
  'task-btbl2t': { goals: { 'A finished map task runs again.': (run) => listRepeated(run, 'm').length > 0 } },
  'task-1cyjjob': { goals: { 'The job fails.': (run) => run.why !== null || !isFinished(run) } },
  'task-pcj7rb': {
    goals: {
      // The page shows the time with one decimal place.
      'The job takes less than 32.3 s.': (run) => isFinished(run) && Math.round(run.makespan_us / 1e5) < 323,
    },
  },
  'mapreduce-challenge-again': {
    goals: {
      'Map task 2 finishes': (run) => hasFinished(run, 'm2'),
      'Map task 2 is re-executed': (run) => attemptsOf(run, 'm2').length > 1,
      'The job finishes': isFinished,
    },
  },
  'mapreduce-challenge-backup': {
    goals: {
      'Map task 3 gets a backup task': (run) => attemptsOf(run, 'm3').length > 1,
      'The backup task finishes first': (run) =>
        attemptsOf(run, 'm3').length > 1 && attemptsOf(run, 'm3')[0].state !== 'done' && isFinished(run),
      'The job finishes': isFinished,
    },
  },
}
