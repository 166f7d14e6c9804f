import { UserCodeError } from '../engine/scenario/userCodeError.ts'
import type { SandboxInterpreter } from './interpreter.ts'

/** The reason why a call into the sandbox failed. */
export interface SandboxFailure {
  readonly problem: string
  readonly advice?: string
  readonly stack: string
}

/** A budget of work units (see metering.ts) that several calls into the sandbox share. Each call uses up a part. */
export interface SandboxWorkBudget {
  remaining: number
}

export type SandboxErrorFactory = (failure: SandboxFailure) => UserCodeError

const LIMIT_FAILURES = {
  work: { problem: 'The code does too much computation', advice: 'Look for an infinite loop.' },
  memory: { problem: 'The code uses too much memory' },
  nesting: { problem: 'The recursion is too deep' },
} as const

/** Rewords the messages with which the interpreter reports its own limits. */
function explainLimit(failure: SandboxFailure): Omit<SandboxFailure, 'stack'> {
  // The reported line may be before the loop, because the interpreter has no line numbers for some instructions.
  if (failure.problem === 'InternalError: interrupted')
    return { ...LIMIT_FAILURES.work, advice: 'Look for an infinite loop in this line or after it.' }
  if (/^(Internal|Syntax)Error: stack overflow/.test(failure.problem)) return LIMIT_FAILURES.nesting
  if (/^InternalError: (out of memory|string too long)/.test(failure.problem)) return LIMIT_FAILURES.memory
  return failure
}

/** Returns the innermost position in a stack trace that lies in the given file. */
export function findLineAndColumnInStackTrace(stack: string, file: string): { line?: number; column?: number } {
  const [, line, column] = new RegExp(`${file.replace('.', '\\.')}:(\\d{1,6})(?::(\\d{1,6}))?`).exec(stack) ?? []
  return { line: line === undefined ? line : Number(line), column: column === undefined ? column : Number(column) }
}

/**
 * Converts a failure in the sandbox to an error for the user.
 * @param file The name of the user's code in stack traces.
 * @param location Says which function ran, for example "at node A in onStart".
 * @param fallbackLine The line to report if the stack trace has no line of the user's code.
 */
export function toUserCodeError(
  failure: SandboxFailure,
  file: string,
  location?: string,
  fallbackLine?: number,
): UserCodeError {
  const { problem, advice } = explainLimit(failure)
  const sentence = `${problem.replace(/\.$/, '')}${location === undefined ? '' : `, ${location}`}.`
  const { line = fallbackLine, column } = findLineAndColumnInStackTrace(failure.stack, file)
  return new UserCodeError(advice === undefined ? sentence : `${sentence} ${advice}`, { line, column })
}

/** Runs `work`, which calls into the interpreter. If it exceeds a limit, the error has the line at which it stopped. */
export function runWithinSandboxLimits<T>(
  interpreter: SandboxInterpreter,
  budget: SandboxWorkBudget,
  toError: SandboxErrorFactory,
  work: () => T,
): T {
  interpreter.addFuel(budget.remaining)
  try {
    const result = work()
    budget.remaining = interpreter.fuel()
    return result
  } catch (error) {
    const limit = interpreter.exceededLimit(error)
    if (limit === undefined) throw error
    throw toError({ ...LIMIT_FAILURES[limit], stack: interpreter.inspectAfterFailure('new Error().stack') })
  }
}

/** Parses the JSON that a setup script returned, and throws if it reports a failure. */
export function parseSandboxReply(json: string, toError: SandboxErrorFactory): unknown {
  const reply = JSON.parse(json) as { failure?: SandboxFailure }
  if (reply.failure !== undefined) throw toError(reply.failure)
  return reply
}
