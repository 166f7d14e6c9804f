import type { Step } from '../../../engine/record/step.ts'
import { type Sentence, sentenceToText } from '../../../engine/record/stepNote.ts'
import { isPartitionedFromMesosLeader, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { MAX_MISSED_AGENT_REPORTS } from '../../../protocols/mesos/master/agents.ts'
import { formatMesosMessage, type MesosMessage, type MesosMessageOf } from '../../../protocols/mesos/messages.ts'
import { isTaskActive, type MesosNodeState } from '../../../protocols/mesos/state.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import { messageNounPhrase } from '../../stepSentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { diagnoseStuckMesosTasks } from '../stuck.ts'
import {
  type FinishedMesosRun,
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
  const fault = all.find(({ remedy }) => ['recover', 'heal'].includes(remedy?.actions[0]?.do ?? ''))
  const stuck = fault ?? all.find(({ claim }) => claim === undefined)
  if (stuck === undefined) return undefined
  const [outcome = '', cause = ''] = sentenceToText(stuck.says).split(/(?=, (?:because|so|which) )/)
  const isUnanswered = ['accept', 'decline'].includes(stuck.remedy?.actions[0]?.do ?? '')
  const lock = isUnanswered ? ', so its tasks wait and the offered resources stay locked for all other frameworks' : ''
  const hasKeptRunning = fault?.claim?.kind === 'finishedUnnoticed'
  const count = `${tasks.filter(({ execution }) => execution).length} of ${tasks.length}`
  const rest = hasKeptRunning
    ? 'The task itself was not affected, because an agent runs its tasks without the master or the scheduler'
    : `Only a launched task can run without the master and the scheduler, and ${count} were launched`
  return {
    kind: 'stuck',
    says: say`${wrongValueInSentence(outcome)}${cause}${lock}.${fault?.claim ? ` ${rest}.` : ''}`,
  }
}

/** Explains tasks that were lost with an agent: how the master noticed, and where they ran again. */
export function concludeLostMesosTasks(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const { recording, end } = run
  const unnoticed = tasks.filter(
    (task) => isTaskActive(task) && !task.hasFinished && end.status(task.agent ?? '') === 'crashed',
  )
  const down = unnoticed[0]?.agent
  if (down && leadingMasterState(end).agents[down]?.state === 'active')
    return {
      kind: 'lossUnnoticed',
      says: say`${describeLoss(unnoticed.filter(({ agent }) => agent === down))}, because agent ${nodeInSentence(down)} crashed. The run ends before the master notices, because it marks an agent dead only after ${MAX_MISSED_AGENT_REPORTS} missed reports.`,
    }
  const losses = recording.milestones
    .filter(({ kind }) => kind === 'loseTask')
    .map(({ step }) => ({ step, ...(recording.step(step)?.input as MesosMessageOf<'statusUpdate'>) }))
  const last = losses.at(-1)
  if (last === undefined) return undefined
  const names = new Set(
    losses.filter(({ agent }) => agent === last.agent).map(({ update }) => `${update.framework} ${update.task}`),
  )
  const lost = tasks.filter(({ framework, name }) => names.has(`${framework} ${name}`))
  const hosts = [...new Set(lost.map(({ agent }) => agent as string))]
  const where = hosts.length > 2 ? `${hosts.length} agents` : nodesInSentence(hosts)
  const waiting = lost.filter(({ execution }) => execution === undefined)
  const retry =
    waiting.length === 0
      ? say`then ran on ${where}`
      : `${waiting.length < lost.length ? `${waiting.length} of them ` : ''}found no resources to run again`
  const progress = summarizeMesosProgress(run).replace(/^The/, 'the')
  return {
    kind: 'tasksLost',
    says: say`${describeLoss(lost)} on ${nodeInSentence(last.agent)} and ${retry}. ${explainDetection(run, last.agent, last.step)}${waiting.length > 0 ? '' : `, and ${progress}`}.`,
  }
}

function explainDetection({ recording }: FinishedMesosRun, agent: string, step: number): string {
  const frame = recording.frame(step)
  const { state, silent = 0 } = leadingMasterState(frame).agents[agent] ?? {}
  const crash = recording.steps.findLast(({ kind, node, index }) => kind === 'crash' && node === agent && index < step)
  if (state === 'removed') return `The master reported the loss as soon as it removed ${agent}`
  if (state !== 'lost')
    return crash
      ? `The master noticed the crash only after ${agent} had restarted`
      : 'The master had no record of the launch'
  const reports = `${Math.max(silent - 1, MAX_MISSED_AGENT_REPORTS)} missed reports`
  if (crash && frame.status(agent) === 'crashed')
    return `The master needed ${formatMesosSeconds(frame.now_us - crash.time_us)} (${reports}) to notice the crash`
  return `The master marked ${agent} dead after ${reports}${isPartitionedFromMesosLeader(frame, agent) ? ' during the partition' : ''}`
}

const REPEATED_REPLY = 'a framework resends its reply if the master’s next heartbeat shows that the offer is still open'

/** How Mesos makes up for each kind of lost message. The other kinds are periodic. */
const LOSS_REPAIRS: Partial<Record<MesosMessage['kind'], string>> = {
  offer: 'the resources stay locked until the master’s next heartbeat repeats the offer',
  accept: REPEATED_REPLY,
  decline: REPEATED_REPLY,
  runTask: 'the master resends a launch only after two reports of the agent lack the task',
  statusUpdate: 'the agent’s reports and the master’s heartbeats repeat the state of every task',
  acknowledge: 'an agent repeats each unacknowledged status update in its next report',
  registerAgent: 'the master cannot offer an agent until the agent repeats its registration',
  agentRegistered: 'an agent repeats its registration until it gets a confirmation',
  registerFramework: 'a framework gets no offers until it repeats its registration',
  frameworkRegistered: 'a framework repeats its registration until it gets a confirmation',
  suppress: 'a framework without tasks simply declines further offers',
  revive: 'a framework repeats its request for offers when it answers the next heartbeat',
}

/** Explains how Mesos has dealt with a fault that lost no task. The user's faults come before the scenario's. */
export function concludeToleratedMesosFault(run: FinishedMesosRun, tasks: Tasks): Conclusion | undefined {
  const steps = run.changes.length > 0 ? run.changes.map(({ step }) => step) : run.recording.steps
  const explained = steps.map((step) => explainFault(run, tasks, step)).filter((says) => says !== undefined)
  if (explained.length === 0) return undefined
  // With several faults, the change in time cannot be assigned to one of them.
  const others = explained.length > 1 ? ', after several faults' : ''
  return {
    kind: 'faultTolerated',
    says: say`${changedValueInSentence(summarizeMesosProgress(run))}${others}. ${explained.at(-1) as Sentence}.`,
  }
}

function explainFault(run: FinishedMesosRun, tasks: Tasks, step: Step<MesosNodeState>): Sentence | undefined {
  const { kind, input, index } = step
  if (kind === 'crash') return explainCrash(run, tasks, step)
  if (kind === 'partition') {
    const blocked = run.recording.messages.some(({ lost, endStep }) => lost === 'partition' && endStep > index)
    if (!blocked) return say`The partition did no harm, because no message had to cross it`
    if (findTakeover(run, index))
      return say`The partition separated the masters, so a standby took over and rebuilt its state from the agents`
    return say`The partition blocked messages, but agents run their tasks without the master, and nodes repeat their messages until they get an answer`
  }
  if (!['drop', 'delay', 'duplicate'].includes(kind)) return undefined
  const message = input as MesosMessage
  const subject = messageNounPhrase(formatMesosMessage(message), step.from as string)
  if (kind === 'duplicate')
    return say`${subject} was duplicated, but handling a message twice never launches a task twice`
  if (kind === 'delay') return say`${subject} was delayed but not lost, so no task had to run again`
  return say`${subject} was lost: ${LOSS_REPAIRS[message.kind] ?? 'the sender repeats this message periodically'}`
}

const findTakeover = ({ recording }: FinishedMesosRun, after: number) =>
  recording.milestones.find(({ kind, step }) => kind === 'becomeLeader' && step > after)

function explainCrash(run: FinishedMesosRun, tasks: Tasks, { node, index }: Step<MesosNodeState>): Sentence {
  const name = nodeInSentence(node as string)
  const state = run.recording.stateAt(node as string, index)
  const isBack = run.end.status(node as string) === 'up'
  if (state?.role === 'agent') {
    const isUsedLater = tasks.some(({ agent, execution }) => agent === node && (execution?.invokedStep ?? 0) > index)
    if (isUsedLater) return say`Agent ${name} crashed, but it registered again after its restart and then ran tasks`
    return say`The crash of agent ${name} lost no task, because no task was running there`
  }
  if (state?.role === 'framework')
    return isBack
      ? say`Framework ${name} crashed and registered again after its restart, and a scheduler’s crash does not stop its running tasks`
      : say`Framework ${name} launches no more tasks, because its scheduler is down, but tasks on the agents do not depend on it`
  if (!state?.leading) return say`The crash of ${name} did no harm, because it was only a standby`
  const leader = findTakeover(run, index)?.args[0]
  if (leader === undefined)
    return say`The leader crashed, so no more offers are made, but launched tasks do not depend on the master`
  return say`The leader’s crash stopped only the offers, until ${leader === node ? 'it restarted' : say`${nodeInSentence(leader as string)} took over`} and learned the running tasks from the agents`
}
