import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { OperationRecord } from '../../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { ascendingBy, distinctItems, filterByKind, findById, indexItemsBy } from '../../../engine/text/collections.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { type HdfsWriteResult, hdfsWriteResultOf } from '../../../protocols/hdfs/checks/writeOutcomes.ts'
import { formatFileSize } from '../../../protocols/hdfs/fileData.ts'
import type { HdfsTimer } from '../../../protocols/hdfs/messages.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceFact } from '../../../protocols/mapreduce/facts.ts'
import {
  type HdfsUserCommand,
  type MapReduceMessage,
  mapReduceMessageLabel,
} from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { identifyRequestByAction } from '../../causes/requestEvidence.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { nodeAsSentenceObject } from '../nodePhrases.ts'
import {
  datanodesInSentence,
  explainMissingReplicas,
  type FinishedHdfsRun,
  formatHdfsSeconds,
  type HdfsFinding,
  type HdfsFrame,
  listBlocksByLiveReplicas,
} from './hdfsRun.ts'

/** A read, write, append or delete. */
export interface HdfsFileRequest {
  /** The same in every repetition of the run. */
  readonly id: string
  readonly command: HdfsUserCommand
  readonly node: string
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
      if (!('file' in action)) return []
      const command: HdfsUserCommand = action
      const node = action.client ?? MAPREDUCE_CLIENT
      // A request to a crashed node has no step of its own, so it is placed at the crash.
      const crashStep = crashes.findLast((crash) => crash.node === node)?.index
      const { operation, invokedStep = crashStep, returnedStep = crashStep ?? 0 } = records.get(i) ?? {}
      if (action.omitted || invokedStep === undefined) return []
      return {
        id: identifyRequestByAction({ scenario }, i),
        command,
        node,
        subject: `The ${command.do === 'delete' ? 'deletion' : command.do} ${command.do === 'append' ? 'to' : 'of'} ${command.file}`,
        firstStep: invokedStep,
        lastStep: Math.min(returnedStep, recording.length),
        operation,
        hasSucceeded: operation?.result !== undefined && fieldsOf(operation.result).why === undefined,
      }
    })
    .sort(ascendingBy('firstStep'))
}

export const resultOfHdfsRequest = ({ operation }: HdfsFileRequest) =>
  fieldsOf<{ why: string; bytes: number; offset: number; being_written: true }>(operation?.result)

export const durationOfHdfsRequest = ({ operation }: HdfsFileRequest): string =>
  formatHdfsSeconds((operation?.returned_us ?? 0) - (operation?.invoked_us ?? 0))

export const findHdfsWriteResult = (
  { command, operation }: HdfsFileRequest,
  frame: HdfsFrame,
): HdfsWriteResult | undefined =>
  operation && command.do === 'write' ? hdfsWriteResultOf(operation, mapReduceClusterOf(frame).namenode) : undefined

/** Whether a message or timer belongs to a request. Leases and pipeline timers do not name their request. */
function belongsToRequest(input: unknown, { command, operation }: HdfsFileRequest): boolean {
  const { kind, writer, reader, user } = fieldsOf<MapReduceMessage | HdfsTimer>(input)
  if (kind === 'noRelay') return command.do === 'write'
  if (kind === 'askLease' || kind === 'lease') return command.do === 'append'
  return (writer ?? reader ?? user) === `${command.do} ${operation?.id}`
}

export const listMessagesOfRequest = ({ recording }: FinishedHdfsRun, request: HdfsFileRequest): MessageRecord[] =>
  recording.steps
    .slice(request.firstStep - 1, request.lastStep)
    .flatMap(({ sent }) => sent.flatMap((id) => recording.message(id) ?? []))
    .filter(({ message }) => belongsToRequest(message, request))

/** Says what happened to a lost or delayed message, as a clause that can follow "because". */
export function describeMessageFault({ lost, from, to, message }: MessageRecord): Sentence {
  const receiver = nodeAsSentenceObject(to)
  if (lost === 'receiverDown') return say`${receiver} was down`
  if (lost === 'partition') return say`a partition separated ${nodeAsSentenceObject(from)} from ${receiver}`
  return say`the message “${mapReduceMessageLabel(message as MapReduceMessage)}” to ${receiver} was ${lost ? 'lost' : 'delayed'}`
}

type FailureCause = Pick<HdfsFinding, 'says' | 'failedNodes' | 'fault'>

