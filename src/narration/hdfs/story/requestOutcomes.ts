import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { ascendingBy, distinctItems, filterByKind, findById, indexItemsBy } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { hdfsWriteResultOf } from '../../../protocols/hdfs/checks/writeOutcomes.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import {
  type HdfsUserCommand,
  type MapReduceMessage,
  mapReduceMessageLabel,
} from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import {
  datanodesInSentence,
  explainMissingReplicas,
  type FinishedHdfsRun,
  listBlocksByLiveReplicas,
} from './hdfsRun.ts'

/** A read, write, append or delete. */
export interface HdfsFileRequest {
  readonly command: HdfsUserCommand
  readonly node: Address
  /** Such as "The read of book.txt". */
  readonly subject: string
  readonly firstStep: number
  /** The last step of the run, if the request never returned. */
  readonly lastStep: number
  /** Undefined if the request never started, because its node was down. */
  readonly operation: OperationRecord['operation'] | undefined
  readonly hasSucceeded: boolean
}

export function listHdfsFileRequests({ recording, scenario }: FinishedHdfsRun): HdfsFileRequest[] {
  const records = indexItemsBy(recording.operationRecords, (record) => recording.step(record.invokedStep)?.action)
  const crashes = filterByKind(recording.steps, 'crash')
  return scenario.actions
    .flatMap((action, i) => {
      const command = action as unknown as HdfsUserCommand
      const node = (action.client ?? MAPREDUCE_CLIENT) as Address
      // A request to a crashed node has no step of its own, so it is placed at the crash.
      const crashStep = crashes.findLast((crash) => crash.node === node)?.index
      const { operation, invokedStep = crashStep, returnedStep = crashStep ?? 0 } = records.get(i) ?? {}
      if (command.file === undefined || invokedStep === undefined) return []
      return {
        command,
        node,
        subject: `The ${command.do === 'delete' ? 'deletion' : command.do} ${command.do === 'append' ? 'to' : 'of'} ${command.file}`,
        firstStep: invokedStep,
        lastStep: Math.min(returnedStep, recording.length),
        operation,
        hasSucceeded: operation?.result !== undefined && Object(operation.result).why === undefined,
      }
    })
    .sort(ascendingBy('firstStep'))
}

/** Whether a message or timer belongs to a request. Leases and pipeline timers do not name their request. */
function belongsToRequest(input: unknown, { command, operation }: HdfsFileRequest): boolean {
  const { kind, writer, reader, user } = Object(input)
  if (kind === 'noRelay') return command.do === 'write'
  if (kind === 'askLease' || kind === 'lease') return command.do === 'append'
  return (writer ?? reader ?? user) === `${command.do} ${operation?.id}`
}

const listMessagesOfRequest = ({ recording }: FinishedHdfsRun, request: HdfsFileRequest): MessageRecord[] =>
  recording.steps
    .slice(request.firstStep - 1, request.lastStep)
    .flatMap(({ sent }) => sent.flatMap((id) => recording.message(id) ?? []))
    .filter(({ message }) => belongsToRequest(message, request))

/** Says what happened to a lost or delayed message, as a clause that can follow "because". */
function describeMessageFault({ lost, from, to, message }: MessageRecord): Sentence {
  const receiver = nodeAsSentenceObject(to)
  if (lost === 'receiverDown') return say`${receiver} was down`
  if (lost === 'partition') return say`a partition separated ${nodeAsSentenceObject(from)} from ${receiver}`
  return say`the message “${mapReduceMessageLabel(message as MapReduceMessage)}” to ${receiver} was ${lost ? 'lost' : 'delayed'}`
}

