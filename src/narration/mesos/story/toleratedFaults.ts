import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { isMesosLeaderUp, isPartitionedFromMesosLeader, leadingMasterState } from '../../../protocols/mesos/leader.ts'
import { formatTruncatedNameList, type MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { MesosNodeState } from '../../../protocols/mesos/state.ts'
import { changedValueInSentence, nodeInSentence, say } from '../../sentence.ts'
import { messageNounPhrase } from '../../stepSentence.ts'
import type { Conclusion, StoryStep } from '../../story/labStory.ts'
import { labelMesosMessage } from '../taskLabels.ts'
import { type FinishedMesosRun, formatMesosSeconds, hasSameMesosProgress, summarizeMesosProgress } from './tasks.ts'

const REPEATED_REPLY = 'a framework resends its reply after the master’s next heartbeat'
const REPEATED_REGISTRATION = 'a node repeats its registration until it gets a confirmation'

/** How Mesos repairs the loss of a message that a launch has to wait for. */
const LAUNCH_REPAIRS: Partial<Record<MesosMessage['kind'], string>> = {
  offer: 'the master repeats an open offer in its next heartbeat',
  accept: REPEATED_REPLY,
  decline: REPEATED_REPLY,
  runTask: 'the master resends a launch once the task is missing from two of the agent’s reports',
  registerAgent: REPEATED_REGISTRATION,
  registerFramework: REPEATED_REGISTRATION,
  revive: 'a framework repeats its request for offers after the master’s next heartbeat',
}

const OTHER_REPAIRS: typeof LAUNCH_REPAIRS = {
  statusUpdate: 'the periodic reports and heartbeats repeat the state of every task',
  acknowledge: 'an agent repeats each unacknowledged status update in its next report',
  agentRegistered: REPEATED_REGISTRATION,
  frameworkRegistered: REPEATED_REGISTRATION,
  suppress: 'a framework without tasks simply declines further offers',
}

/** Tells when and how Mesos repairs the user's latest drop of a message that a launch has to wait for. */
export function describeMesosRepair({ changes, recording, facts, end }: FinishedMesosRun): StoryStep[] {
  const drop = changes.findLast(({ step }) => step.kind === 'drop')?.step
  const message = drop?.input as MesosMessage | undefined
  const repair = message && LAUNCH_REPAIRS[message.kind]
  if (!drop || !repair) return []
  // Two frameworks can have tasks with the same name.
  const identify = (one: MesosMessage) => `${labelMesosMessage(one)} ${one.kind === 'runTask' && one.launch.framework}`
  // A lost offer or request for offers is not sent again. A heartbeat or its answer carries it.
  const carrier = { offer: 'heartbeat', revive: 'alive' }[message.kind as string]
  const copy = recording.messages.find(({ from, to, sentStep, lost, message: sent }) => {
    if (from !== drop.from || to !== drop.to || sentStep <= drop.index || lost) return false
    return carrier ? (sent as MesosMessage).kind === carrier : identify(sent as MesosMessage) === identify(message)
  })
  // An offer may have been withdrawn, and a later offer may get an equal reply.
  const isMoot =
    (message.kind === 'offer' || repair === REPEATED_REPLY) &&
    !facts('heartbeatAnswered')?.some(({ step }) => step.index === (carrier ? copy?.endStep : copy?.sentStep))
  if (!copy || isMoot) return []
  const wait = changedValueInSentence(`only after ${formatMesosSeconds(copy.sentAt_us - drop.time_us)}`)
  const headline = say`${messageNounPhrase(labelMesosMessage(message, end), copy.from)} is repeated ${wait}: ${repair}.`
  return [{ step: copy.sentStep, label: 'Repeated', headline }]
}

/** Estimates how much a fault can hold up the tasks. Returns 0 for a step that is not a fault. */
function rateFault({ kind, input }: Step): number {
  if (kind === 'crash' || kind === 'partition') return 3
  if (kind === 'drop' || kind === 'delay')
    return (input as MesosMessage).kind in LAUNCH_REPAIRS ? (kind === 'drop' ? 4 : 2) : 1.5
  return kind === 'duplicate' ? 1 : 0
}

/** Explains how Mesos has dealt with the most serious fault, which lost no task. The user's faults come first. */
export function concludeToleratedMesosFault(run: FinishedMesosRun): Conclusion | undefined {
  // If only the settings have changed, they explain the difference, and the scenario's own faults do not.
  if (run.changes.length === 0 && run.original && !hasSameMesosProgress(run)) return undefined
  const changes = run.changes.map(({ step }) => step).filter(({ kind }) => kind !== 'recover' && kind !== 'heal')
  const faults = (changes.length > 0 ? changes : run.recording.steps).filter((step) => rateFault(step) > 0)
  const fault = faults.sort((a, b) => rateFault(a) - rateFault(b)).at(-1)
  if (fault === undefined) return undefined
  const explain = { crash: explainCrash, partition: explainPartition }[fault.kind as string] ?? explainMessageFault
  return {
    kind: 'faultTolerated',
    says: say`${changedValueInSentence(summarizeMesosProgress(run))}. ${explain(run, fault)}.`,
  }
}

function explainMessageFault(run: FinishedMesosRun, { kind, input, from }: Step): Sentence {
  const message = input as MesosMessage
  const subject = messageNounPhrase(labelMesosMessage(message, run.end), from as string)
  const isHarmless = hasSameMesosProgress(run)
  if (kind === 'duplicate')
    return say`${subject} was duplicated, but Mesos ignores a message that it has already handled`
  if (kind === 'delay')
    return say`${subject} was delayed, ${isHarmless ? 'but a late message is still valid' : 'so every step that depends on it had to wait'}`
  const repair = LAUNCH_REPAIRS[message.kind] ?? OTHER_REPAIRS[message.kind] ?? 'the sender repeats it periodically'
  return say`${subject} was lost, ${isHarmless ? 'but' : 'and the repair takes time:'} ${repair}`
}

const findTakeover = ({ recording }: FinishedMesosRun, after: number) =>
  recording.milestones.find(({ kind, step }) => kind === 'becomeLeader' && step > after)

function explainPartition(run: FinishedMesosRun, { index }: Step): Sentence {
  const { recording, end } = run
  if (!recording.messages.some(({ lost, endStep }) => lost === 'partition' && endStep > index))
    return say`The partition did no harm, because no message had to cross it`
  const takeover = findTakeover(run, index)
  if (takeover && isMesosLeaderUp(recording.frame(takeover.step - 1)))
    return say`The partition separated the masters, so a standby took over and rebuilt its state from the agents`
  const isolated = end.addresses.map(String).filter((name) => isPartitionedFromMesosLeader(end, name))
  if (isolated.length === 0)
    return say`The partition blocked messages only until it healed, and the nodes then repeated them`
  return say`The partition separates ${formatTruncatedNameList(isolated)} from the leading master, which prevents new launches there but stops no running task`
}

function explainCrash(run: FinishedMesosRun, { node, index, time_us }: Step<MesosNodeState>): Sentence {
  const name = nodeInSentence(node as string)
  const state = run.recording.stateAt(node as string, index)
  const isBack = isNodeUp(run.end, node as string)
  if (state?.role === 'agent') {
    if (state.tasks.length > 0)
      return say`The crash of agent ${name} ended its running tasks, and their framework has not been told`
    const cost = hasSameMesosProgress(run) ? '' : ', but its resources were unusable while it was down'
    return say`The crash of agent ${name} lost no task, because no task was running there${cost}`
  }
  const hasOpenOffer = (frame: typeof run.end) =>
    isMesosLeaderUp(frame) && leadingMasterState(frame).offers.some(({ framework }) => framework === node)
  if (hasOpenOffer(run.end) && !isBack)
    return say`The run ends before the master notices the crash of ${name}, so the resources offered to ${name} are still locked`
  const noticed = run.recording.milestones.find(
    ({ kind, args, step }) => kind === 'disconnect' && args[0] === node && step > index,
  )
  if (noticed && hasOpenOffer(run.recording.frame(noticed.step - 1)))
    return say`The resources offered to ${name} stayed locked, because the master needed ${formatMesosSeconds(run.recording.frame(noticed.step).now_us - time_us)} to notice the crash`
  if (state?.role === 'framework')
    return say`Framework ${name} could launch no tasks ${isBack ? 'until it had restarted' : 'after its crash'}, but running tasks do not depend on their scheduler`
  if (!state?.leading) return say`The crash of ${name} did no harm, because it was only a standby`
  const leader = findTakeover(run, index)?.args[0]
  if (leader === undefined)
    return say`The leader’s crash stopped all offers, but running tasks do not depend on the master`
  return say`The leader’s crash stopped only the offers, until ${leader === node ? 'it restarted' : say`${nodeInSentence(leader as string)} took over`} and learned the running tasks from the agents`
}
