import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { distinctItems, filterByKind, withoutItems } from '../../../engine/text/collections.ts'
import { isMesosLeaderUp, isPartitionedFromMesosLeader, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { AGENT_REREGISTRATION_TIMEOUT_us, MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import type { MesosMessage, MesosMessageOf } from '../../../protocols/mesos/messages.ts'
import { isTaskActive } from '../../../protocols/mesos/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { diagnoseStuckMesosTasks } from '../stuck.ts'
import {
  type FinishedMesosRun,
  fitsOnSomeMesosAgent,
  formatMesosSeconds,
  type MesosTaskHistory,
  nameMesosTasks,
  summarizeMesosProgress,
} from './tasks.ts'

type Tasks = readonly MesosTaskHistory[]

const describeLoss = (tasks: Tasks) =>
  wrongValueInSentence(`${nameMesosTasks(tasks)} ${tasks.length === 1 ? 'was' : 'were'} lost`)

export function concludeKilledMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const { frameworks } = leadingMasterState(run.end).registry
  const name = tasks.find(
    ({ framework, hasFinished }) => !hasFinished && (frameworks[framework] ?? 'active') !== 'active',
  )?.framework
  if (name === undefined) return undefined
  const killed = tasks.filter(({ framework, hasFinished }) => framework === name && !hasFinished)
  return {
    kind: 'frameworkRemoved',
    says: say`${wrongValueInSentence(`${nameMesosTasks(killed)} did not finish`)}, because the master removed framework ${nodeInSentence(name)}. Mesos kills the tasks of a removed framework and offers their resources to the other frameworks.`,
  }
}

/** Explains work that cannot go on until a node recovers, the network heals or the user acts. */
export function concludeStuckMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const all = diagnoseStuckMesosTasks(run.end)
  const faults = all.filter(({ remedy }) => ['recover', 'heal'].includes(remedy?.actions[0]?.do ?? ''))
  const fault = faults.find(({ claim }) => claim?.kind !== 'finishedUnnoticed') ?? faults[0]
  const stuck = fault ?? all.find(({ claim }) => claim === undefined)
  if (stuck === undefined) return undefined
  const [outcome = '', cause = ''] = sentenceToText(stuck.says).split(/(?=, (?:because|so|which) )/)
  const unstarted = tasks.filter(({ execution }) => execution === undefined)
  const unreported = tasks.filter((task) => task.hasFinished && isTaskActive(task))
  const offers = isMesosLeaderUp(run.end) ? leadingMasterState(run.end).offers : []
  const holder = offers.find(
    ({ framework }) => isNodeCrashed(run.end, framework) && cause.includes(framework),
  )?.framework
  let rest = ''
  if (['accept', 'decline'].includes(stuck.remedy?.actions[0]?.do ?? '')) {
    // An open offer is not the cause if no waiting task would fit anyway.
    if (!tasks.some((task) => task.state === 'waiting' && fitsOnSomeMesosAgent(run.end, task))) return undefined
    rest = ', so tasks are waiting. The offered resources stay locked for all other frameworks until it answers'
  } else if (fault?.claim?.kind === 'finishedUnnoticed')
    rest = '. The task itself was not affected, because it needs only its agent'
  else if (fault && unstarted.length > 0)
    rest =
      unreported.length > 0
        ? `. So ${nameMesosTasks(unstarted)} cannot launch, and the end of ${nameMesosTasks(unreported)} is not reported`
        : holder
          ? `. The resources offered to ${holder} stay locked until the master notices the crash`
          : '. To launch a task, the framework, the master and an agent must all exchange messages'
  return { kind: 'stuck', says: say`${wrongValueInSentence(outcome)}${cause}${rest}.` }
}

