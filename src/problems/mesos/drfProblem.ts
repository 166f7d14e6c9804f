import { ScenarioRun } from '../../engine/run/run.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { narratedMesosProtocol } from '../../narration/mesos/protocol.ts'
import { leadingMasterState } from '../../protocols/mesos/leader.ts'
import {
  formatResourceAmount,
  RESOURCE_LABELS,
  type Resources,
  resourceAmount,
  resourceKindsOf,
  resourcesEqual,
  sumResources,
} from '../../protocols/mesos/resources.ts'
import type { ProblemDefinition, ProblemFieldTexts, SolvedProblem } from '../definition.ts'
import { readProblemScenario } from '../observedRun.ts'
import type { ProblemPart } from '../problem.ts'
import { createNumberInput } from '../problem.ts'
import type { ProblemRandomGenerator } from '../problemRandom.ts'
import { joinItemsWithAnd } from '../problemText.ts'
import { type ClusterFramework, formatAgents, formatFrameworks, parseAgents, parseFrameworks } from './cluster.ts'
import { clusterSystem, proposeOnAgents } from './clusterSystem.ts'
import { drawDrfProblem } from './drfFigure.ts'
import {
  type DrfExercise,
  type DrfRound,
  type DrfSolution,
  dominantResourcesOf,
  getDrfShareOfFramework,
  MAX_DRF_FRAMEWORKS,
  MAX_DRF_ROUNDS,
  solveDrfExercise,
} from './drfRounds.ts'
import { createDrfScenario, keyStepNameOfDrfRound, MAX_ROUNDS_WITH_KEY_STEPS } from './drfScenario.ts'
import { formatDrfShare } from './drfText.ts'
import { workOutDrfSolution } from './drfWorkedSolution.ts'
import { type AmountKind, parseAmount } from './typedAmounts.ts'

const formatAmounts = ({ cpus, mem_gb, gpus }: Resources) =>
  joinItemsWithAnd([
    formatCount(cpus, 'CPU'),
    ...(gpus === undefined ? [] : [formatCount(gpus, 'GPU')]),
    `${mem_gb} GB`,
  ])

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

function chooseExercise(random: ProblemRandomGenerator): DrfExercise {
  const [count, isWeighted] = [random.integer(2, 3), random.integer(1, 3) === 1]
  for (;;) {
    const exercise = drawExercise(random, count, isWeighted)
    if (isWorthSolving(exercise, solveDrfExercise(exercise))) return exercise
  }
}

/** Runs the scenario, and returns the framework of each task that runs at the end. */
function listOwnersOfTasksInRun(document: Record<string, unknown>): string[] {
  const run = new ScenarioRun(narratedMesosProtocol, readProblemScenario(narratedMesosProtocol, document))
  run.toEnd()
  return Object.values(leadingMasterState(run.kernel).agents).flatMap(({ tasks }) =>
    tasks.map((task) => task.framework),
  )
}

/** A round without a key step of its own is shown by the final allocation. */
function keyStepOfRound(rounds: readonly DrfRound[], index: number): string {
  const round = index < MAX_ROUNDS_WITH_KEY_STEPS ? rounds[index] : undefined
  return round ? keyStepNameOfDrfRound(round) : 'end'
}

function dominantResourcePart(
  { name, demand }: ClusterFramework,
  expected: string,
  { capacity, frameworks }: DrfExercise,
  { rounds }: DrfSolution,
): ProblemPart {
  const kinds = resourceKindsOf(capacity)
  const resources: string[] = kinds.map((kind) => RESOURCE_LABELS[kind])
  const isTie = !resources.includes(expected)
  const shares = kinds.map(
    (kind) =>
      `${formatDrfShare(resourceAmount(demand, kind) / resourceAmount(capacity, kind))} of the ${RESOURCE_LABELS[kind]}${kind === 'mem_gb' ? '' : 's'}`,
  )
  const largerNumber = demand.mem_gb > demand.cpus ? RESOURCE_LABELS.mem_gb : RESOURCE_LABELS.cpus
  return {
    label: `Dominant resource of ${name}`,
    input: { kind: 'choice', options: isTie ? [...resources, expected] : resources },
    expected,
    working: kinds
      .map((kind) => `${resourceAmount(demand, kind)}/${formatResourceAmount(kind, resourceAmount(capacity, kind))}`)
      .join(', '),
    explanation: `A task of ${name} needs ${joinItemsWithAnd(shares)}. ${isTie ? `The shares of ${expected} are equal, so each of them is dominant` : `The largest share makes ${expected} its dominant resource`}.`,
    diagnose: (value) =>
      value === largerNumber && demand.cpus !== demand.mem_gb
        ? 'You may have compared the amounts. Divide each amount by the capacity of the cluster first.'
        : undefined,
    // Show the round in which every framework has exactly one task. Each framework's shares then equal the demand of
    // one task divided by the cluster's capacity.
    at: keyStepOfRound(rounds, frameworks.length),
  }
}

