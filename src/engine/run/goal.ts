import { type StepEvent, silentTap } from '../kernel/tap.ts'
import type { Scenario } from '../scenario/scenario.ts'
import { claimHolds, factsOfWorld } from './claim.ts'
import type { Protocol } from './protocol.ts'
import { Run } from './run.ts'

/** The parts of a challenge's goal that a run has met. */
export interface GoalVerdict {
  readonly met: boolean
  /** One entry for each part of the goal, in the same order. */
  readonly parts: readonly { readonly says: string; readonly met: boolean }[]
}

/**
 * Runs a challenge, including the user's actions, and evaluates its goal. Returns undefined if the scenario has no
 * goal.
 *
 * @param maxSteps The step at which the goal is evaluated if the run has not ended by then.
 */
export function judgeGoal<S, M, T, C>(
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  maxSteps = Number.POSITIVE_INFINITY,
): GoalVerdict | undefined {
  const { goal } = scenario
  if (goal === undefined) return undefined
  const run = new Run(protocol, scenario)
  const { kernel } = run
  let last: StepEvent | undefined
  kernel.attach({
    ...silentTap<S>(),
    stepBegins: (event) => {
      last = event
    },
  })
  const facts = () => factsOfWorld(protocol, kernel, protocol.suite.check(kernel), last)
  const awaited = new Set(goal.parts.filter(({ ever }) => ever))
  while (kernel.steps < maxSteps && run.step()) {
    if (awaited.size === 0) continue
    const now = facts()
    for (const part of awaited) if (claimHolds(part, now)) awaited.delete(part)
  }
  const end = facts()
  const parts = goal.parts.map((part) => ({
    says: part.says,
    met: part.ever ? !awaited.has(part) : claimHolds(part, end),
  }))
  return { met: parts.every(({ met }) => met), parts }
}
