import type { AllowedChallengeAction, ScenarioAction } from '../engine/scenario/scenario.ts'
import { LIST_WITHOUT_SERIAL_COMMA, splitCamelCase } from '../engine/text/plural.ts'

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

function matchesAllowance({ do: verb, nodes }: AllowedChallengeAction, action: ScenarioAction): boolean {
  if (verb !== action.do) return false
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

  const [text, thing, things] = MOVE_PHRASES[verb] ?? [`${splitCamelCase(verb)} …`, 'time', 'times']
  if (nodes === undefined) return text.replace('…', `${count} ${times === 1 ? thing : things}`)
  return text.replace(
    '…',
    nodes.length === 1 ? `${nodes[0]}` : `${count} of the nodes ${EITHER.format(nodes.map(String))}`,
  )
}
