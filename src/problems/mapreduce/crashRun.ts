import { createArray } from '../../engine/text/collections.ts'
import { narratedMapReduceProtocol } from '../../narration/mapreduce/protocol.ts'
import { mapReduceClusterOf } from '../../protocols/mapreduce/cluster.ts'
import type { MapReduceTask, MapReduceTaskKind } from '../../protocols/mapreduce/state.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'

/** Each worker runs one task in each round. The reduce tasks start in the round after the last map task. */
export interface WorkerCrashQuestion {
  readonly workers: number
  readonly maps: number
  readonly reducers: number
  /** The name of the worker that crashes. */
  readonly crashed: string
  /** The round during which the worker crashes, from 1. */
  readonly round: number
}

/** A task at the time of the crash. A waiting task has no worker and no round. */
export interface TaskAtCrash {
  readonly id: string
  readonly kind: MapReduceTaskKind
  readonly index: number
  readonly state: MapReduceTask['state']
  readonly worker?: string
  readonly round?: number
}

/** A round is long enough for the master to detect the crash before another task ends. */
const ROUND_s = 10
const CRASH_AFTER_s = 4

export const listCrashWorkers = (workers: number): string[] => createArray(workers, (i) => `w${i + 1}`)

export const countTaskRounds = (tasks: number, workers: number): number => Math.ceil(tasks / workers)

/**
 * Chooses a crash in a round in which every worker is busy and has finished a task of that round's kind. So a crash in
 * the reduce phase always involves a finished and a running reduce task.
 */
export function chooseWorkerCrash(random: ProblemRandomGenerator): WorkerCrashQuestion {
  const workers = random.integer(3, 4)
  const crashed = random.pick(listCrashWorkers(workers))
  if (random.integer(1, 3) === 1) {
    const round = random.integer(2, 3)
    const maps = round * workers + random.integer(0, workers)
    return { workers, maps, reducers: random.integer(2, 4), crashed, round }
  }
  const maps = random.integer(workers + 1, 3 * workers)
  const reducers = 2 * workers + random.integer(0, 2)
  return { workers, maps, reducers, crashed, round: countTaskRounds(maps, workers) + 2 }
}

/** Runs the job. Returns the tasks at the time of the crash, and the worker of each task's second attempt. */
export function simulateWorkerCrash({ workers, maps, reducers, crashed, round }: WorkerCrashQuestion) {
  // Every map task has a pair for every reducer, so no reducer can do without a lost map output.
  const pairs = createArray(reducers, (i) => [String.fromCharCode(97 + i), 1])
  const scenario = {
    ...createProblemScenarioHeader('mapreduce', `Worker ${crashed} crashes`, 1),
    config: {
      input: { pairs: createArray(maps, () => pairs) },
      reducers,
      replication: 2,
      workers,
      slots: 1,
      heartbeat_s: 2,
      timeout_s: 2,
      costs: { task_start_s: ROUND_s },
    },
    actions: [{ do: 'submit' }, { do: 'crash', node: crashed, at_ms: 1000 * (ROUND_s * (round - 1) + CRASH_AFTER_s) }],
  }
  let tasks: TaskAtCrash[] | undefined
  const run = runScenarioAndObserveSteps(narratedMapReduceProtocol, scenario, (world) => {
    const { master, workers: machines } = mapReduceClusterOf(world)
    const all = [...(master.job?.maps ?? []), ...(master.job?.reduces ?? [])]
    const hasCrashed = machines.some(({ isUp }) => !isUp)
    if (hasCrashed) tasks ??= describeTasks(all, countTaskRounds(maps, workers))
    return {
      hasCrashed,
      isDetected: master.workers[crashed]?.alive === false,
      attempts: new Map(all.map(({ id, attempts }) => [id, attempts.map(({ worker }) => worker)])),
    }
  })
  if (!tasks?.some(({ worker, state }) => worker === crashed && state === 'running'))
    throw new Error(`Worker ${crashed} runs no task in round ${round}. Choose a round in which it is busy.`)
  const { attempts } = run.last
  return {
    scenario,
    tasks,
    secondWorkerOf: (id: string) => attempts.get(id)?.[1],
    mapAttemptCount: tasks.flatMap(({ id, kind }) => (kind === 'map' ? (attempts.get(id) ?? []) : [])).length,
    crashedAt: run.firstStepWhere(({ hasCrashed }) => hasCrashed),
    detectedAt: run.firstStepWhere(({ isDetected }) => isDetected),
  }
}

function describeTasks(tasks: readonly MapReduceTask[], mapRounds: number): TaskAtCrash[] {
  return tasks.map((task): TaskAtCrash => {
    const { id, state, attempts } = task
    const kind = id.startsWith('m') ? 'map' : 'reduce'
    const worker = attempts[0]?.worker
    const described = { id, kind, index: Number(id.slice(1)), state } as const
    if (worker === undefined) return described
    const earlier = tasks.filter(
      ({ id: other, attempts: [first] }) =>
        other[0] === id[0] && first?.worker === worker && first.startedTick < (attempts[0]?.startedTick ?? 0),
    )
    return { ...described, worker, round: (kind === 'map' ? 0 : mapRounds) + earlier.length + 1 }
  })
}
