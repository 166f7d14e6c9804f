import type { ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { AllowedChallengeAction, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { withoutItems } from '../../engine/text/collections.ts'
import { LIST_WITHOUT_SERIAL_COMMA } from '../../engine/text/plural.ts'
import { splitCamelCase } from '../../scene/fieldNames.ts'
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
  const { allowed } = scenario
  if (allowed === undefined) return []
  // Moves at later steps do not count, because the new branch will not contain them.
  const done = userActionsInBranch(tree, branch).filter(({ at_step = 0 }) => at_step < cursor)
  if (countRemainingChallengeMoves(allowed, [...done, ...actions]) !== undefined) return []
  const isUsedUp = countRemainingChallengeMoves(allowed, actions) !== undefined
  const text = `In this challenge, you may only ${describeAllowedChallengeActions(allowed)}.`
  return [
    { path: '', text: isUsedUp ? `${text} You have already used that move. Step back, or click “Try again”.` : text },
  ]
}

/** Returns how many moves remain after the given moves, or undefined if the given moves are not allowed. */
export function countRemainingChallengeMoves(
  allowed: readonly AllowedChallengeAction[],
  moves: readonly ScenarioAction[],
): number | undefined {
  const left = allowed.map(({ times }) => times)
  for (const move of moves) {
    const at = allowed.findIndex((one, i) => matchesAllowance(one, move) && (left[i] as number) > 0)
    if (at < 0) return undefined
    left[at] = (left[at] as number) - 1
  }
  return left.reduce((sum, times) => sum + times, 0)
}

const normalizeVerb = (verb: string) => (verb === 'fail' ? 'crash' : verb)

function matchesAllowance({ do: verb, nodes }: AllowedChallengeAction, action: ScenarioAction): boolean {
  if (normalizeVerb(verb) !== normalizeVerb(action.do)) return false
  return nodes === undefined || (action.node !== undefined && nodes.includes(action.node))
}

const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five']
const EITHER = new Intl.ListFormat('en-GB', { type: 'disjunction' })

/**
 * The words that describe each kind of action: a phrase, then the singular and the plural noun for its target. The `…`
 * in the phrase is replaced by a node name or by a count with its noun, as in "drop two messages".
 */
const MOVE_PHRASES: Readonly<Record<string, readonly [one: string, thing: string, things: string]>> = {
  drop: ['drop …', 'message', 'messages'],
  delay: ['delay …', 'message', 'messages'],
  duplicate: ['duplicate …', 'message', 'messages'],
  deliver: ['deliver … immediately', 'message', 'messages'],
  crash: ['crash …', 'node', 'nodes'],
  recover: ['recover …', 'node', 'nodes'],
  slow: ['slow down …', 'worker', 'workers'],
  clockSkew: ['skew …', 'clock', 'clocks'],
  run: ['choose the next thread …', 'time', 'times'],
  submit: ['submit …', 'batch of tasks', 'batches of tasks'],
}

/** Describes the allowed moves in a phrase that follows "you may", such as `drop one message and crash 10`. */
export function describeAllowedChallengeActions(allowed: readonly AllowedChallengeAction[]): string {
  return LIST_WITHOUT_SERIAL_COMMA.format(allowed.map(describeAllowance))
}

function describeAllowance({ do: verb, times, nodes }: AllowedChallengeAction): string {
  const count = NUMBER_WORDS[times] ?? String(times)

  const [text, thing, things] = MOVE_PHRASES[normalizeVerb(verb)] ?? [`${splitCamelCase(verb)} …`, 'time', 'times']
  if (nodes === undefined) return text.replace('…', `${count} ${times === 1 ? thing : things}`)
  return text.replace(
    '…',
    nodes.length === 1 ? `${nodes[0]}` : `${count} of the nodes ${EITHER.format(nodes.map(String))}`,
  )
}
