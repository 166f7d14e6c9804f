import type { Address } from '../../src/engine/kernel/role.ts'
import { evaluateChallengeGoal } from '../../src/engine/run/goal.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import type { Scenario, ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { type AnyProtocol, getLoadedProtocol } from '../../src/narration/registry.ts'

/** The extra fields of each variant of a node action that the page offers. */
const ACTION_VARIANTS: Readonly<Record<string, readonly Readonly<Record<string, unknown>>[]>> = {
  slow: [{ factor: 4 }, { factor: 1 }],
  clockSkew: [{ ms: 50 }, { ms: -50 }],
  refuse: [{ count: 1 }],
}
const MESSAGE_ACTIONS = ['drop', 'deliver', 'duplicate', 'delay']

/** Yields every move on a message or node that a challenge allows, at each step of the run from `start` on. */
export function* allowedMoves(scenario: Scenario, start = 0): Generator<ScenarioAction> {
  const protocol: AnyProtocol = getLoadedProtocol(scenario.lab)
  const run = new ScenarioRun(protocol, scenario)
  run.toEnd(start)
  const { kernel } = run
  do {
    const at_step = kernel.steps
    const messages: number[] = []
    kernel.eachPending((event) => {
      if (event.kind === 'message' && event.from !== event.to) messages.push(event.id)
    })
    for (const { do: verb, nodes } of scenario.allowed ?? []) {
      const moves: ScenarioAction[] = MESSAGE_ACTIONS.includes(verb)
        ? messages.map((message) => ({ do: verb, message, at_step, ...(verb === 'delay' && { ms: 100 }) }))
        : (nodes ?? [...kernel.addresses]).flatMap((node: Address) =>
            (kernel.status(node) === 'up') === (verb !== 'recover')
              ? (ACTION_VARIANTS[verb] ?? [{}]).map((variant) => ({ do: verb, node, at_step, ...variant }))
              : [],
          )
      yield* moves.filter((move) => (protocol.script?.checkPreconditions?.(move, kernel) ?? []).length === 0)
    }
  } while (run.step())
}

/** Yields the solutions that reach the goal in the given number of moves. */
export function* findSolutions(scenario: Scenario, moves: number): Generator<readonly ScenarioAction[]> {
  yield* search(scenario, moves, [])
}

function* search(
  scenario: Scenario,
  left: number,
  done: readonly ScenarioAction[],
): Generator<readonly ScenarioAction[]> {
  if (left === 0) {
    if (evaluateChallengeGoal(getLoadedProtocol(scenario.lab), scenario, 20_000)?.met) yield done
    return
  }
  for (const move of allowedMoves(scenario, done.at(-1)?.at_step)) {
    const times = done.filter((item) => item.do === move.do).length
    if (times >= (scenario.allowed?.find((item) => item.do === move.do)?.times ?? 0)) continue
    yield* search({ ...scenario, actions: [...scenario.actions, move] }, left - 1, [...done, move])
  }
}