function explainFailure(run: FinishedHdfsRun, request: HdfsFileRequest): Sentence {
  const { command, node, operation, lastStep } = request
  const frame = run.recording.frame(lastStep)
  const why = ((frame.last?.facts ?? []) as MapReduceFact[]).find((fact) => fact.kind === 'operationFailed')?.why
  const text: string | undefined = Object(operation?.result).why
  if (operation === undefined) return say`${nodeAsSentenceObject(node)} was down and could not start it`
  if (!isNodeUp(frame, node) || text === `${node} crashed`)
    return node === MAPREDUCE_CLIENT
      ? say`${nodeAsSentenceObject(node)} crashed in the middle of it`
      : say`the client program ran on ${nodeAsSentenceObject(node)}, which crashed in the middle of it`
  if (text === undefined) return say`the run ended before it was finished`
  if (why?.kind === 'noSuchFile' || why?.kind === 'fileExists' || why?.kind === 'fileLeased') return [text]
  const fault = listHdfsRequestTimeouts(run, request).at(-1)?.fault
  const isNamenodeFault = fault !== undefined && [fault.from, fault.to].includes(NAMENODE)
  const needed = mapReduceClusterOf(frame).namenode.files[command.file]?.at(Object(why).index ?? -1)
  const block = findById(listBlocksByLiveReplicas(frame), needed?.id)
  if (isNamenodeFault && why?.kind !== 'noDatanode' && why?.kind !== 'leaseExpired' && why?.kind !== 'blockUnavailable')
    return say`${describeMessageFault(fault)}, and only the namenode can place and locate blocks`
  if (block?.live.length === 0) return explainMissingReplicas(frame, block, true)
  return fault ? say`${describeMessageFault(fault)} and ${text}` : [text]
}

/** @param frame the moment that the sentence describes. A failed write's lease can expire long after the failure. */
export function describeFailedHdfsRequest(run: FinishedHdfsRun, request: HdfsFileRequest, frame = run.end): Conclusion {
  const { command, operation, subject } = request
  const write = command.do === 'write' && operation && hdfsWriteResultOf(operation, mapReduceClusterOf(frame).namenode)
  const rest =
    write && write.outcome === 'recovered'
      ? `; when the lease expired, the namenode closed the file with ${formatFileSize(write.stored_bytes)}`
      : write && write.outcome === 'written'
        ? '; but the namenode had already closed the file, so the file is complete'
        : ''
  return {
    kind: 'requestFailed',
    says: say`${wrongValueInSentence(`${subject} failed`)}, because ${explainFailure(run, request)}${rest}.`,
  }
}

/** Says what a node did after a timeout, which the message that it sent shows. */
function describeReaction({ recording }: FinishedHdfsRun, timeout: Step, fault: MessageRecord): Sentence {
  const { to = NAMENODE, message } = recording.message(timeout.sent[0] as number) ?? {}
  const receiver = nodeAsSentenceObject(to)
  const reactions: Readonly<Record<string, Sentence>> = {
    read: say`asked the next replica, on ${receiver}`,
    // A datanode cannot know which later node of its pipeline is down, so it may turn to that very node.
    write: to === fault.to ? say`tried the rest of the pipeline again` : say`sent the block to ${receiver}`,
    stored: say`ended the pipeline with fewer replicas`,
    appended: say`told ${receiver} to retry`,
  }
  // The reader runs on a datanode's machine, but it is not that datanode.
  const subject = Object(message).kind === 'read' ? 'the reader' : nodeAsSentenceObject(timeout.node as Address)
  return say`${subject} timed out and ${reactions[Object(message).kind] ?? say`asked ${receiver} again`}`
}

export interface HdfsRequestTimeout {
  readonly request: HdfsFileRequest
  readonly step: number
  /** The lost or delayed message that caused the timeout. */
  readonly fault: MessageRecord
  readonly cause: Sentence
  readonly reaction: Sentence
}

