import type { Fault } from '../../engine/scenario/fault.ts'
import type { Action, Allowance } from '../../engine/scenario/scenario.ts'
import type { BranchId, BranchTree } from '../branches.ts'
import type { Snapshot } from '../opened.ts'

/** What was done by hand to reach a branch, from the scenario as it was opened. */
export function deedsOf(tree: BranchTree, branch: BranchId): readonly Action[] {
  const own = tree.branch(0).scenario.actions
  return tree.branch(branch).scenario.actions.filter((action) => !own.includes(action))
}

/** Why a challenge does not let its student do this at the step on screen; empty where it does. */
export function refusals({ scenario, tree, branch, cursor }: Snapshot, actions: readonly Action[]): Fault[] {
  const { allowed } = scenario
  if (allowed === undefined) return []
  // What was done later is in another future.
  const done = deedsOf(tree, branch).filter(({ at_step = 0 }) => at_step < cursor)
  const left = actionsLeft(allowed, [...done, ...actions])
  if (left !== undefined) return []
  const isUsedUp = actionsLeft(allowed, actions) !== undefined
  const words = `In this challenge, you may only ${allowedWords(allowed)}.`
  return [
    {
      path: '',
      text: isUsedUp ? `${words} You have already used that move. Step back, or click “Try again”.` : words,
    },
  ]
}

/** How many deeds are left after these; undefined where these are more than is allowed. */
export function actionsLeft(allowed: readonly Allowance[], deeds: readonly Action[]): number | undefined {
  const left = allowed.map(({ times }) => times)
  for (const deed of deeds) {
    const at = allowed.findIndex((one, i) => isMeant(one, deed) && (left[i] as number) > 0)
    if (at < 0) return undefined
    left[at] = (left[at] as number) - 1
  }
  return left.reduce((sum, times) => sum + times, 0)
}

const verbOf = (verb: string) => (verb === 'fail' ? 'crash' : verb)

function isMeant({ do: verb, nodes }: Allowance, action: Action): boolean {
  if (verbOf(verb) !== verbOf(action.do)) return false
  return nodes === undefined || (action.node !== undefined && nodes.includes(action.node))
}

const COUNTS = ['no', 'one', 'two', 'three', 'four', 'five']
const LIST = new Intl.ListFormat('en-GB')
const EITHER = new Intl.ListFormat('en-GB', { type: 'disjunction' })

/** What is done to what, in the words of the menus; `…` stands for whom or how many. */
const WORDS: Readonly<Record<string, readonly [one: string, thing: string, things: string]>> = {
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

/** What may be done, to go on after "you may": `drop one message and crash 10`. */
export function allowedWords(allowed: readonly Allowance[]): string {
  return LIST.format(allowed.map(wordsOf))
}

function wordsOf({ do: verb, times, nodes }: Allowance): string {
  const count = COUNTS[times] ?? String(times)
  const spaced = verb.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  const [words, thing, things] = WORDS[verbOf(verb)] ?? [`${spaced} …`, 'time', 'times']
  if (nodes === undefined) return words.replace('…', `${count} ${times === 1 ? thing : things}`)
  return words.replace(
    '…',
    nodes.length === 1 ? `${nodes[0]}` : `${count} of the nodes ${EITHER.format(nodes.map(String))}`,
  )
}
