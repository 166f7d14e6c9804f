import * as v from 'valibot'
import { ScenarioRun } from '../../engine/run/run.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { narratedMesosProtocol } from '../../narration/mesos/protocol.ts'
import {
  type DrfExercise,
  type DrfFramework,
  type DrfRound,
  type DrfSolution,
  getDrfShareOfFramework,
  solveDrfExercise,
} from '../../page-models/mesos/drf-exercise/drfRounds.ts'
import { createDrfScenario, keyStepNameOfDrfRound } from '../../page-models/mesos/drf-exercise/drfScenario.ts'
import { formatDrfShare } from '../../page-models/mesos/drf-exercise/drfText.ts'
import { dominantShare } from '../../protocols/mesos/allocator/modules.ts'
import { leadingMasterState } from '../../protocols/mesos/leader.ts'
import { RESOURCE_LABELS, type Resources } from '../../protocols/mesos/resources.ts'
import type { PracticeProblem, ProblemPart } from '../problem.ts'
import { NUMERIC_ANSWER_INPUT } from '../problem.ts'
import { createProblemRandomGenerator, type ProblemRandomGenerator } from '../problemRandom.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { drawDrfProblem } from './drfFigure.ts'

const TYPE = 'mesos-drf'

const formatAmounts = ({ cpus, mem_gb }: Resources) => `${formatCount(cpus, 'CPU')} and ${mem_gb} GB`

function drawExercise(random: ProblemRandomGenerator, count: number, isWeighted: boolean): DrfExercise {
  const names = ['A', 'B', 'C'].slice(0, count)
  const heavier = isWeighted ? random.pick(names) : undefined
  return {
    capacity: { cpus: random.pick([10, 12, 15, 16, 18, 20, 24]), mem_gb: random.pick([20, 24, 30, 32, 36, 40, 48]) },
    frameworks: names.map((name) => ({
      name,
      demand: { cpus: random.integer(1, 4), mem_gb: random.integer(1, 8) },
      weight: name === heavier ? 2 : 1,
    })),
  }
}

/**
 * Accepts an exercise only if its frameworks differ and its answer is unambiguous. Textbooks disagree on how to break
 * ties and on what happens when a task does not fit. So there must be no tie once every framework has a task, and no
 * framework may be skipped because its task does not fit.
 */
function isWorthSolving({ capacity, frameworks }: DrfExercise, { rounds, final }: DrfSolution): boolean {
  const counts = final.shares.map(({ allocations }) => allocations)
  const hasTie = ({ before, picked }: DrfRound) =>
    before.shares.filter(({ figure }) => figure === getDrfShareOfFramework(before, picked).figure).length > 1
  return (
    rounds.length >= 5 &&
    rounds.length <= 10 &&
    Math.min(...counts) >= 2 &&
    new Set(counts).size > 1 &&
    new Set(final.shares.map(({ resource }) => resource)).size > 1 &&
    frameworks.every(({ demand }) => demand.cpus * capacity.mem_gb !== demand.mem_gb * capacity.cpus) &&
    rounds.every(({ skipped }) => skipped.length === 0) &&
    !rounds.slice(frameworks.length).some(hasTie)
  )
}

function chooseExercise(seed: number): [DrfExercise, DrfSolution] {
  const random = createProblemRandomGenerator(TYPE, seed)
  const [count, isWeighted] = [random.integer(2, 3), random.integer(1, 3) === 1]
  for (;;) {
    const exercise = drawExercise(random, count, isWeighted)
    const solution = solveDrfExercise(exercise)
    if (isWorthSolving(exercise, solution)) return [exercise, solution]
  }
}

/** Runs the scenario, and returns each framework's dominant resource and number of tasks. */
function runToFinalAllocation(document: Record<string, unknown>, { capacity, frameworks }: DrfExercise) {
  const run = new ScenarioRun(narratedMesosProtocol, v.parse(narratedMesosProtocol.format.schema, document) as Scenario)
  run.toEnd()
  const master = leadingMasterState(run.kernel)
  const tasks = Object.values(master.agents).flatMap((agent) => agent.tasks)
  return frameworks.map((framework) => ({
    framework,
    resource:
      RESOURCE_LABELS[dominantShare(master.frameworks[framework.name]?.allocated as Resources, capacity).resource],
    tasks: tasks.filter((task) => task.framework === framework.name).length,
  }))
}

