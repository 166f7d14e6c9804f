import { cross, range } from 'd3-array'
import { listAllowedTaskMoves } from '../../../src/assignments/allowedTaskMoves.ts'
import { createModelTaskAnswer } from '../../../src/assignments/modelAnswers.ts'
import type { RunTaskSetup } from '../../../src/assignments/taskSetup.ts'
import type { RandomStream } from '../../../src/engine/kernel/random.ts'
import type { TaskAnswer } from '../../../src/engine/lecture/handIn.ts'
import { recordingStepLimit } from '../../../src/engine/record/recordingStepLimit.ts'
import { ScenarioRun } from '../../../src/engine/run/run.ts'
import type { Scenario, ScenarioAction } from '../../../src/engine/scenario/scenario.ts'
import { countRemainingChallengeMoves } from '../../../src/narration/challengeMoves.ts'
import { getLoadedProtocol } from '../../../src/narration/registry.ts'

export const pickOne = <Item>(random: RandomStream, items: readonly Item[]): Item => items[random.below(items.length)]

/** Returns the fields of a random move of one kind, which may be impossible in this state. */
function createMove({ do: verb, nodes }, run, result, random: RandomStream) {
  const pick = (items) => (items.length === 0 ? undefined : pickOne(random, items))
  const targets = { slow: ['w1', 'w2', 'w3', 'w4', 'w5', 'w6'], clockSkew: ['alice', 'bob', 'carol'] }
  const node = pick(nodes ?? targets[verb] ?? [...run.kernel.addresses])
  const framework = result().offers?.find(({ outcome }) => outcome === 'open')?.framework
  if (verb === 'drop') {
    const messages: number[] = []
    run.kernel.eachPending((event) => event.kind === 'message' && event.from !== event.to && messages.push(event.id))
    return messages.length > 0 && { message: pick(messages) }
  }
  if (verb === 'lookup') return { from: pick([15, 15, 15, node]), key: pick([18, 48, 44, random.below(64)]) }
  if (verb === 'decline') return framework && { framework }
  if (verb === 'accept') {
    const { tasks, agents } = result()
    const chosen = tasks.filter((one) => one.framework === framework && one.state === 'waiting' && random.below(4) > 0)
    return framework && { framework, launches: chosen.map(({ task }) => ({ task, agent: pick(agents).name })) }
  }
  if (verb === 'submit') {
    const task = { cpus: pick([1, 1.5, 2, 3]), mem_gb: pick([1, 4, 13]), duration_s: pick([20, 60, 60]) }
    return { framework: pick(['MPI', 'MPI', 'MPI', 'Hadoop']), task: { ...task, count: pick([2, 3, 3, 3, 4]) } }
  }
  if (run.kernel.status(node) === 'down') return undefined
  if (verb === 'slow') return { node, factor: pick([2, 4, 10]) }
  return verb === 'clockSkew' ? { node, ms: pick([-50, -5, 50]) } : { node }
}

/** Makes moves one after another, as a student can. `plan` has a wanted move for each, or undefined for a random one. */
function playMoves(setup: RunTaskSetup, plan: readonly (ScenarioAction | undefined)[], random: RandomStream) {
  const { task, scenario, step } = setup
  const protocol = getLoadedProtocol(scenario.lab)
  const allowed = listAllowedTaskMoves(task, scenario)
  const moves: ScenarioAction[] = []
  const start = () => new ScenarioRun(protocol, { ...scenario, actions: [...scenario.actions, ...moves] })
  for (const wanted of plan) {
    const whole = start()
    whole.toEnd(recordingStepLimit(protocol))
    const first = moves.length === 0 ? step : Number(moves.at(-1)?.at_step) + 1
    const remaining = Math.max(0, whole.kernel.steps - first)
    const delays = [0, random.below(Math.min(remaining, 8) + 1), random.below(remaining + 1), remaining]
    const run = start()
    run.toEnd(first + delays[pickOne(random, [0, 0, 0, 1, 1, 2, 2, 2, 3])])
    const tryMove = (): ScenarioAction | undefined => {
      const kind = pickOne(random, allowed)
      const fields = createMove(kind, run, () => protocol.result(run.kernel), random)
      const { at_event: _event, message_name: _name, ...written } = wanted ?? { do: kind.do, ...fields }
      const move = { ...written, at_step: run.kernel.steps }
      const isPossible =
        (wanted ?? fields) &&
        countRemainingChallengeMoves(allowed, [...moves, move]) !== undefined &&
        !protocol.script?.checkPreconditions?.(move, run.kernel)?.length
      return isPossible ? move : undefined
    }
    let move: ScenarioAction | undefined
    do for (let i = 0; i < 20 && !move; i++) move = tryMove()
    while (!move && run.step())
    if (move) moves.push(move)
  }
  return moves
}

/** Lists every combination of settings, or the sample solution with `count` variations of it and random attempts. */
export async function listRunAnswers(setup: RunTaskSetup, count: number, random: RandomStream): Promise<TaskAnswer[]> {
  const { settings } = setup.task
  if (settings) {
    const choices = settings.map(({ name, values }) => values.map((value) => [name, value] as const))
    return Reflect.apply(cross, undefined, choices).map((entries) => ({ settings: Object.fromEntries(entries) }))
  }
  const { moves: solution = [] } = await createModelTaskAnswer(setup)
  const plans = [
    () => solution,
    () => solution.toSorted(() => random.float() - 0.5),
    () => solution.with(random.below(solution.length), undefined),
    () => solution.toSpliced(random.below(solution.length + 1), 0, undefined),
    () => solution.map(() => undefined),
    () => range(1 + random.below(solution.length + 2)).map(() => undefined),
  ]
  return [solution, ...range(count).map((i) => playMoves(setup, plans[i % plans.length](), random))].map((moves) => ({
    moves,
  }))
}

/** Runs an attempt without the code that checks goals, and returns what a reading can look at. */
export function observeRun(scenario: Scenario) {
  const protocol = getLoadedProtocol(scenario.lab)
  const limit = recordingStepLimit(protocol)
  const whole = new ScenarioRun(protocol, scenario)
  whole.toEnd(limit)
  const observe = (world) => ({ ...protocol.result(world), world })
  /** Returns the first state for which a condition holds. */
  function findState(holds) {
    const run = new ScenarioRun(protocol, scenario)
    while (run.kernel.steps < limit && run.step()) if (holds(observe(run.kernel))) return observe(run.kernel)
    return undefined
  }
  return { ...observe(whole.kernel), config: scenario.config, findState }
}
