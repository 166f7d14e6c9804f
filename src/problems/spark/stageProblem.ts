import type { World } from '../../engine/kernel/world.ts'
import { distinctItems, idsOfItems, withoutItem } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { type SparkNodeState, sparkDriverOf } from '../../protocols/spark/state.ts'
import type { ProblemDefinition, SolvedProblem } from '../definition.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'
import type { ProblemPart } from '../problem.ts'
import { createNumberInput } from '../problem.ts'
import { drawSparkStagesFigure } from './stageFigure.ts'
import { chooseRandomSparkProgram, type StageProgram } from './stageProgram.ts'
import {
  explainRddDependencies,
  explainWrongStageCount,
  explainWrongWideDependencies,
  formatRddList,
  isKeyBasedRddOperation,
  listWideDependencyParentIds,
} from './stageReasons.ts'

const PARTITIONER_RULE =
  'An operation shuffles only the inputs that do not have its partitioner yet, and its result has this partitioner. filter and mapValues keep the partitioner, but map loses it.'
const WIDE_DEPENDENCY_RULE = 'An RDD has a wide dependency if its operation shuffles an input.'

/** With more RDDs, the figure and the explanations would be too long to read. */
const MAX_RDDS = 20
const SAMPLE_INPUT = { text: 'to be or not to be\nlet it be let it be\nit is not to be\n'.repeat(4) }

/** Asks for the wide dependencies, the stages and the tasks of a Spark program. */
export const sparkStagesProblem: ProblemDefinition<StageProgram> = {
  fields: {
    program: { label: 'Program (JavaScript)', width: 560, lines: 8 },
    partitions: { label: 'Default partitions', width: 124 },
  },
  help: 'sc.textFile reads a short sample text, whatever the file’s name is.',
  parse: (fields) => ({
    partitions: fields.integer('partitions', 1, 8),
    program: fields.texts.program?.trim() || fields.refuse('program', 'Enter a program.'),
  }),
  format: (given) => ({ ...given }),
  generate: chooseRandomSparkProgram,
  solve,
}