export function listHdfsRequestTimeouts(run: FinishedHdfsRun, request: HdfsFileRequest): HdfsRequestTimeout[] {
  return run.recording.steps.slice(request.firstStep, request.lastStep).flatMap((step) => {
    if (step.kind !== 'timer' || !belongsToRequest(step.input, request)) return []
    const awaited = listMessagesOfRequest(run, { ...request, firstStep: step.causedBy ?? 1, lastStep: step.index - 1 })
    const fault = awaited.find(({ lost }) => lost) ?? awaited.find(({ earlierPlans }) => earlierPlans)
    return fault
      ? {
          request,
          step: step.index,
          fault,
          cause: describeMessageFault(fault),
          reaction: describeReaction(run, step, fault),
        }
      : []
  })
}

export function describeRetriedHdfsRequest({ request, cause, reaction }: HdfsRequestTimeout): Conclusion {
  const { returned_us = 0, invoked_us = 0 } = request.operation ?? {}
  const outcome = `${request.subject} succeeded after ${Number(((returned_us - invoked_us) / 1e6).toFixed(1))} s`
  return { kind: 'requestRetried', says: say`${changedValueInSentence(outcome)}, although ${cause}: ${reaction}.` }
}

export function describeDuplicateRecord(
  { end }: FinishedHdfsRun,
  { operation, command }: HdfsFileRequest,
): Conclusion | undefined {
  if (command.do !== 'append') return undefined
  const holders = mapReduceClusterOf(end).workers.flatMap(({ name, state }) => {
    const parts = Object.values(state.blocks).flatMap((block) => block.parts ?? [])
    return parts.filter(({ record }) => record === operation?.id).length > 1 ? name : []
  })
  if (holders.length === 0) return undefined
  return {
    kind: 'duplicateRecord',
    says: say`${wrongValueInSentence(`Record “rec ${operation?.id}” is duplicated`)} on ${datanodesInSentence(holders)}, because a failed attempt is not undone before the retry.`,
  }
}

export function describeSuccessfulHdfsRequest(run: FinishedHdfsRun, request: HdfsFileRequest): Conclusion {
  const { command, operation, subject, node } = request
  const { bytes, offset, being_written } = Object(operation?.result)
  const { block_bytes } = run.scenario.config
  const listSenders = (kind: string) => {
    const replies = listMessagesOfRequest(run, request).filter(({ message }) => Object(message).kind === kind)
    return distinctItems(replies.map(({ from }) => String(from)))
  }
  const explain = (): Sentence => {
    if (command.do === 'write')
      return say`its ${formatFileSize(bytes)} went to the datanodes as ${formatCount(Math.ceil(bytes / block_bytes), 'block')}, because a block holds at most ${formatFileSize(block_bytes)}`
    if (command.do === 'delete') return say`the namenode removes only the name, and garbage collection frees the blocks`
    if (command.do === 'append')
      return say`the record is at offset ${offset} on every replica, because the primary ${datanodesInSentence(listSenders('appended').slice(-1))} chose that offset for all`
    if (bytes < command.length)
      return say`it returned ${formatFileSize(bytes)}, because the file ${being_written ? 'was still being written' : 'ends before the requested range does'}`
    const sources = listSenders('data')
    return say`the namenode gave only the locations, and ${nodeAsSentenceObject(node)} read ${formatFileSize(bytes)} ${sources.length > 0 ? say`directly from ${datanodesInSentence(sources)}` : 'from its own disk'}`
  }
  return { kind: 'requestSucceeded', says: say`${changedValueInSentence(`${subject} succeeded`)}: ${explain()}.` }
}

/** Says how much of a failed write the file holds, if the namenode has closed the file. */
export function describeTruncatedHdfsFile(
  { end }: FinishedHdfsRun,
  { command, operation }: HdfsFileRequest,
): Conclusion | undefined {
  if (command.do !== 'write' || operation === undefined) return undefined
  const write = hdfsWriteResultOf(operation, mapReduceClusterOf(end).namenode)
  if (write.outcome !== 'recovered') return undefined
  return {
    kind: 'earlierFailure',
    says: say`But the write of ${command.file} had failed, so the namenode closed the file with ${formatFileSize(write.stored_bytes)}.`,
  }
}
