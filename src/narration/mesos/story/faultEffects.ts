// Describes the events through which a fault has held up a task.
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind } from '../../../engine/text/collections.ts'
import type { MesosFact } from '../../../protocols/mesos/facts.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import type { MesosMessageOf } from '../../../protocols/mesos/messages.ts'
import { listAffectedFacts, listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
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
export function explainLostMesosTask(
  run: FinishedMesosRun,
  task: MesosTaskHistory,
  cause?: MesosCause,
): Sentence | undefined {
  const { recording } = run
  const losses = filterByKind(recording.milestones, 'loseTask').map(({ step }) => recording.step(step) as Step)
  const inputOf = (step: Step) => step.input as MesosMessageOf<'statusUpdate'>
  const keyOf = (step: Step) => `${step.node} ${inputOf(step).update.task}`
  const loss = losses.findLast((step) => keyOf(step) === `${task.framework} ${task.name}`)
  const report = loss && recording.step(loss.causedBy ?? -1)
  if (!loss || !report) return undefined
  const affected = cause && listAffectedSteps(run, cause)
  if (affected && !affected.some((step) => step.index === report.index || step.index === loss.index)) return undefined
  const keys = new Set(losses.filter(({ causedBy }) => causedBy === report.index).map(keyOf))
  const lost = listMesosTaskHistories(run).filter(({ framework, name }) => keys.has(`${framework} ${name}`))
  const hosts = distinctItems(lost.map(({ agent }) => agent ?? '')).sort()
  const where = hosts.length > 2 ? '' : say` on ${nodesInSentence(hosts)}`
  const names = lost.length > 2 ? nameMesosTasks(lost) : joinMesosTaskLabels(lost)
  const retry = lost.every(({ execution }) => execution) ? say`ran${where}` : 'had to wait for a new offer'
  const detection = describeDetection(run, inputOf(loss).agent, report)
  return detection && say`${detection}, and ${names} then ${retry}`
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

/** Returns the event that a task had to wait for, and that is due to the cause. */
export function explainMesosWaitForCause(
  run: FinishedMesosRun,
  task: MesosTaskHistory,
  cause: MesosCause,
): Sentence | undefined {
  const { recording } = run
  const { step } = cause.change
  const startStep = task.execution?.invokedStep ?? recording.length
  if (step === undefined) return undefined
  const loss = explainLostMesosTask(run, task, cause)
  if (loss) return loss
  const election = listAffectedFacts(run, cause, 'leaderElected').findLast((one) => one.step.index <= startStep)?.step
  if (election)
    return say`${task.label} had to wait for a leader, and ${nodeInSentence(election.node ?? '')} took over only ${at(election)}`
  const needed = [task.framework, task.agent]
  const comeback = recording.steps
    .slice(step.index, startStep)
    .findLast(({ kind, node }) => kind === 'recover' && node === step.node)
  if (comeback && needed.includes(String(step.node)))
    return say`${task.label} had to wait for ${nodeInSentence(step.node ?? '')}, which could register with the master only ${at(comeback)}`
  return undefined
}

/** Says how the start of a task differs from its start in the run without the cause. */
export function compareMesosTaskStart(task: MesosTaskHistory, { repeated }: MesosCause): Sentence | undefined {
  const other = findMesosTaskIn(repeated, task)
  if (!task.execution || !other?.execution) return undefined
  const [now, before] = [task.execution, other.execution].map(({ operation }) =>
    formatOutcomeTime(operation.invoked_us),
  )
  const host = nodeInSentence(task.agent ?? '')
  if (task.agent === other.agent)
    return now === before ? undefined : say`${task.label} started on ${host} at ${now ?? ''} instead of ${before ?? ''}`
  return say`${task.label} started on ${host} at ${now ?? ''} instead of on ${nodeInSentence(other.agent ?? '')}${now === before ? '' : ` at ${before}`}`
}
