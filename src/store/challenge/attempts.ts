import { evaluateChallengeGoal, type GoalVerdict } from '../../engine/run/goal.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import type { Branch, BranchId } from '../branches.ts'
import type { Snapshot } from '../opened.ts'
import { stepsAtATime } from '../session.ts'
import { actionsLeft, deedsOf } from './allowed.ts'

/** A branch, evaluated as an attempt to reach the goal of a challenge. */
export interface Attempt extends GoalVerdict {
  readonly branch: BranchId
  readonly moves: readonly ScenarioAction[]
  /** Whether the attempt has no moves left. */
  readonly isOver: boolean
  /** Whether the attempt is the sample solution rather than the user's own. */
  readonly isSampleSolution: boolean
}

/** Extending a branch creates a new object, so a cached verdict never becomes stale. */
const verdicts = new WeakMap<Branch, GoalVerdict>()

/** Evaluates a branch against the goal. Returns undefined if the scenario is not a challenge. */
export function attemptOf(
  { protocol, scenario, tree }: Pick<Snapshot, 'protocol' | 'scenario' | 'tree'>,
  id: BranchId,
): Attempt | undefined {
  const branch = tree.branch(id)
  const verdict = verdicts.get(branch) ?? evaluateChallengeGoal(protocol, branch.scenario, stepsAtATime(protocol))
  if (verdict === undefined) return undefined
  verdicts.set(branch, verdict)
  const deeds = deedsOf(tree, id)
  const { allowed, solution } = scenario
  // Check the moves again, because a branch from a link or from the model checker bypasses the challenge's limits.
  const left = allowed === undefined ? Number.POSITIVE_INFINITY : actionsLeft(allowed, deeds)
  const isShown = id !== 0 && deeds[0] === solution?.[0]
  return {
    ...verdict,
    met: verdict.met && left !== undefined,
    branch: id,
    moves: deeds,
    isOver: !left,
    isSampleSolution: isShown,
  }
}

/** Returns an attempt for each leaf branch, except the original run. */
export function attemptsOf(opened: Pick<Snapshot, 'protocol' | 'scenario' | 'tree'>): readonly Attempt[] {
  const parents = new Set(opened.tree.origins.map(({ parent }) => parent))
  return opened.tree.branches.flatMap(({ id }) => {
    const attempt = id === 0 || parents.has(id) ? undefined : attemptOf(opened, id)
    return attempt === undefined ? [] : [attempt]
  })
}