function solve(given: StageProgram, seed?: number): SolvedProblem {
  const { partitions, program } = given
  const scenario = {
    ...createProblemScenarioHeader('spark', 'The stages of a job'),
    config: { executors: partitions, program, ...(program.includes('textFile') && { input: SAMPLE_INPUT }) },
    actions: [{ do: 'submit' }],
  }
  const run = runScenarioAndObserveSteps(getLoadedProtocol('spark'), scenario, observeDriver)
  const { stages, tasks, hasFailed } = run.last
  if (hasFailed) throw new Error('A task of this program fails. Run the program in the Spark editor to see the error.')
  if (tasks.length === 0) throw new Error('The program runs no task. End it with an action, such as collect().')
  if (run.last.rdds.length > MAX_RDDS) throw new Error(`The program creates more than ${MAX_RDDS} RDDs.`)
  // The student enters an RDD as its number, so the RDDs of any program get numbered names.
  const rdds = run.last.rdds.map((rdd) => ({ ...rdd, name: `rdd${rdd.id + 1}` }))
  const tasksOfStages = stages.map((_, id) => tasks.filter(({ stage }) => stage === id))
  const rddsOfStages = tasksOfStages.map((own) =>
    distinctItems(own.flatMap(({ computes }) => computes.map(({ rdd }) => rdd))),
  )
  // A stage is skipped if an earlier job has computed its output.
  const taskCounts = withoutItem(
    tasksOfStages.map(({ length }) => length),
    0,
  )
  const isUniform = taskCounts.every((count) => count === partitions)
  const wideIds = idsOfItems(rdds.filter((rdd) => listWideDependencyParentIds(rdd).length > 0))
  const answer = { wideRdds: wideIds.map((id) => id + 1), stages: taskCounts.length, tasks: tasks.length }
  const shuffles = formatCount(rdds.flatMap(listWideDependencyParentIds).length, 'shuffle')
  const wideRdds =
    wideIds.length === 0
      ? 'narrow dependencies occur'
      : `${formatRddList(rdds, wideIds)} ${wideIds.length > 1 ? 'have' : 'has'} a wide dependency`
  const contents = rddsOfStages.flatMap((ids, stage) =>
    ids.length === 0 ? [] : `Stage ${stage} computes ${formatRddList(rdds, ids)}`,
  )
  const isOneJob = run.last.jobCount === 1
  const stageTotal = `${isOneJob ? 'job has' : `program’s ${run.last.jobCount} jobs run`} ${formatCount(answer.stages, 'stage')}`
  const definedAt = run.firstStepWhere((seen) => seen.definedRdds === rdds.length)
  const plannedAt = run.firstStepWhere((seen) => seen.stages.length === stages.length)
  const finishedAt = run.firstStepWhere((seen) => seen.stages.length === stages.length && seen.stages.at(-1) === 'done')
  const reasons = rdds.filter(isKeyBasedRddOperation).map((rdd) => explainRddDependencies(rdds, rdd))
  const parts: ProblemPart[] = [
    {
      label: 'RDDs with a wide dependency',
      input: { kind: 'set', names: ['RDD', 'r'] },
      expected: answer.wideRdds,
      explanation: [`Only ${wideRdds}.`, ...reasons].join(' '),
      diagnose: (value) => explainWrongWideDependencies(rdds, value),
      at: definedAt,
    },
    {
      label: 'Number of stages',
      input: createNumberInput({ units: ['stage'] }),
      expected: answer.stages,
      working: isOneJob ? `${formatCount(answer.stages - 1, 'shuffle')} + 1 = ${answer.stages}` : undefined,
      explanation: `The ${stageTotal}, because each shuffle ends a stage, and the action ends the last stage. ${contents.join('. ')}.`,
      diagnose: (value) => (isOneJob ? explainWrongStageCount(rdds, value) : undefined),
      at: plannedAt,
    },
    {
      label: 'Number of tasks',
      input: createNumberInput({ units: ['task'] }),
      expected: answer.tasks,
      working: `${isUniform ? `${answer.stages} × ${partitions}` : taskCounts.join(' + ')} = ${answer.tasks}`,
      explanation: `Spark runs ${formatCount(answer.tasks, 'task')}, because each stage has one task for each partition that it computes.`,
      diagnose: (value) =>
        value === rdds.length * partitions
          ? 'You counted one task for each partition of each RDD. One task runs all operations of its stage.'
          : undefined,
      at: finishedAt,
    },
  ]
  const keySteps = [
    {
      at: definedAt,
      label: 'Lineage',
      check: [{ path: 'tasks.length', equals: 0 }],
      claim: `Only *${wideRdds}*. With a wide dependency, each partition needs records from every partition of its input.`,
    },
    {
      at: plannedAt,
      label: 'Stages',
      check: [{ path: 'status', equals: 'running' }],
      claim: `The action starts a job. The driver divides the lineage at its ${shuffles}, so *the ${stageTotal}*.`,
    },
    {
      at: finishedAt,
      label: 'Tasks',
      check: [
        { path: 'stages.length', equals: stages.length },
        { path: 'tasks.length', equals: answer.tasks },
      ],
      claim: `Each stage ran one task for each of its partitions, so Spark ran *${formatCount(answer.tasks, 'task')}*.`,
    },
  ]
  const rules =
    seed === undefined
      ? `RDDs are numbered in the order of their creation, as in the figure. ${WIDE_DEPENDENCY_RULE} Skipped stages do not count.`
      : `Every RDD has ${partitions} partitions, and no task fails. All operations that group, join or partition by key use the same hash partitioner. ${PARTITIONER_RULE} ${WIDE_DEPENDENCY_RULE} Enter each RDD as the number in its name.`
  return {
    headline: 'How many stages does this Spark program run?',
    rules,
    hints: [PARTITIONER_RULE, WIDE_DEPENDENCY_RULE],
    prompt: `A Spark driver runs this program:\n${program}\nFind the RDDs that have a wide dependency, the number of stages, and the number of tasks. ${rules}`,
    code: program,
    given,
    answer,
    scenario: { ...scenario, beats: keySteps },
    partsTitle: 'Dependencies, stages and tasks',
    parts,
    draw: (submitted) => drawSparkStagesFigure(rdds, submitted && rddsOfStages),
  }
}

function observeDriver(world: World) {
  const { rdds, definedRdds, stages, tasks, jobs, status } = sparkDriverOf(world as World<SparkNodeState>)
  return {
    rdds,
    definedRdds,
    jobCount: jobs.length,
    hasFailed: status === 'failed',
    stages: stages.map((stage) => stage.status),
    tasks: Object.values(tasks).map(({ task }) => task),
  }
}
