import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { PROTOCOL_FILE_NAME } from './setupScript.ts'

/** The reason why a call into the sandbox failed. */
export interface ProtocolCallFailure {
  readonly problem: string
  readonly advice?: string
  readonly stack: string
  /** The index of the invariant that was running. */
  readonly invariant?: number
}

export const PROTOCOL_LIMIT_FAILURES = {
  work: { problem: 'The code does too much computation', advice: 'Look for an infinite loop.' },
  runWork: {
    problem: 'The handlers of this run do too much computation in total',
    advice: 'Use fewer messages, fewer timers or a smaller state.',
  },
  memory: { problem: 'The code uses too much memory' },
  nesting: { problem: 'The recursion is too deep' },
} as const

const READ_ONLY = /^TypeError: .*(read-only|not extensible|could not delete)/
const POSITION = new RegExp(`${PROTOCOL_FILE_NAME.replace('.', '\\.')}:(\\d{1,6})(?::(\\d{1,6}))?`)

/** Rewords the messages of the interpreter that a user could not act on. */
function explain(failure: ProtocolCallFailure): Omit<ProtocolCallFailure, 'stack'> {
  const { problem, invariant } = failure
  if (/^(Internal|Syntax)Error: stack overflow/.test(problem)) return PROTOCOL_LIMIT_FAILURES.nesting
  if (/^InternalError: (out of memory|string too long)/.test(problem)) return PROTOCOL_LIMIT_FAILURES.memory
  if (/^\w+Error: (could not load module|Could not find export)/.test(problem))
    return { problem, advice: "The only possible import is: import { defineProtocol } from 'clusterscope'" }
  if (!READ_ONLY.test(problem)) return failure
  const advice =
    invariant === undefined
      ? 'Constants, globals and built-in objects cannot change. Keep everything that changes in the state of a node.'
      : 'An invariant cannot change anything. Copy an array before you sort it: [...list].sort()'
  return { problem, advice }
}

/**
 * @param location says which function ran, for example "at node A in onStart".
 * @param fallbackLine is used if the stack trace has no line of the user's module.
 */
export function toProtocolCodeError(
  failure: ProtocolCallFailure,
  location?: string,
  fallbackLine?: number,
): UserCodeError {
  const { problem, advice } = explain(failure)
  const sentence = `${problem.replace(/\.$/, '')}${location === undefined ? '' : `, ${location}`}.`
  const [, line, column] = POSITION.exec(failure.stack) ?? []
  return new UserCodeError(advice === undefined ? sentence : `${sentence} ${advice}`, {
    line: line === undefined ? fallbackLine : Number(line),
    column: column === undefined ? null : Number(column),
  })
}