/** Explains tasks that were lost with an agent: how the master noticed, and where they ran again. */
export function concludeLostMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const { recording, end } = run
  const unnoticed = tasks.filter(
    (task) => isTaskActive(task) && !task.hasFinished && isNodeCrashed(end, task.agent ?? ''),
  )
  const down = unnoticed[0]?.agent
  const wait =
    leadingMasterState(end).agents[down ?? '']?.state === 'recovering'
      ? `a new leader waits ${formatMesosSeconds(AGENT_REREGISTRATION_TIMEOUT_us)} for an agent to register again`
      : `it marks an agent dead only after ${MAX_MISSED_AGENT_REPORTS} missed reports`
  if (down && leadingMasterState(end).agents[down]?.state !== 'lost')
    return {
      kind: 'lossUnnoticed',
      says: say`${describeLoss(unnoticed.filter(({ agent }) => agent === down))}, because agent ${nodeInSentence(down)} crashed. The run ends before the master notices, because ${wait}.`,
    }
  const losses = filterByKind(recording.milestones, 'loseTask').map(({ step }) => ({
    step,
    ...(recording.step(step)?.input as MesosMessageOf<'statusUpdate'>),
  }))
  const last = losses.at(-1)
  if (last === undefined) return undefined
  const names = new Set(
    losses.filter(({ agent }) => agent === last.agent).map(({ update }) => `${update.framework} ${update.task}`),
  )
  const lost = tasks.filter(({ framework, name }) => names.has(`${framework} ${name}`))
  const hosts = distinctItems(lost.map(({ agent }) => agent as string)).sort()
  const where = hosts.length > 2 ? `${hosts.length} agents` : nodesInSentence(hosts)
  const waiting = lost.filter(({ execution }) => execution === undefined)
  const retry = waiting.length === 0 ? say`then ran on ${where}` : 'must run again'
  const others = withoutItems(tasks, lost).filter(({ attempt }) => attempt > 1)
  const also = others.length > 0 ? `, and ${nameMesosTasks(others)} also needed a second launch` : ''
  const progress = summarizeMesosProgress(run).replace(/^The /, 'the ')
  const accepts = recording.messages.filter(({ message, from, sentStep }) => {
    const sent = message as MesosMessage
    const isOfLostTask = sent.kind === 'accept' && sent.launches.some(({ task }) => names.has(`${from} ${task}`))
    return isOfLostTask && sentStep < last.step
  })
  const place =
    accepts.length > 0 && accepts.every((sent) => sent.lost)
      ? 'before the launch, because an accept message never arrived,'
      : say`on ${nodeInSentence(last.agent)}`
  return {
    kind: 'tasksLost',
    says: say`${describeLoss(lost)} ${place} and ${retry}${also}. ${explainDetection(run, last.agent, last.step)}${waiting.length > 0 ? '' : `, and ${progress}`}.`,
  }
}

function explainDetection({ recording }: FinishedMesosRun, agent: string, step: number): string {
  const frame = recording.frame(step)
  const { agents, report_us } = leadingMasterState(frame)
  const { state, silent = 0 } = agents[agent] ?? {}
  const crash = recording.steps.findLast(({ kind, node, index }) => kind === 'crash' && node === agent && index < step)
  if (state === 'removed') return `The master reported the loss as soon as it removed ${agent}`
  if (state !== 'lost')
    return crash
      ? `The master noticed the crash only after ${agent} had restarted`
      : 'The master needed two heartbeats to notice the missing task'
  if (silent * report_us > AGENT_REREGISTRATION_TIMEOUT_us)
    return `The new leader waited ${formatMesosSeconds(AGENT_REREGISTRATION_TIMEOUT_us)} for ${agent} to register again`
  const reports = `${MAX_MISSED_AGENT_REPORTS} missed reports`
  const marked = recording.milestones.findLast((found) => found.kind === 'markDead' && found.step < step)
  if (crash && marked && isNodeCrashed(frame, agent) && !isPartitionedFromMesosLeader(frame, agent))
    return `The master needed ${formatMesosSeconds(recording.frame(marked.step).now_us - crash.time_us)} (${reports}) to notice the crash`
  return `The master marked ${agent} dead after ${reports}${isPartitionedFromMesosLeader(frame, agent) ? ' during the partition' : ''}`
}