function taskCountPart(
  { name, demand, weight }: ClusterFramework,
  expected: number,
  exercise: DrfExercise,
  { rounds, final, isComplete }: DrfSolution,
): ProblemPart {
  const { dominant } = getDrfShareOfFramework(final, name)
  const ownRounds = rounds.flatMap(({ picked }, index) => (picked === name ? [index + 1] : []))
  const unweighted = solveDrfExercise({
    ...exercise,
    frameworks: exercise.frameworks.map((framework) => ({ ...framework, weight: 1 })),
  })
  const [kind = 'cpus'] = dominantResourcesOf(demand, exercise.capacity)
  return {
    label: `Tasks of ${name}`,
    input: createNumberInput({ units: ['task'] }),
    expected,
    working: `${expected} × ${demand[kind]}/${exercise.capacity[kind]} = ${formatDrfShare(dominant)}`,
    explanation:
      expected === 0
        ? `${name} runs no task, because its task does not fit when its turn comes.`
        : `${name} launches a task in ${expected === 1 ? 'round' : 'rounds'} ${joinItemsWithAnd(ownRounds)}, so it runs ${formatCount(expected, 'task')}. Its dominant share is then ${formatDrfShare(dominant)}${weight === 1 ? '' : `, which counts as ${formatDrfShare(dominant / weight)} because of its weight`}.`,
    diagnose(value) {
      if (value === getDrfShareOfFramework(unweighted.final, name).allocations)
        return 'Your answer is the result without weights. Divide each dominant share by the framework’s weight before you compare.'
      if (isComplete && value === expected + 1)
        return `Your answer is one task too many. At the end, ${formatAmounts(final.free)} are free, but a task of ${name} needs ${formatAmounts(demand)}.`
      const nextRound = ownRounds[Number(value)]
      return nextRound === undefined
        ? undefined
        : `Your answer is too low. When ${name} has ${formatCount(Number(value), 'task')}, it is chosen in round ${nextRound}, and its next task still fits.`
    },
    at: keyStepOfRound(
      rounds,
      rounds.findLastIndex(({ picked }) => picked === name),
    ),
  }
}

