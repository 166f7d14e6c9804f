import { recordingStepLimit } from '../../engine/record/recordingStepLimit.ts'
import { type ChallengeGoalVerdict, evaluateChallengeGoal } from '../../engine/run/goal.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { countRemainingChallengeMoves } from '../../narration/challengeMoves.ts'
import { userActionsInBranch } from '../../store/session/allowedMoves.ts'
import type { Branch, BranchId } from '../../store/session/branchTree.ts'
import type { SessionSnapshot } from '../../store/session/openRun.ts'

type ChallengeRun = Pick<SessionSnapshot, 'protocol' | 'scenario' | 'tree'>

/** A branch, evaluated as an attempt to reach the goal of a challenge. */
export interface ChallengeAttempt extends ChallengeGoalVerdict {
  readonly branch: BranchId
  readonly moves: readonly ScenarioAction[]
  /** Whether the user has used all the moves that the challenge allows. */
  readonly isOver: boolean
  /** Whether the attempt is the sample solution rather than the user's own. */
  readonly isSampleSolution: boolean
}

/**
 * The verdict of each branch. An entry cannot become outdated, because a branch that changes is replaced by a new
 * object.
 */
const verdictCache = new WeakMap<Branch, ChallengeGoalVerdict>()

/** Evaluates a branch against the goal. Returns undefined if the scenario is not a challenge. */
export function evaluateChallengeAttempt(
  { protocol, scenario, tree }: ChallengeRun,
  id: BranchId,
): ChallengeAttempt | undefined {
  const branch = tree.branch(id)
  const verdict =
    verdictCache.get(branch) ?? evaluateChallengeGoal(protocol, branch.scenario, recordingStepLimit(protocol))
  if (verdict === undefined) return undefined
  verdictCache.set(branch, verdict)
  const moves = userActionsInBranch(tree, id)
  const { allowed, solution } = scenario
  // Check that the moves are allowed. The UI refuses forbidden moves, but a branch can also come from a link or from
  // the model checker.
  const left = allowed === undefined ? Infinity : countRemainingChallengeMoves(allowed, moves)
  const isSampleSolution = id !== 0 && moves[0] === solution?.[0]
  return { ...verdict, met: verdict.met && left !== undefined, branch: id, moves, isOver: !left, isSampleSolution }
}

/** Returns one attempt for each leaf of the tree of branches. The original run does not count as an attempt. */
export function listChallengeAttempts(opened: ChallengeRun): readonly ChallengeAttempt[] {
  const parents = new Set(opened.tree.origins.map(({ parent }) => parent))
  return opened.tree.branches
    .filter(({ id }) => id !== 0 && !parents.has(id))
    .flatMap(({ id }) => evaluateChallengeAttempt(opened, id) ?? [])
}
