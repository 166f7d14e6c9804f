import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { changedValueInSentence, say } from '../../sentence.ts'
import { messageNounPhrase } from '../../stepSentence.ts'
import type { StoryStep } from '../../story/labStory.ts'
import { labelMesosMessage } from '../taskLabels.ts'
import { type FinishedMesosRun, formatMesosSeconds } from './tasks.ts'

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

/** Tells when and how Mesos repairs the user's latest drop of a message that a launch has to wait for. */
export function describeMesosRepair({ recording, facts, changes, end }: FinishedMesosRun): StoryStep[] {
  const drop = changes.findLast(({ step }) => step.kind === 'drop')?.step
  if (drop === undefined) return []
  const message = drop.input as MesosMessage
  const reason = LAUNCH_REPAIRS[message.kind]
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
    (message.kind === 'offer' || reason === REPEATED_REPLY) &&
    !facts('heartbeatAnswered')?.some(({ step }) => step.index === (carrier ? copy?.endStep : copy?.sentStep))
  if (!reason || !copy || isMoot) return []
  const subject = messageNounPhrase(labelMesosMessage(message, end), drop.from as string)
  const wait = formatMesosSeconds(copy.sentAt_us - drop.time_us)
  const headline = say`${subject} is repeated ${changedValueInSentence(`only after ${wait}`)}: ${reason}.`
  return [{ step: copy.sentStep, label: 'Repeated', headline }]
}
