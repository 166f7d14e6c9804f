import { formatCount } from '../../../engine/text/plural.ts'
import { isInternalAction, returnsRecords } from '../../../protocols/spark/program/actions.ts'
import { formatSparkProgramFailure } from '../../../protocols/spark/programFailure.ts'
import { isWaitingForExecutors } from '../../../protocols/spark/progress.ts'
import { sparkResultOf } from '../../../protocols/spark/result.ts'
import { returnedSparkResults, sparkDriverOf } from '../../../protocols/spark/state.ts'
import { findJobEnd, formatInsteadOfJobEnd, hasFaultInScript } from '../../story/jobFaults.ts'
import type { StoryValue, ValueExplanation } from '../../story/labStory.ts'
import { countReading, formatOutcomeTime, textReading, timeReading } from '../../story/outcome.ts'
import { explainDataFlow, explainTimeOfProgram } from './sparkMechanisms.ts'
import { type FinishedSparkRun, summarizeSparkTasks } from './sparkSummary.ts'

type SparkValue = StoryValue<FinishedSparkRun>

const MAX_VALUE_CHARACTERS = 30

const hasFinished = ({ end }: FinishedSparkRun): boolean => sparkDriverOf(end).status === 'done'

export function measureOutcomeOfSparkRun(run: FinishedSparkRun): SparkValue[] {
  const { bytes_read, bytes_shuffled } = sparkResultOf(run.end)
  const { launched, restored } = summarizeSparkTasks(run)
  const result = hasFinished(run) ? formatLastResult(run) : undefined
  const values: SparkValue[] = [
    measureStatus(run),
    measureTime(run),
    {
      id: 'tasksLaunched',
      label: 'Tasks launched',
      reading: countReading(launched.length),
      evidence: restored.map(({ executor }) => executor),
    },
    ...(result ? [{ id: 'result', label: 'Last result', reading: textReading(result), isDetail: true }] : []),
    { id: 'bytesRead', label: 'Bytes read', reading: countReading(bytes_read), isDetail: true },
    { id: 'bytesShuffled', label: 'Bytes shuffled', reading: countReading(bytes_shuffled), isDetail: true },
  ]
  const request = run.scenario.actions.findLastIndex((action) => action.do === 'submit' && !action.omitted)
  return values.map((value) => ({ ...value, request }))
}

/** Returns undefined if the last action returns nothing, or a value that is too long to show. */
function formatLastResult({ end }: FinishedSparkRun): string | undefined {
  const { results, jobs } = sparkDriverOf(end)
  const [value, action] = [results.at(-1), jobs.at(-1)?.action]
  if (!action || action.returnsNothing || isInternalAction(action)) return undefined
  const isList = Array.isArray(value) && returnsRecords(action)
  const shown = isList ? formatCount(value.length, 'record') : (JSON.stringify(value) ?? '')
  return shown.length > MAX_VALUE_CHARACTERS ? undefined : shown
}

function describeResult(run: FinishedSparkRun): string {
  const driver = sparkDriverOf(run.end)
  const result = formatLastResult(run)
  const subject = returnedSparkResults(driver).length === 1 ? 'action' : 'last action'
  return result ? `The ${subject} ${driver.jobs.at(-1)?.action.operation}() returns ${result}` : 'The program finishes'
}

function measureStatus(run: FinishedSparkRun): SparkValue {
  const { status, failure, results, application } = sparkDriverOf(run.end)
  const value = { id: 'program', label: 'Program', about: 'request' } as const
  const explained = (text: string, isBad: boolean, kind: string, outcome: string, reason?: string): SparkValue => ({
    ...value,
    reading: textReading(text),
    isBad,
    explain: () => ({ kind, outcome, detail: reason === undefined ? undefined : [reason] }),
  })
  if (failure) {
    const reason = failure.kind === 'driverCrashed' ? undefined : `: ${formatSparkProgramFailure(failure)}`
    return explained('Fails', true, 'programFailed', `The program fails${reason ?? ''}`)
  }
  if (isWaitingForExecutors(run.end)) {
    return explained('Blocked', true, 'noExecutors', 'The program cannot continue: the driver has no executor left')
  }
  if (status === 'idle') {
    const reason = 'the driver has not started the program'
    return explained('Not started', hasFaultInScript(run), 'notStarted', 'No task has run', reason)
  }
  if (status === 'running') return explained('Running', false, 'running', 'The program is still running')
  if (results.length === 0) {
    const reason = 'the program calls no action, and transformations only add RDDs to the lineage'
    return explained('No action', false, 'noAction', 'No task runs', reason)
  }
  if (application > 1) {
    const reason = 'the driver ran the program again and computed everything from the input'
    return explained('Finishes', false, 'programDone', 'The program finishes', reason)
  }
  // After a fault that the program has survived, its time says more than its result.
  const explain = hasFaultInScript(run) ? undefined : () => explainResult(run)
  return { ...value, reading: textReading('Finishes'), isBad: false, explain }
}

function explainResult(run: FinishedSparkRun): ValueExplanation {
  const { outcome, ...reason } = explainDataFlow(run)
  return { kind: 'programDone', outcome: `${describeResult(run)}. ${outcome}`, ...reason }
}

function measureTime(run: FinishedSparkRun): SparkValue {
  const end = hasFinished(run) ? findJobEnd(run) : undefined
  const value = { id: 'programTime', label: 'Time of the program', reading: textReading('Never ends') }
  if (end === undefined) return value
  return {
    ...value,
    reading: timeReading(end.time_us),
    explain: (causes) => {
      const comparison = formatInsteadOfJobEnd(run, causes)
      if (causes.length === 0 && !comparison) return explainResult(run)
      const finished = causes.filter(({ repeated }) => hasFinished(repeated))
      const outcome = `The program finishes after ${formatOutcomeTime(end.time_us)}${comparison}`
      return { kind: 'programDone', outcome, ...explainTimeOfProgram(run, finished) }
    },
  }
}
