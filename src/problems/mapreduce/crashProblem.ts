import { idsOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { MapReduceTaskKind } from '../../protocols/mapreduce/state.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { matchKnownName } from '../namedRows.ts'
import { createKnownMistakeExplainer, createNumberInput, type ProblemPart, type ProblemPartValue } from '../problem.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { drawWorkerCrashFigure } from './crashFigure.ts'
import {
  chooseWorkerCrash,
  countTaskRounds,
  listCrashWorkers,
  simulateWorkerCrash,
  type TaskAtCrash,
  type WorkerCrashQuestion,
} from './crashRun.ts'

/** Asks which tasks the master re-executes after a worker crashes (OSDI 2004, section 3.3). */
export const workerCrashProblem: ProblemDefinition<WorkerCrashQuestion> = {
  fields: {
    workers: { label: 'Workers', width: 72 },
    maps: { label: 'Map tasks', width: 84 },
    reducers: { label: 'Reduce tasks', width: 100 },
    crashed: { label: 'Worker that crashes', width: 140 },
    round: { label: 'Round of the crash', width: 130 },
  },
  help: 'Until the crash, each worker runs one task in each round. The reduce tasks start after the last round of map tasks.',
  parse(fields) {
    const workers = fields.integer('workers', 2, 8)
    const maps = fields.integer('maps', 1, 16)
    const reducers = fields.integer('reducers', 1, 12)
    const name = (fields.texts.crashed ?? '').trim().replace(/^(?:worker *)?w?(?=\d)/i, 'w')
    const crashed = matchKnownName(fields, 'crashed', listCrashWorkers(workers), name)
    const round = fields.integer('round', 1, countTaskRounds(maps, workers) + countTaskRounds(reducers, workers))
    return { workers, maps, reducers, crashed, round }
  },
  format: (question) => ({ ...question }),
  generate: chooseWorkerCrash,
  solve,
}

const RULES =
  'Task m0 is the first map task, and r0 is the first reduce task. The worker does not recover, and nothing else fails. Every reduce task needs the output of every map task. There are no backup tasks.'

const HINTS = [
  'Ask where each task’s output is stored. A map task writes to its worker’s local disk, and a reduce task writes to HDFS.',
]

const formatTasks = (tasks: readonly TaskAtCrash[]) => joinItemsWithAnd(idsOfItems(tasks))

const isInState = (wanted: TaskAtCrash['state']) => (task: TaskAtCrash) => task.state === wanted

function describeSchedule({ workers, maps, reducers, crashed }: WorkerCrashQuestion, tasks: readonly TaskAtCrash[]) {
  const rows = listCrashWorkers(workers).map((name) => {
    const own = tasks.filter(({ worker }) => worker === name)
    const [done, running] = [own.filter(isInState('done')), own.filter(isInState('running'))]
    return `Worker ${name} ${done.length > 0 ? `has finished ${formatTasks(done)}, and ` : ''}is ${running.length > 0 ? `running ${formatTasks(running)}` : 'idle'}.`
  })
  const waiting = tasks.filter(isInState('waiting'))
  return [
    `A MapReduce job has ${formatCount(maps, 'map task')} and ${formatCount(reducers, 'reduce task')}.`,
    ...rows,
    ...(waiting.length > 0 ? [`The master has not yet assigned ${formatTasks(waiting)}.`] : []),
    `Now worker ${crashed} crashes.`,
  ].join(' ')
}

/** Says why the crash does or does not make the task run again. */
function explainTask({ id, kind, state, worker }: TaskAtCrash, crashed: string): string {
  if (state === 'waiting') return `Task ${id} has not started yet, so it runs only once.`
  if (worker !== crashed)
    return `Task ${id} ${state === 'done' ? 'ran' : 'runs'} on worker ${worker}, which has not crashed, so its work is not lost.`
  if (state === 'running') return `Task ${id} was running on worker ${crashed}, so it must start again.`
  return kind === 'map'
    ? `Task ${id} had finished, but its output was only on the local disk of worker ${crashed}.`
    : `Task ${id} had finished, and HDFS has a replica of its output on another worker.`
}

function solve(question: WorkerCrashQuestion): SolvedProblem {
  const { maps, crashed } = question
  const { scenario, tasks, secondWorkerOf, mapAttemptCount, crashedAt, detectedAt } = simulateWorkerCrash(question)
  const repeated = tasks.filter(({ id }) => secondWorkerOf(id) !== undefined)
  const ofKind = (some: readonly TaskAtCrash[], kind: MapReduceTaskKind) => some.filter((task) => task.kind === kind)
  const [lostMaps, lostReduces] = [ofKind(repeated, 'map'), ofKind(repeated, 'reduce')]
  const own = tasks.filter(({ worker }) => worker === crashed)

  function explainKind(kind: MapReduceTaskKind): string {
    const [done = [], running = []] = (['done', 'running'] as const).map((state) =>
      ofKind(own, kind).filter(isInState(state)),
    )
    const again = ofKind(repeated, kind)
    if (again.length === 0) return `No ${kind} task runs again, because worker ${crashed} had not started any.`
    const reasons = [
      ...(kind === 'map' && done.length > 0
        ? [`the output of ${formatTasks(done)} was only on the crashed worker’s disk`]
        : []),
      ...(running.length > 0 ? [`the crash interrupted ${formatTasks(running)}`] : []),
    ]
    const safe = kind === 'reduce' && done.length > 0 ? ` The output of ${formatTasks(done)} is safe in HDFS.` : ''
    return `The master runs ${formatTasks(again)} again, because ${reasons.join(', and ')}.${safe}`
  }

  function diagnoseKind(kind: MapReduceTaskKind, value: ProblemPartValue): string | undefined {
    if (typeof value !== 'object') return undefined
    const all = ofKind(tasks, kind)
    const unknown = value.find((index) => index >= all.length)
    if (unknown !== undefined) return `The job has no ${kind} task ${unknown}. Tasks are numbered from 0.`
    const mistaken = all.find((task) => value.includes(task.index) !== repeated.includes(task))
    return mistaken && explainTask(mistaken, crashed)
  }

  const createTaskPart = (kind: MapReduceTaskKind, label: string): ProblemPart => ({
    label,
    input: {
      kind: 'set',
      names: [`${kind} task`, kind, kind.charAt(0), 'task', kind === 'map' ? 'mapper' : 'reducer'],
    },
    expected: ofKind(repeated, kind).map(({ index }) => index),
    explanation: explainKind(kind),
    diagnose: (value) => diagnoseKind(kind, value),
    at: detectedAt,
  })

  const parts: ProblemPart[] = [
    createTaskPart('map', 'Map tasks that run again'),
    createTaskPart('reduce', 'Reduce tasks that run again'),
    {
      label: 'Map task attempts in the whole job, finished or not',
      input: createNumberInput({ units: ['attempt', 'execution', 'run', 'task', 'time'] }),
      expected: mapAttemptCount,
      working: `${maps} + ${lostMaps.length} = ${mapAttemptCount}`,
      explanation: `The job needs ${formatCount(mapAttemptCount, 'map task attempt')}: one for each map task, and one more for each map task that runs again.`,
      diagnose: createKnownMistakeExplainer([
        [maps, 'A map task that runs again has two attempts. Count both.'],
        [lostMaps.length, 'Also count the first attempt of every map task.'],
        [maps + lostMaps.filter(isInState('running')).length, 'The crashed worker’s finished map tasks run again too.'],
        [maps + lostMaps.filter(isInState('done')).length, 'The attempt that the crash interrupted counts too.'],
        [mapAttemptCount + lostReduces.length, 'Count only the attempts of map tasks.'],
        [2 * maps, 'The job does not start over. The map output on the other workers is still available.'],
      ]),
      at: 'end',
    },
  ]
  const killed = [
    { path: 'counters.NUM_KILLED_MAPS', equals: lostMaps.length },
    { path: 'counters.NUM_KILLED_REDUCES', equals: lostReduces.length },
  ]
  const saved = own.filter((task) => !repeated.includes(task))
  const beats = [
    {
      at: crashedAt,
      label: 'Crash',
      check: [{ path: 'event.node', equals: crashed }],
      claim: `Worker [${crashed}] crashes while it runs ${formatTasks(own.filter(isInState('running')))}. *Everything on its local disk* becomes unreachable.`,
    },
    {
      at: detectedAt,
      label: 'Marked dead',
      check: killed,
      claim: `The master marks worker [${crashed}] dead, and *must run ${formatTasks(repeated)} again*.${saved.length > 0 ? ` The output of ${formatTasks(saved)} is safe in HDFS.` : ''}`,
    },
    {
      at: 'end',
      label: 'Result',
      check: [{ path: 'status', equals: 'done' }, ...killed],
      claim: `The job has finished after *${formatCount(mapAttemptCount, 'map task attempt')}*: ${maps} planned and ${lostMaps.length} repeated.`,
    },
  ]
  const description = describeSchedule(question, tasks)
  return {
    headline: `Worker ${crashed} crashes during a MapReduce job. Find the tasks that must run again.`,
    rules: RULES,
    hints: HINTS,
    prompt: `${description} Which map tasks and which reduce tasks run again? How many map task attempts, finished or not, does the whole job have? ${RULES}`,
    given: { ...question, tasks },
    answer: { repeated: idsOfItems(repeated), mapAttemptCount },
    scenario: { ...scenario, beats: beats.map((keyStep) => ({ ...keyStep, show: { schedule: true } })) },
    partsTitle: 'Re-execution',
    parts,
    worked: {
      headline: `After worker [${crashed}] crashes, *the master runs ${formatTasks(repeated)} again*. The job needs ${formatCount(mapAttemptCount, 'map task attempt')}.`,
    },
    draw: (submitted) =>
      submitted
        ? drawWorkerCrashFigure(
            question,
            tasks,
            `${description} The master repeats ${formatTasks(repeated)}.`,
            secondWorkerOf,
          )
        : drawWorkerCrashFigure(question, tasks, description),
  }
}
