import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { withoutItems } from '../../engine/text/collections.ts'
import { countRemainingChallengeMoves, describeAllowedChallengeActions } from '../../narration/challengeMoves.ts'
import { getGradedTask } from '../presentedStop.ts'
import type { BranchId, BranchTree } from './branchTree.ts'
import type { SessionSnapshot } from './openRun.ts'

/** Returns the actions that the user added to the original scenario to reach a branch. */
export function userActionsInBranch(tree: BranchTree, branch: BranchId): readonly ScenarioAction[] {
  const scripted = tree.branch(0).scenario.actions
  return withoutItems(tree.branch(branch).scenario.actions, scripted)
}

/**
 * Returns the reasons why the challenge forbids these actions at the current step. Empty if the actions are allowed.
 */
export function validateChallengeActions(
  { scenario, tree, branch, cursor }: SessionSnapshot,
  actions: readonly ScenarioAction[],
): ValidationError[] {
  const task = getGradedTask()
  const { allowed } = task ?? scenario
  if (allowed === undefined) return []
  if (allowed.length === 0) return [{ path: '', text: 'In this task, you cannot act on nodes or messages.' }]
  if (task && !task.may_target_all && actions.some(({ node }) => node === 'all'))
    return [{ path: '', text: 'In this task, you must choose one node for each move.' }]
  // Moves at later steps do not count, because the new branch will not contain them.
  const done = userActionsInBranch(tree, branch).filter(({ at_step = 0 }) => at_step < cursor)
  if (countRemainingChallengeMoves(allowed, [...done, ...actions]) !== undefined) return []
  const isUsedUp = countRemainingChallengeMoves(allowed, actions) !== undefined
  const text = `In this ${task ? 'task' : 'challenge'}, you may only ${describeAllowedChallengeActions(allowed)}.`
  return [
    { path: '', text: isUsedUp ? `${text} You have already used that move. Step back, or click “Try again”.` : text },
  ]
}
