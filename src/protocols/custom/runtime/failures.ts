import type { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { type SandboxFailure, toUserCodeError } from '../../../sandbox/failures.ts'
import { PROTOCOL_FILE_NAME } from './setupScript.ts'

export interface ProtocolCallFailure extends SandboxFailure {
  /** The index of the invariant that was running. */
  readonly invariant?: number
}

export const PROTOCOL_RUN_WORK_FAILURE: SandboxFailure = {
  problem: 'The handlers of this run do too much computation in total',
  advice: 'Use fewer messages, fewer timers or a smaller state.',
  stack: '',
}

const READ_ONLY = /^TypeError: .*(read-only|not extensible|could not delete)/

/** Rewords the messages of the interpreter that a user could not act on. */
function explain(failure: ProtocolCallFailure): Omit<ProtocolCallFailure, 'stack'> {
  const { problem, invariant } = failure
  if (/^\w+Error: (could not load module|Could not find export)/.test(problem))
    return { problem, advice: "The only possible import is: import { defineProtocol } from 'clusterscope'" }
  if (!READ_ONLY.test(problem)) return failure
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
