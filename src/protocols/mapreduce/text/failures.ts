import { formatHdfsFailure, type HdfsFailure } from '../../hdfs/failures.ts'
import { formatMapReduceTask } from './taskNames.ts'

/** The functions of a job, as named in its scenario. */
export type JobFunctionName = 'map' | 'combine' | 'reduce' | 'partition' | 'compare'

/** The sandbox stops a user's function when it exceeds one of these limits. */
export type SandboxLimit = 'steps' | 'work' | 'memory' | 'stack' | 'nesting' | 'output' | 'time'

/** A user's function threw an exception, or the sandbox stopped it. */
export type UserFunctionFailure = { readonly name: JobFunctionName; readonly line: number | null } & (
  | { readonly kind: 'functionThrew'; readonly message: string }
  | { readonly kind: 'functionStopped'; readonly limit: SandboxLimit }
)

const CHAIN_LIMIT_UNITS = {
  bytes: 'input bytes',
  blocks: 'input blocks',
  splits: 'input splits',
  fetches: 'shuffle fetches (map tasks × reducers)',
} as const

/** The input of a job in a chain is too large to simulate. */
export interface ChainLimitFailure {
  readonly kind: 'chainLimit'
  readonly unit: keyof typeof CHAIN_LIMIT_UNITS
  readonly amount: number
  readonly limit: number
}

/** Returns a text such as "200 input splits". */
export const formatChainLimit = ({ limit, unit }: ChainLimitFailure): string => `${limit} ${CHAIN_LIMIT_UNITS[unit]}`

/** The reason why a task attempt or a job failed. */
export type JobFailure =
  | HdfsFailure
  | UserFunctionFailure
  | ChainLimitFailure
  | { readonly kind: 'inChain'; readonly job: number; readonly jobCount: number; readonly cause: JobFailure }
  | { readonly kind: 'inputMissing' | 'noWorkers' | 'outputUnavailable' }
  | { readonly kind: 'taskFailed'; readonly task: string; readonly times: number; readonly cause: JobFailure }

const LIMIT_TEXTS: Readonly<Record<SandboxLimit, string>> = {
  steps: 'stopped after too many steps, probably in an infinite loop',
  work: 'stopped, because the function does too much computation',
  memory: 'stopped, because the function uses too much memory',
  nesting: 'stopped, because a value is nested too deeply',
  output: 'stopped, because the function returns too much data',
  stack: 'stopped, because the function’s recursion is too deep',
  time: 'stopped, because the function takes too long',
}

export function formatJobFailure(failure: JobFailure): string {
  switch (failure.kind) {
    case 'inputMissing':
      return 'the input is not in HDFS'
    case 'noWorkers':
      return 'all workers are marked dead'
    case 'outputUnavailable':
      return 'the reducers cannot fetch the map task’s output'
    case 'taskFailed':
      return `${formatMapReduceTask(failure.task)} failed ${failure.times} times: ${formatJobFailure(failure.cause)}`
    case 'inChain':
      return `in job ${failure.job} of ${failure.jobCount}, ${formatJobFailure(failure.cause)}`
    case 'chainLimit':
      return `the input is too large to simulate. Each job of this chain may have at most ${formatChainLimit(failure)}, but this job has ${failure.amount}`
    case 'functionThrew':
    case 'functionStopped':
      return `${formatLocation(failure)}: ${formatFunctionFailureReason(failure)}`
    default:
      return formatHdfsFailure(failure)
  }
}

/** Returns the reason why a function failed, without its name and line. */
export const formatFunctionFailureReason = (failure: UserFunctionFailure): string =>
  failure.kind === 'functionThrew' ? failure.message : LIMIT_TEXTS[failure.limit]

function formatLocation(failure: UserFunctionFailure): string {
  const { name, line } = failure
  if (line === null) return name
  // An empty loop has no line of its own, so the interpreter reports the line before it.
  const isLoop = failure.kind === 'functionStopped' && failure.limit === 'steps'
  return isLoop ? `${name}, at or after line ${line}` : `${name}, line ${line}`
}

/** Returns a frozen copy of a failure, which states and messages can safely share. */
export const frozenCopyOfJobFailure = (failure: JobFailure): JobFailure =>
  Object.freeze('cause' in failure ? { ...failure, cause: frozenCopyOfJobFailure(failure.cause) } : { ...failure })

/** If a job failed because a task failed repeatedly, returns the failure of that task's last attempt. */
export const rootCauseOfFailure = (failure: JobFailure): JobFailure =>
  'cause' in failure ? rootCauseOfFailure(failure.cause) : failure

/** Adds the position of the job to a failure, if the job is part of a chain. */
export const addChainPositionToFailure = (
  cause: JobFailure,
  position: { job: number; jobCount: number } | undefined,
): JobFailure =>
  position === undefined ? cause : { kind: 'inChain', job: position.job, jobCount: position.jobCount, cause }
