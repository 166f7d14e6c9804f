import { distinctItems } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { PhraseTable } from '../../../engine/text/phraseTable.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatJobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { getMapReduceClusterInStack, listJobTasksInStack } from '../../../protocols/stack/layers.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { formatInsteadOf } from '../../causes/findCauses.ts'
import { explainWaitOfJob, findJobEnd, findLastStepWithMilestone } from '../../story/jobFaults.ts'
import type { Cause, RunEvent } from '../../story/labStory.ts'
import { formatOutcomeTime, textReading, timeReading } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import type { FinishedStackRun, StackValue } from './stackRun.ts'

const WORK_BY_TIMEOUT: PhraseTable = {
  noWrite: 'writing to HDFS',
  noRelay: 'writing to HDFS',
  noRead: 'reading from HDFS',
  noPiece: 'the shuffle',
}

export const countRepeatedTasks = ({ end }: FinishedStackRun): number =>
  listJobTasksInStack(end).filter(({ attempts }) => attempts.length > 1).length

/** Returns the job's duration, or the reason why it has none. */
export function measureStackJob(run: FinishedStackRun, submitted_us: number): StackValue {
  const { phase, why } = getMapReduceClusterInStack(run.end).client
  const withStatus = (text: string, kind: string, outcome: string, reason?: string): StackValue => ({
    id: 'job',
    label: 'Time of the job',
    about: 'request',
    reading: textReading(text),
    isBad: phase !== 'idle',
    explain: () => ({
      kind,
      outcome,
      mechanisms: eventAt(findLastStepWithMilestone(run, 'jobFailed')?.index, reason ? [reason] : undefined),
    }),
  })
  if (phase === 'idle') return withStatus('Not submitted', 'noJob', 'The job has not been submitted')
  if (why) return withStatus('Failed', 'jobFailed', 'The job fails', formatJobFailure(rootCauseOfFailure(why)))
  const end = findJobEnd(run)
  if (phase !== 'done' || end === undefined) return withStatus('Unfinished', 'jobStalled', 'The job does not finish')
  const time_us = end.time_us - submitted_us
  return {
    id: 'job',
    label: 'Time of the job',
    reading: timeReading(time_us),
    explain: (causes) => ({
      kind: 'jobDone',
      outcome: `The job takes ${formatOutcomeTime(time_us)}${formatInsteadOf(causes)}`,
      mechanisms: causes[0] && explainDuration(run, causes[0], end.index),
    }),
  }
}

function explainDuration(run: FinishedStackRun, cause: Cause<FinishedStackRun>, endStep: number): RunEvent[] {
  const otherEnd = findJobEnd(cause.repeated)
  if (otherEnd && otherEnd.time_us > Number(run.recording.step(endStep)?.time_us)) return []
  const affected = listAffectedSteps(run, cause).filter(({ index }) => index < endStep)
  const timeouts = affected.flatMap(({ kind, input }) =>
    kind === 'timer' ? (WORK_BY_TIMEOUT[String(fieldsOf(input).kind)] ?? []) : [],
  )
  const repeated = countRepeatedTasks(run)
  const isAgentDead = affected.some(({ node, milestone }) => node === 'Mesos' && milestone?.kind === 'markDead')
  const clauses = [
    timeouts.length > 0
      ? `${distinctItems(timeouts).join(' and ')} waited for ${formatCount(timeouts.length, 'timeout')}`
      : isAgentDead && 'Mesos waited for an agent’s reports before it marked the agent dead',
    repeated > countRepeatedTasks(cause.repeated) && `the jobtracker ran ${formatCount(repeated, 'task')} again`,
  ].filter(Boolean)
  return clauses.length > 0
    ? eventAt(affected.find(({ kind }) => kind === 'timer')?.index, [clauses.join(', and ')])
    : explainWaitOfJob(run, cause)
}
