// Explains a task's wait and placement by the rules of scheduling.
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { findByKind } from '../../../engine/text/collections.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { mesosHasPendingWork } from '../../../protocols/mesos/progress.ts'
import { formatResourcesInWords } from '../../../protocols/mesos/resources.ts'
import { findTaskAttempt } from '../../../protocols/mesos/state.ts'
import { frameworkStateOf } from '../../../protocols/mesos/world.ts'
import { nodeInSentence, say } from '../../sentence.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { NEXT_OFFER_CRITERION_TEXTS } from '../phrases.ts'
import { diagnoseMesosQuota } from '../stuck.ts'
import {
  type FinishedMesosRun,
  fitsOnSomeMesosAgent,
  formatMesosSeconds,
  listMesosTaskHistories,
  type MesosTaskHistory,
  type MesosTasks,
} from './tasks.ts'

/** Returns the framework that started all the first tasks, because no other had registered before the first offer. */
export function findFrameworkFavoredByJoinOrder(run: FinishedMesosRun, tasks: MesosTasks): string | undefined {
  const { registration, allocator } = run.scenario.config
  const offer = findByKind(run.recording.milestones, 'offer')
  if (offer === undefined || registration === 'together' || allocator === 'priority') return undefined
  const { frameworks, agents } = leadingMasterState(run.recording.frame(offer.step))
  const [first, second] = Object.keys(frameworks)
  // A single agent goes to one framework in any order of registration.
  if (second !== undefined || Object.keys(agents).length < 2) return undefined
  if (frameworkStateOf(run.end, first as string).policy === 'manual') return undefined
  const firstEnd = tasks.reduce(
    (step, { execution }) => Math.min(step, execution?.returnedStep ?? step),
    run.recording.length,
  )
  const others = tasks.filter(({ framework }) => framework !== first)
  const frame = run.recording.frame(firstEnd)
  const early = tasks.filter(({ execution }) => execution && execution.invokedStep < firstEnd)
  const isAlone = early.length > 0 && early.every(({ framework }) => framework === first)
  return isAlone && others.length > 0 && !others.some((task) => fitsOnSomeMesosAgent(frame, task)) ? first : undefined
}

/** Names the rule that divided the cluster among competing frameworks. */
export function explainMesosAllocation(run: FinishedMesosRun): Sentence | undefined {
  const favored = findFrameworkFavoredByJoinOrder(run, listMesosTaskHistories(run))
  if (favored !== undefined) return say`${nodeInSentence(favored)} registered first and was offered the whole cluster`
  const { frameworks, allocator, scheduler } = run.scenario.config
  // A framework that takes all it can from one offer leaves the allocation module nothing to balance.
  if (scheduler !== 'mesos' || frameworks.length < 2 || frameworks.some(({ tasksPerOffer }) => tasksPerOffer !== 1))
    return undefined
  const order = ` (${leadingMasterState(run.end).order.slice(0, 3).join(' before ')})`
  const weights = frameworks.some(({ weight }) => weight !== 1) ? ' per unit of weight' : ''
  return say`each offer went first to the framework with ${NEXT_OFFER_CRITERION_TEXTS[allocator]}${allocator === 'priority' ? order : weights}`
}

/** Explains why a task has not started by the end of the run. */
export function explainWaitingMesosTask(run: FinishedMesosRun, task: MesosTaskHistory): Sentence | undefined {
  const { end } = run
  const { agents, offers } = leadingMasterState(end)
  if (task.state === 'staging')
    return say`the launch of ${task.label} has not reached ${nodeInSentence(task.agent ?? '')}`
  if (task.state !== 'waiting') return undefined
  if (!fitsOnSomeMesosAgent(end, task)) {
    // Changed code, or a status update that has not arrived, leaves finished tasks in the master's records.
    const isRecorded = (one: MesosTaskHistory) =>
      findTaskAttempt(agents[one.agent ?? '']?.tasks, { ...one, task: one.name })
    const stale = listMesosTaskHistories(run).find((one) => one.hasFinished && isRecorded(one))
    if (stale) return say`the master has not freed the resources of ${stale.label}, which has finished`
    const rule = explainMesosAllocation(run)
    return rule
      ? say`${rule}, and ${task.label} no longer fits`
      : say`no agent has ${formatResourcesInWords(task)} free`
  }
  const quota = diagnoseMesosQuota(task.framework, task.name, end)
  if (quota) return [sentenceToText(quota.says).replace(/^.*, because /, '')]
  const holder = offers[0]?.framework
  if (holder && frameworkStateOf(end, holder).policy === 'manual')
    return say`you are the scheduler of ${nodeInSentence(holder)} and have not answered the master’s offer yet`
  if (holder)
    return say`the master has no answer to its offer to ${nodeInSentence(holder)}, so the offered resources stay locked`
  return mesosHasPendingWork(end)
    ? say`the run ends before ${nodeInSentence(task.framework)} launches ${task.label}`
    : undefined
}

/** Explains the start and the duration of a task that has started. */
export function explainMesosTaskStart(run: FinishedMesosRun, task: MesosTaskHistory): Sentence | undefined {
  const { recording, facts } = run
  const { execution, framework, name, label, prefers, agent } = task
  if (execution === undefined) return undefined
  const { invoked_us, returned_us } = execution.operation
  const start = formatOutcomeTime(invoked_us)
  const host = nodeInSentence(agent ?? '')
  const hasDeclined = facts('declinedForLocality')?.some(
    ({ step }) => step.node === framework && step.index < execution.invokedStep,
  )
  if (hasDeclined && prefers.includes(agent ?? ''))
    return say`${nodeInSentence(framework)} declined other agents until ${host}, which stores the input of ${label}, was offered at ${start} (delay scheduling)`
  const lastEnd = recording.milestones.findLast(
    ({ kind, step }) => kind === 'finishTask' && step < execution.invokedStep,
  )
  const frames = [findByKind(recording.milestones, 'finishTask'), lastEnd].map(
    (end) => lastEnd && end && recording.frame(end.step),
  )
  const lacksResources = frames.some(
    (frame) =>
      frame &&
      frameworkStateOf(frame, framework)?.tasks[name]?.state === 'waiting' &&
      !fitsOnSomeMesosAgent(frame, task),
  )
  if (lacksResources)
    return say`${label} had to wait until ${start} for an agent with ${formatResourcesInWords(task)} free`
  const duration = task.hasFinished ? ` and ran for ${formatOutcomeTime((returned_us ?? 0) - invoked_us)}` : ''
  return say`${label} started on ${host} at ${start}${duration}`
}

export function explainRemoteMesosTask({ end }: FinishedMesosRun, task: MesosTaskHistory): Sentence {
  const { policy, wait_us } = frameworkStateOf(end, task.framework)
  const holders = task.prefers.slice(0, 3).join(' or ')
  if (policy === 'manual') return say`the input of ${task.label} is on ${holders}`
  const patience = policy === 'delay' && wait_us > 0 ? `waits only ${formatMesosSeconds(wait_us)}` : 'does not wait'
  return say`${nodeInSentence(task.framework)} ${patience} for an offer of ${holders}, where the input is stored`
}