function explainFailure(run: FinishedHdfsRun, request: HdfsFileRequest): FailureCause {
  const { command, node, operation, lastStep } = request
  const frame = run.recording.frame(lastStep)
  const why = ((frame.last?.facts ?? []) as MapReduceFact[]).find((fact) => fact.kind === 'operationFailed')?.why
  const text = resultOfHdfsRequest(request).why
  const name = nodeAsSentenceObject(node)
  if (operation === undefined) return { says: say`${name} was down and could not start it`, failedNodes: [node] }
  if (!isNodeUp(frame, node) || text === `${node} crashed`) {
    const subject = node === MAPREDUCE_CLIENT ? name : say`the client program ran on ${name}, which`
    return { says: say`${subject} crashed in the middle of it`, failedNodes: [node] }
  }
  if (text === undefined) return { says: say`the run ended before it was finished` }
  if (why?.kind === 'noSuchFile' || why?.kind === 'fileExists' || why?.kind === 'fileLeased') return { says: [text] }
  const fault = listHdfsRequestTimeouts(run, request).at(-1)?.fault
  const isNamenodeFault = fault !== undefined && [fault.from, fault.to].includes(NAMENODE)
  const needed = mapReduceClusterOf(frame).namenode.files[command.file]?.at(fieldsOf<typeof why>(why).index ?? -1)
  const block = findById(listBlocksByLiveReplicas(frame), needed?.id)
  if (isNamenodeFault && why?.kind !== 'noDatanode' && why?.kind !== 'leaseExpired' && why?.kind !== 'blockUnavailable')
    return { says: say`${describeMessageFault(fault)}, and only the namenode can place and locate blocks`, fault }
  if (block?.live.length === 0) return { says: explainMissingReplicas(frame, block, true), failedNodes: block.replicas }
  return { says: fault ? say`${describeMessageFault(fault)} and ${text}` : [text], fault }
}

/** @param frame the moment that the sentence describes. A failed write's lease can expire long after the failure. */
export function describeFailedHdfsRequest(
  run: FinishedHdfsRun,
  request: HdfsFileRequest,
  frame = run.end,
): HdfsFinding {
  const write = findHdfsWriteResult(request, frame)
  const rest =
    write?.outcome === 'recovered'
      ? `; when the lease expired, the namenode closed the file with ${formatFileSize(write.stored_bytes)}`
      : write?.outcome === 'written'
        ? '; but the namenode had already closed the file, so the file is complete'
        : ''
  const cause = explainFailure(run, request)
  return {
    ...cause,
    kind: 'requestFailed',
    says: say`${wrongValueInSentence(`${request.subject} failed`)}, because ${cause.says}${rest}.`,
  }
}

/** Says what a node did after a timeout, which the message that it sent shows. */
function describeReaction({ recording }: FinishedHdfsRun, timeout: Step, fault: MessageRecord): Sentence {
  const { to = NAMENODE, message } = recording.message(timeout.sent[0] as number) ?? {}
  const kind = (message as MapReduceMessage | undefined)?.kind ?? ''
  const receiver = nodeAsSentenceObject(to)
  const reactions: Readonly<Record<string, Sentence>> = {
    read: say`asked the next replica, on ${receiver}`,
    // A datanode cannot know which later node of its pipeline is down, so it may turn to that very node.
    write: to === fault.to ? say`tried the rest of the pipeline again` : say`sent the block to ${receiver}`,
    stored: say`ended the pipeline with fewer replicas`,
    appended: say`told ${receiver} to retry`,
  }
  // The reader runs on a datanode's machine, but it is not that datanode.
  const subject = kind === 'read' ? 'the reader' : nodeAsSentenceObject(timeout.node as Address)
  return say`${subject} timed out and ${reactions[kind] ?? say`asked ${receiver} again`}`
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

/** Returns the datanodes that store an appended record more than once. */
export const listDuplicateRecordHolders = (
  { end }: FinishedHdfsRun,
  { operation, command }: HdfsFileRequest,
): string[] =>
  mapReduceClusterOf(end).workers.flatMap(({ name, state }) => {
    const parts = command.do === 'append' ? Object.values(state.blocks).flatMap((block) => block.parts ?? []) : []
    return operation && parts.filter(({ record }) => record === operation.id).length > 1 ? name : []
  })

export function describeSuccessfulHdfsRequest(run: FinishedHdfsRun, request: HdfsFileRequest): Conclusion {
  const { command, subject, node } = request
  const { bytes = 0, offset = 0, being_written } = resultOfHdfsRequest(request)
  const { block_bytes } = run.scenario.config
  const listSenders = (kind: string) => {
    const replies = listMessagesOfRequest(run, request).filter(
      ({ message }) => (message as MapReduceMessage).kind === kind,
    )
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
