import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { listAffectedSteps } from '../../causes/experimentEvidence.ts'
import { doesChangeHitMessage } from '../../causes/faultTargets.ts'
import { say } from '../../sentence.ts'
import { formatOutcomeTime } from '../../story/outcome.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import { belongsToHdfsRequest, type HdfsFileRequest, listMessagesOfRequest } from './fileRequests.ts'
import type { FinishedHdfsRun, HdfsCause } from './hdfsRun.ts'

export interface HdfsRequestTimeout {
  readonly step: Step<MapReduceState>
  readonly waiter: Sentence
  /** The node whose reply was missing. */
  readonly silent: Address
  /** The lost or delayed message that caused the timeout. */
  readonly fault: MessageRecord | undefined
}

function findSilentNode({ facts }: Step): Address | undefined {
  for (const fact of facts as MapReduceFact[]) {
    if (fact.kind === 'timedOut') return fact.waitingFor
    if (fact.kind === 'pipelineTimedOut') return fact.next
    if (fact.kind === 'secondaryTimedOut') return fact.secondary
  }
  return undefined
}

export function listHdfsRequestTimeouts(run: FinishedHdfsRun, request: HdfsFileRequest): HdfsRequestTimeout[] {
  return run.recording.steps.slice(request.firstStep, request.lastStep).flatMap((step) => {
    const silent = step.kind === 'timer' && belongsToHdfsRequest(step.input, request) && findSilentNode(step)
    if (!silent) return []
    const awaited = listMessagesOfRequest(run, { ...request, firstStep: step.causedBy ?? 1, lastStep: step.index - 1 })
    const fault = awaited.find(({ lost }) => lost) ?? awaited.find(({ earlierPlans }) => earlierPlans)
    return { step, silent, fault, waiter: nameWaiter(request, step.node as Address, silent) }
  })
}

/** A reader or writer can run on a datanode's machine, but it is not that datanode. */
function nameWaiter(request: HdfsFileRequest, node: Address, silent: Address): Sentence {
  const name = nodeAsSentenceObject(node)
  if (request.command.do === 'read') return ['the reader']
  if (node === MAPREDUCE_CLIENT) return name
  const isWriter = node === request.node && (silent === node || silent === NAMENODE)
  return say`${isWriter ? 'the writer on' : 'node'} ${name}`
}

/** Says in a key step what happened to a lost or delayed message. */
export function describeMessageFault({ lost, from, to, message }: MessageRecord): Sentence {
  const receiver = nodeAsSentenceObject(to)
  if (lost === 'receiverDown') return say`${receiver} was down`
  if (lost === 'partition') return say`a partition separated ${nodeAsSentenceObject(from)} from ${receiver}`
  return say`the message “${mapReduceMessageLabel(message as MapReduceMessage)}” to ${receiver} was ${lost ? 'lost' : 'delayed'}`
}

/** Says what a node did after a timeout, which the message that it sent shows. */
export function describeReactionToTimeout(run: FinishedHdfsRun, { step, fault }: HdfsRequestTimeout): Sentence {
  const { to = NAMENODE, message } = run.recording.message(step.sent[0] ?? -1) ?? {}
  if (message === undefined) return say`gave up`
  const receiver = nodeAsSentenceObject(to)
  const reactions: Readonly<Record<string, Sentence>> = {
    read: say`asked the next replica, on ${receiver}`,
    // A datanode cannot know which later node of its pipeline is down, so it may turn to that very node.
    write: to === fault?.to ? say`tried the rest of the pipeline again` : say`sent the block to ${receiver}`,
    stored: say`ended the pipeline with fewer replicas`,
    appended: say`told ${receiver} to retry`,
  }
  return reactions[(message as MapReduceMessage).kind] ?? say`asked ${receiver} again`
}

/** Returns the timeouts through which the causes acted. If no cause is an action, any timeout can explain a value. */
export function listTimeoutsOfCauses(
  run: FinishedHdfsRun,
  request: HdfsFileRequest,
  causes: readonly HdfsCause[],
): HdfsRequestTimeout[] {
  const timeouts = listHdfsRequestTimeouts(run, request)
  if (causes.every(({ change }) => !change.action)) return timeouts
  const direct = timeouts.filter(({ fault }) =>
    causes.some(({ change }) => fault && doesChangeHitMessage(run, change, fault)),
  )
  // A change can also shift a request in time, so that it meets another fault.
  return direct.length > 0
    ? direct
    : timeouts.filter(({ step }) => causes.some((cause) => listAffectedSteps(run, cause).includes(step)))
}

export function describeTimeouts(run: FinishedHdfsRun, timeouts: readonly HdfsRequestTimeout[]): Sentence | undefined {
  const [first] = timeouts
  if (first === undefined) return undefined
  const { step, waiter, silent } = first
  const wait = formatOutcomeTime(step.time_us - (run.recording.step(step.causedBy ?? 0)?.time_us ?? 0))
  const others = timeouts.length > 1 ? ` (the first of ${timeouts.length} timeouts)` : ''
  const isAskedAgain = run.recording.message(step.sent[0] ?? -1)?.to === silent
  const awaited = isAskedAgain ? [] : say` for ${nodeAsSentenceObject(silent)}`
  return say`${waiter} waited ${wait}${awaited}${others} and then ${describeReactionToTimeout(run, first)}`
}