/** Asks for each framework's dominant resource, and for the number of tasks that DRF gives it. */
export const drfAllocationProblem: ProblemDefinition<DrfExercise> = {
  fields: {
    cpus: { label: 'Total CPUs', width: 84 },
    mem_gb: { label: 'Total memory (GB)', width: 124 },
    gpus: { label: 'Total GPUs', width: 84 },
    frameworks: clusterSystem.fields.frameworks,
  },
  help: 'Write a framework as “A: 1 CPU, 4 GB”, or paste a table. GPUs (“1 GPU”) and a weight (“2x”) may follow.',
  // Stored lectures whose screens name no values show the example of the DRF paper.
  example: { cpus: '9', mem_gb: '18', gpus: '0', frameworks: clusterSystem.example.frameworks },
  propose: proposeOnAgents((agents) => {
    const { cpus, mem_gb, gpus = 0 } = sumResources(agents)
    return { cpus: `${cpus}`, mem_gb: `${mem_gb}`, gpus: `${gpus}` }
  }),
  completeSystem(texts, known): ProblemFieldTexts {
    const [cpus = 0, mem_gb = 0, gpus = 0] = (['cpus', 'mem_gb', 'gpus'] as const).map((kind) => {
      const amount = parseAmount(kind, texts[kind] ?? '')
      return amount.ok ? amount.value : 0
    })
    const totals = { cpus, mem_gb, ...(gpus > 0 && { gpus }) }
    const agents = parseAgents(known.agents ?? '')
    if (agents.ok && resourcesEqual(sumResources(agents.value), totals)) return {}
    return { agents: formatAgents([{ name: 'S1', ...totals }]) }
  },
  parse(fields) {
    const read = (kind: AmountKind) => fields.read(kind, (text) => parseAmount(kind, text))
    const [cpus, mem_gb, gpus] = [read('cpus'), read('mem_gb'), read('gpus')]
    return {
      capacity: { cpus, mem_gb, ...(gpus > 0 && { gpus }) },
      frameworks: fields.read('frameworks', (text) => parseFrameworks(text, gpus > 0, MAX_DRF_FRAMEWORKS)),
    }
  },
  format: ({ capacity, frameworks }) => ({ gpus: 0, ...capacity, frameworks: formatFrameworks(frameworks) }),
  generate: chooseExercise,
  solve,
}

function solve(exercise: DrfExercise, seed?: number): SolvedProblem {
  const solution = solveDrfExercise(exercise)
  const { capacity, frameworks } = exercise
  const scenario = createDrfScenario(
    exercise,
    solution,
    seed === undefined ? 'Your DRF problem' : `DRF practice problem ${seed}`,
  )
  // Generated problems have no ties and no skipped frameworks, so only typed values need these conventions.
  const conventions =
    seed === undefined
      ? ' A tie goes to the framework with fewer tasks, and then to the first name. A framework whose task does not fit is skipped.'
      : ''
  // If more tasks fit, the run may go on for a few rounds after the last round that the problem asks about.
  const owners = solution.isComplete ? listOwnersOfTasksInRun(scenario) : solution.rounds.map(({ picked }) => picked)
  const results = frameworks.map((framework) => ({
    framework,
    resource: dominantResourcesOf(framework.demand, capacity)
      .map((kind) => RESOURCE_LABELS[kind])
      .join(' and '),
    tasks: owners.filter((name) => name === framework.name).length,
  }))
  const isWeighted = frameworks.some(({ weight }) => weight !== 1)
  const hint = `In each round, the framework with the lowest dominant share launches one task.${isWeighted ? ' Each share is first divided by the framework’s weight.' : ''}`
  const rules = `Every framework has more tasks than fit. ${hint}${conventions} The allocation ends ${solution.isComplete ? 'when no task fits' : `after ${MAX_DRF_ROUNDS} rounds`}.`
  const demands = frameworks.map(
    ({ name, demand, weight }) =>
      `Framework ${name}${isWeighted ? ` has weight ${weight} and` : ''} needs ${formatAmounts(demand)} per task.`,
  )
  const given = `A cluster has ${formatAmounts(capacity)} of memory. ${demands.join(' ')}`
  return {
    headline: 'How many tasks does each framework get under dominant resource fairness (DRF)?',
    rules,
    hints: [hint],
    prompt: `${given} The cluster uses dominant resource fairness (DRF). ${rules} Give each framework’s dominant resource and its final number of tasks.`,
    given: { capacity, frameworks: frameworks.map(({ name, demand, weight }) => ({ name, ...demand, weight })) },
    answer: Object.fromEntries(results.map(({ framework, resource, tasks }) => [framework.name, { resource, tasks }])),
    scenario,
    partsTitle: 'Dominant resources and tasks',
    parts: [
      ...results.map(({ framework, resource }) => dominantResourcePart(framework, resource, exercise, solution)),
      ...results.map(({ framework, tasks }) => taskCountPart(framework, tasks, exercise, solution)),
    ],
    worked: workOutDrfSolution(exercise, solution),
    draw: (submitted, draft) =>
      drawDrfProblem(
        exercise,
        demands.join(' '),
        submitted && solution,
        (submitted ?? draft)?.slice(frameworks.length),
      ),
  }
}
