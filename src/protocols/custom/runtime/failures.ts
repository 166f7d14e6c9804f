import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { findLineAndColumnInStackTrace, type SandboxFailure, toUserCodeError } from '../../../sandbox/failures.ts'

/** The name of the user's module in stack traces. */
export const PROTOCOL_FILE_NAME = 'protocol.js'

export interface ProtocolCallFailure extends SandboxFailure {
  /** The index of the invariant that was running. */
  readonly invariant?: number
  /** The names of the variables that are declared outside the handlers and hold frozen objects. */
  readonly constants?: readonly string[]
}

/** Matches the errors that the interpreter throws when code changes a frozen object. */
export const FROZEN_OBJECT_ERROR_PATTERN = /^TypeError: .*(read-only|not extensible|could not delete)/

/** Matches an expression that changes an object, such as `log.push(` or `config.count++`, and captures its variable. */
const OBJECT_CHANGE =
  /(?<![\w$.])(?:this\.(?=#))?(#?[\w$]+)(?:(?:\.[\w$]+|\[[^\]]*\])+\s*(?:\+\+|--|[-+*/|&?]*=(?!=))|(?:\.[\w$]+|\[[^\]]*\])*\.(?:push|pop|shift|unshift|splice|sort|reverse|fill)\()/g
const MAX_SEARCHED_LINE_LENGTH = 500

/**
 * If the code has changed a frozen object, adds the name of its variable to the failure. The interpreter's own message
 * does not include the name.
 */
export function addFrozenVariableNameToFailure(failure: ProtocolCallFailure, source: string): ProtocolCallFailure {
  if (!FROZEN_OBJECT_ERROR_PATTERN.test(failure.problem)) return failure
  const { line = 0 } = findLineAndColumnInStackTrace(failure.stack, PROTOCOL_FILE_NAME)
  const changes = source.split('\n')[line - 1]?.slice(0, MAX_SEARCHED_LINE_LENGTH).matchAll(OBJECT_CHANGE) ?? []
  const name = [...changes].find(
    ([, variable = '']) => variable !== 'this' && failure.constants?.includes(variable),
  )?.[1]
  if (name === undefined) return failure
  const advice = 'Keep everything that changes in the state of a node.'
  return { ...failure, problem: `The object in ${name} is outside the state, so it cannot change`, advice }
}

/** Rewords the messages of the interpreter that a user could not act on. */
function explain(failure: ProtocolCallFailure): Omit<ProtocolCallFailure, 'stack'> {
  const { problem, invariant } = failure
  if (/^\w+Error: (could not load module|Could not find export)/.test(problem))
    return { problem, advice: "The only possible import is: import { defineProtocol } from 'clusterscope'" }
  if (/^ReferenceError: '?(module|exports)'? is not defined/.test(problem))
    return { problem: 'A protocol cannot use module.exports', advice: 'Write export default { … } instead.' }
  if (!FROZEN_OBJECT_ERROR_PATTERN.test(problem)) return failure
  const advice =
    invariant === undefined
      ? 'Constants, globals and built-in objects cannot change. Keep everything that changes in the state of a node.'
      : 'An invariant cannot change anything. Copy an array before you sort it: [...list].sort()'
  return { problem, advice }
}

export function toProtocolCodeError(
  failure: ProtocolCallFailure,
  location?: string,
  fallbackLine?: number,
): UserCodeError {
  return toUserCodeError({ ...explain(failure), stack: failure.stack }, PROTOCOL_FILE_NAME, location, fallbackLine)
}
