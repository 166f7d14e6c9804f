// Describes the events through which a fault has held up a task.

import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind } from '../../../engine/text/collections.ts'
import type { MesosFact } from '../../../protocols/mesos/facts.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import type { MesosMessage, MesosMessageOf } from '../../../protocols/mesos/messages.ts'
import { listAffectedFacts, listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import type { RunEvent } from '../../story/labStory.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { eventAt } from '../../story/storyParts.ts'
import {
  type FinishedMesosRun,
  findMesosTaskIn,
  formatMesosSeconds,
  joinMesosTaskLabels,
  listMesosTaskHistories,
  type MesosCause,
  type MesosTaskHistory,
  nameMesosTasks,
} from './tasks.ts'

const at = ({ time_us }: Step): string => `at ${formatOutcomeTime(time_us)}`

export const describeMesosAgentTimeout = (isAfterFailover: boolean): string =>
  isAfterFailover
    ? `${formatMesosSeconds(AGENT_REREGISTRATION_TIMEOUT_us)} without a new registration`
    : `${MAX_MISSED_AGENT_REPORTS} missed reports`

/** Tells how a task was reported lost and ran again. With a cause, the loss must be due to that cause. */
export function explainLostMesosTask(run: FinishedMesosRun, task: MesosTaskHistory, cause?: MesosCause): RunEvent[] {
  const { recording } = run
  const losses = filterByKind(recording.milestones, 'loseTask').map(({ step }) => recording.step(step) as Step)
  const inputOf = (step: Step) => step.input as MesosMessageOf<'statusUpdate'>
  const keyOf = (step: Step) => `${step.node} ${inputOf(step).update.task}`
  const loss = losses.findLast((step) => keyOf(step) === `${task.framework} ${task.name}`)
  const report = loss && recording.step(loss.causedBy ?? -1)
  if (!loss || !report) return []
  const affected = cause && listAffectedSteps(run, cause)
  if (affected && !affected.some((step) => step.index === report.index || step.index === loss.index)) return []
  const keys = new Set(losses.filter(({ causedBy }) => causedBy === report.index).map(keyOf))
  const lost = listMesosTaskHistories(run).filter(({ framework, name }) => keys.has(`${framework} ${name}`))
  const hosts = distinctItems(lost.map(({ agent }) => agent ?? '')).sort()
  const where = hosts.length > 2 ? '' : say` on ${nodesInSentence(hosts)}`
  const names = lost.length > 2 ? nameMesosTasks(lost) : joinMesosTaskLabels(lost)
  const retry = lost.every(({ execution }) => execution) ? say`ran${where}` : 'had to wait for a new offer'
  const detection = describeDetection(run, inputOf(loss).agent, report)
  return eventAt(loss.index, detection && say`${detection}, and ${names} then ${retry}`)
}

/** @param report the step in which the master reports a task as lost. */
function describeDetection(run: FinishedMesosRun, agent: string, report: Step): Sentence | undefined {
  const kinds = new Set(report.facts.map(({ kind }) => kind))
  const { state } = leadingMasterState(run.recording.frame(report.index)).agents[agent] ?? {}
  if (state === 'removed') return say`the master shut down ${nodeInSentence(agent)}`
  if (kinds.has('agentAdmitted')) return say`${nodeInSentence(agent)} registered again without its tasks ${at(report)}`
  if (kinds.has('lateAcceptRejected') || kinds.has('launchesRefused'))
    return say`the master rejected a launch from an outdated offer ${at(report)}`
  // A new leader does not know the agent's tasks, so it reports them later than it marks the agent dead.
  const marking = filterByKind(run.recording.milestones, 'markDead')
    .flatMap(({ step }) => (step <= report.index && run.recording.step(step)) || [])
    .flatMap((step) => (step.facts as readonly MesosFact[]).map((fact) => ({ fact, step })))
    .findLast(({ fact }) => fact.kind === 'agentMarkedDead' && fact.agent === agent)
  if (state === 'lost' && marking)
    return say`the master marked ${nodeInSentence(agent)} dead ${at(marking.step)}, after ${describeMesosAgentTimeout('isUnregistered' in marking.fact)}`
  return kinds.has('tasksFoundMissing') ? say`the master reported the task as lost ${at(report)}` : undefined
}

/** Returns the events that a task had to wait for, and that are due to the cause. */
export function explainMesosWaitForCause(run: FinishedMesosRun, task: MesosTaskHistory, cause: MesosCause): RunEvent[] {
  const { recording } = run
  const { step } = cause.change
  const startStep = task.execution?.invokedStep ?? recording.length
  if (step === undefined) return []
  const election = listAffectedFacts(run, cause, 'leaderElected').findLast((one) => one.step.index <= startStep)?.step
  const comeback = [task.framework, task.agent].includes(String(step.node))
    ? recording.steps
        .slice(step.index, startStep)
        .findLast(({ kind, node }) => kind === 'recover' && node === step.node)
    : undefined
  return [
    ...explainLostMesosTask(run, task, cause),
    ...eventAt(
      election?.index,
      election &&
        say`${task.label} had to wait for a leader, and ${nodeInSentence(election.node ?? '')} took over only ${at(election)}`,
      true,
    ),
    ...eventAt(
      comeback?.index,
      comeback &&
        say`${task.label} had to wait for ${nodeInSentence(step.node ?? '')}, which could register with the master only ${at(comeback)}`,
    ),
  ]
}

/** Says how the start of a task differs from its start in the run without the cause. */
export function compareMesosTaskStart(task: MesosTaskHistory, { repeated }: MesosCause): RunEvent[] {
  const other = findMesosTaskIn(repeated, task)
  if (!task.execution) return []
  const [now = '', before = ''] = [task.execution, other?.execution].map(
    (one) => one && formatOutcomeTime(one.operation.invoked_us),
  )
  const start = say`${task.label} started on ${nodeInSentence(task.agent ?? '')} at ${now}`
  const differences = [
    ...(other?.execution && other.agent !== task.agent ? [say` on ${nodeInSentence(other.agent ?? '')}`] : []),
    ...(before && before !== now ? [[` at ${before}`]] : []),
  ]
  if (other?.execution && differences.length === 0) return []
  return eventAt(task.execution.invokedStep, before ? say`${start} instead of${differences.flat()}` : start, true)
}

/** Returns the starts of tasks that never start in the run without the cause. */
export const listExtraMesosStarts = (run: FinishedMesosRun, cause: MesosCause): RunEvent[] =>
  listMesosTaskHistories(run)
    .filter((task) => task.execution && !findMesosTaskIn(cause.repeated, task)?.execution)
    .slice(0, 1)
    .flatMap((task) => compareMesosTaskStart(task, cause))

/** Returns the offers that are still open because they never reached their framework. */
export function describeLostMesosOffers({ recording, end }: FinishedMesosRun): RunEvent[] {
  return leadingMasterState(end).offers.flatMap(({ framework }) => {
    const offer = recording.messages.findLast(
      ({ to, message }) => to === framework && (message as MesosMessage).kind === 'offer',
    )
    const says = say`the master’s offer never reached ${nodeInSentence(framework)}, so the offered resources stay locked`
    return offer?.lost ? eventAt(offer.endStep, says) : []
  })
}
