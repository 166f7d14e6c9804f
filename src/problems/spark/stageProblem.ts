import type { World } from '../../engine/kernel/world.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { getLoadedProtocol } from '../../narration/registry.ts'
import { type SparkNodeState, sparkDriverOf } from '../../protocols/spark/state.ts'
import { createProblemScenarioHeader, runScenarioAndObserveSteps } from '../observedRun.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator } from '../problemRandom.ts'
import { drawSparkStagesFigure } from './stageFigure.ts'
import { chooseRandomSparkProgram } from './stageProgram.ts'
import {
  explainRddDependencies,
  explainWrongStageCount,
  explainWrongWideDependencies,
  formatRddList,
  isKeyBasedRddOperation,
  listWideDependencyParentIds,
} from './stageReasons.ts'

const TYPE = 'spark-stages'

/** Asks for the wide dependencies, the stages and the tasks of a Spark program that runs one job. */
export function generateSparkStagesProblem(seed: number): PracticeProblem {
  const given = chooseRandomSparkProgram(createProblemRandomGenerator(TYPE, seed))
  const { partitions, program } = given
  const scenario = {
    ...createProblemScenarioHeader('spark', 'The stages of a job'),
    config: { executors: partitions, program },
    actions: [{ do: 'submit' }],
  }
  const run = runScenarioAndObserveSteps(getLoadedProtocol('spark'), scenario, observeDriver)
  const { rdds, stages, tasks } = run.last
  const rddsOfStages = stages.map(
    (_, id) => tasks.find(({ stage }) => stage === id)?.computes.map(({ rdd }) => rdd) ?? [],
  )
  const wideIds = idsOfItems(rdds.filter((rdd) => listWideDependencyParentIds(rdd).length > 0))
  const answer = { wideRdds: wideIds.map((id) => id + 1), stages: stages.length, tasks: tasks.length }
  const shuffles = formatCount(rdds.flatMap(listWideDependencyParentIds).length, 'shuffle')
  const wideRdds = `${formatRddList(rdds, wideIds)} ${wideIds.length > 1 ? 'have' : 'has'} a wide dependency`
  const contents = rddsOfStages.map((ids, stage) => `Stage ${stage} computes ${formatRddList(rdds, ids)}`)
  const definedAt = run.firstStepWhere((seen) => seen.definedRdds === rdds.length)
  const plannedAt = run.firstStepWhere((seen) => seen.stages.length > 0)
  const finishedAt = run.firstStepWhere((seen) => seen.stages.at(-1) === 'done')
  const reasons = rdds.filter(isKeyBasedRddOperation).map((rdd) => explainRddDependencies(rdds, rdd))
  const parts: ProblemPart[] = [
    {
      label: 'RDDs with a wide dependency',
      input: { kind: 'set' },
      expected: answer.wideRdds,
      explanation: [`Only ${wideRdds}.`, ...reasons].join(' '),
      diagnose: (value) => explainWrongWideDependencies(rdds, value),
      at: definedAt,
    },
    {
      label: 'Number of stages',
      input: NUMERIC_ANSWER_INPUT,
      expected: answer.stages,
      working: `${shuffles} + 1 = ${answer.stages}`,
      explanation: `The job has ${answer.stages} stages, because each shuffle ends a stage, and the action ends the last stage. ${contents.join('. ')}.`,
      diagnose: (value) => explainWrongStageCount(rdds, value),
      at: plannedAt,
    },
    {
      label: 'Number of tasks',
      input: NUMERIC_ANSWER_INPUT,
      expected: answer.tasks,
      working: `${answer.stages} × ${partitions} = ${answer.tasks}`,
      explanation: `The job runs ${answer.tasks} tasks, because each of its ${answer.stages} stages has one task for each of the ${partitions} partitions.`,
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
      claim: `Only *${wideRdds}*. Each partition of such an RDD needs records from every partition of its input.`,
    },
    {
      at: plannedAt,
      label: 'Stages',
      check: [{ path: 'status', equals: 'running' }],
      claim: `The action starts a job. The driver divides the lineage at its ${shuffles}, so the job has *${answer.stages} stages*.`,
    },
    {
      at: finishedAt,
      label: 'Tasks',
      check: [
        { path: 'stages.length', equals: answer.stages },
        { path: 'tasks.length', equals: answer.tasks },
      ],
      claim: `Each of the ${answer.stages} stages ran one task for each of its ${partitions} partitions, so the job ran *${answer.tasks} tasks*.`,
    },
  ]
  const rules = `Every RDD has ${partitions} partitions, and no task fails. All operations that group, join or partition by key use the same hash partitioner. They shuffle only the inputs that do not have this partitioner yet, and their result has it. filter and mapValues keep the partitioner, but map loses it. An RDD has a wide dependency if its operation shuffles an input. Enter each RDD as the number in its name.`
  return {
    type: TYPE,
    seed,
    headline: 'How many stages does this Spark program run?',
    rules,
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
  const { rdds, definedRdds, stages, tasks } = sparkDriverOf(world as World<SparkNodeState>)
  return {
    rdds,
    definedRdds,
    stages: stages.map(({ status }) => status),
    tasks: Object.values(tasks).map(({ task }) => task),
  }
}
