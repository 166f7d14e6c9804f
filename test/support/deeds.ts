import type { Address } from '../../src/engine/kernel/role.ts'
import { evaluateChallengeGoal } from '../../src/engine/run/goal.ts'
import { ScenarioRun } from '../../src/engine/run/run.ts'
import type { Scenario, ScenarioAction } from '../../src/engine/scenario/scenario.ts'
import { type AnyProtocol, getLoadedProtocol } from '../../src/protocols/registry.ts'

/** The extra fields of each variant of a node action that the page offers. */
const WAYS: Readonly<Record<string, readonly Readonly<Record<string, unknown>>[]>> = {
  slow: [{ factor: 4 }, { factor: 1 }],
  clockSkew: [{ ms: 50 }, { ms: -50 }],
  refuse: [{ count: 1 }],
}
const TO_MESSAGES = ['drop', 'deliver', 'duplicate', 'delay']

/** Yields every move on a message or node that a challenge allows, at each step of the run from `start` on. */
export function* deedsIn(scenario: Scenario, start = 0): Generator<ScenarioAction> {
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
      const deeds: ScenarioAction[] = TO_MESSAGES.includes(verb)
        ? messages.map((message) => ({ do: verb, message, at_step, ...(verb === 'delay' && { ms: 100 }) }))
        : (nodes ?? [...kernel.addresses]).flatMap((node: Address) =>
            (kernel.status(node) === 'up') === (verb !== 'recover')
              ? (WAYS[verb] ?? [{}]).map((way) => ({ do: verb, node, at_step, ...way }))
              : [],
          )
      yield* deeds.filter((deed) => (protocol.checkPreconditions?.(deed, kernel) ?? []).length === 0)
    }
  } while (run.step())
}

/** Yields the solutions that reach the goal in the given number of moves. */
export function* waysToGoal(scenario: Scenario, deeds: number): Generator<readonly ScenarioAction[]> {
  yield* search(scenario, deeds, [])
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
  for (const deed of deedsIn(scenario, done.at(-1)?.at_step)) {
    const times = done.filter((one) => one.do === deed.do).length
    if (times >= (scenario.allowed?.find((one) => one.do === deed.do)?.times ?? 0)) continue
    yield* search({ ...scenario, actions: [...scenario.actions, deed] }, left - 1, [...done, deed])
  }
}