function dominantResourcePart(
  { name, demand }: DrfFramework,
  expected: string,
  { capacity, frameworks }: DrfExercise,
  { rounds }: DrfSolution,
): ProblemPart {
  const [cpu, memory] = [formatDrfShare(demand.cpus / capacity.cpus), formatDrfShare(demand.mem_gb / capacity.mem_gb)]
  const largerNumber = demand.mem_gb > demand.cpus ? RESOURCE_LABELS.mem_gb : RESOURCE_LABELS.cpus
  return {
    label: `Dominant resource of ${name}`,
    input: { kind: 'choice', options: [RESOURCE_LABELS.cpus, RESOURCE_LABELS.mem_gb] },
    expected,
    working: `${demand.cpus}/${capacity.cpus} CPUs, ${demand.mem_gb}/${capacity.mem_gb} GB`,
    explanation: `A task of ${name} needs ${cpu} of the CPUs and ${memory} of the memory. The larger share makes ${expected} its dominant resource.`,
    diagnose: (value) =>
      value === largerNumber && demand.cpus !== demand.mem_gb
        ? 'You may have compared the amounts. Divide each amount by the capacity of the cluster first.'
        : undefined,
    // Show the round in which every framework has exactly one task. Each framework's shares then equal the demand of
    // one task divided by the cluster's capacity.
    at: keyStepNameOfDrfRound(rounds[frameworks.length] as DrfRound),
  }
}

function taskCountPart(
  { name, demand, weight }: DrfFramework,
  expected: number,
  exercise: DrfExercise,
  { rounds, final }: DrfSolution,
): ProblemPart {
  const { dominant, resource } = getDrfShareOfFramework(final, name)
  const ownRounds = rounds.flatMap(({ picked }, index) => (picked === name ? [index + 1] : []))
  const unweighted = solveDrfExercise({
    ...exercise,
    frameworks: exercise.frameworks.map((framework) => ({ ...framework, weight: 1 })),
  })
  const { cpus, mem_gb } = exercise.capacity
  const inEqualSplit = Math.floor(Math.min(cpus / demand.cpus, mem_gb / demand.mem_gb) / exercise.frameworks.length)
  return {
    label: `Tasks of ${name}`,
    input: NUMERIC_ANSWER_INPUT,
    expected,
    working: `${expected} × ${demand[resource]}/${exercise.capacity[resource]} = ${formatDrfShare(dominant)}`,
    explanation: `${name} launches a task in rounds ${joinItemsWithAnd(ownRounds)}, so it runs ${expected} tasks. Its dominant share is then ${formatDrfShare(dominant)}${weight === 1 ? '' : `, which counts as ${formatDrfShare(dominant / weight)} because of its weight`}.`,
    diagnose(value) {
      if (value === getDrfShareOfFramework(unweighted.final, name).allocations)
        return 'Your answer is the result without weights. Divide each dominant share by the framework’s weight before you compare.'
      if (value === expected + 1)
        return `Your answer is one task too many. At the end, ${formatAmounts(final.free)} are free, but a task of ${name} needs ${formatAmounts(demand)}.`
      if (value === inEqualSplit)
        return 'Your number of tasks fits in an equal part of every resource. DRF compares only dominant shares, so a framework can get more.'
      return value === expected - 1
        ? `Your answer is one task too few. ${name} is chosen again in round ${ownRounds.at(-1)}, and its task still fits.`
        : undefined
    },
    at: keyStepNameOfDrfRound(rounds.findLast(({ picked }) => picked === name) as DrfRound),
  }
}

/** Asks for each framework's dominant resource, and for the number of tasks that DRF gives it. */
export function generateDrfProblem(seed: number): PracticeProblem {
  const [exercise, solution] = chooseExercise(seed)
  const { capacity, frameworks } = exercise
  const scenario = createDrfScenario(exercise, solution, `DRF practice problem ${seed}`)
  const results = runToFinalAllocation(scenario, exercise)
  const isWeighted = frameworks.some(({ weight }) => weight !== 1)
  const rules = `Every framework has more tasks than fit. In each round, the framework with the lowest dominant share launches one task.${isWeighted ? ' Each share is first divided by the framework’s weight.' : ''} The allocation ends when no task fits.`
  const demands = frameworks.map(
    ({ name, demand, weight }) =>
      `Framework ${name}${isWeighted ? ` has weight ${weight} and` : ''} needs ${formatAmounts(demand)} per task.`,
  )
  const given = `A cluster has ${formatAmounts(capacity)} of memory. ${demands.join(' ')}`
  return {
    type: TYPE,
    seed,
    headline: 'How many tasks does each framework get under dominant resource fairness (DRF)?',
    rules,
    prompt: `${given} The cluster uses dominant resource fairness (DRF). ${rules} Give each framework’s dominant resource and its final number of tasks.`,
    given: { capacity, frameworks: frameworks.map(({ name, demand, weight }) => ({ name, ...demand, weight })) },
    answer: Object.fromEntries(results.map(({ framework, resource, tasks }) => [framework.name, { resource, tasks }])),
    scenario,
    partsTitle: 'Dominant resources and tasks',
    parts: [
      ...results.map(({ framework, resource }) => dominantResourcePart(framework, resource, exercise, solution)),
      ...results.map(({ framework, tasks }) => taskCountPart(framework, tasks, exercise, solution)),
    ],
    draw: (submitted) =>
      drawDrfProblem(exercise, given, submitted && { solution, taskCounts: submitted.slice(frameworks.length) }),
  }
}
