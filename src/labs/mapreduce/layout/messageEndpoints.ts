import type { Address } from '../../../engine/kernel/role.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { formatDataSizeLabel, hasFileContents } from '../../../protocols/hdfs/fileData.ts'
import { formatBlockPositionInFile } from '../../../protocols/hdfs/text/blockOrdinal.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import type { InputWritePipeline } from '../model/inputPipelines.ts'
import { fileBlockKey } from '../model/inputSplits.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'

/** An element of the job figure at which a message can start or end. */
export type JobMessageEndpoint =
  | { readonly at: 'node'; readonly address: Address }
  | { readonly at: 'split' | 'map' | 'reduce' | 'output'; readonly index: number }
  /** A replica of a split's block, drawn while the input is being written. */
  | { readonly at: 'replica'; readonly split: number; readonly worker: string }
  | { readonly at: 'partition'; readonly map: number; readonly reducer: number }

/** The two endpoints of a message in the job figure. */
export interface JobMessageSourceAndTarget {
  readonly from: JobMessageEndpoint
  readonly to: JobMessageEndpoint
}

const atNode = (address: Address): JobMessageEndpoint => ({ at: 'node', address })

interface SentMessage {
  readonly from: Address
  readonly to: Address
  readonly message: MapReduceMessage
}

/**
 * Returns the endpoints of a message. They are the tasks, splits or partitions that the message concerns, if the
 * columns show them. Otherwise they are the sending and receiving nodes.
 */
export function findJobMessageSourceAndTarget(
  { from, to, message }: SentMessage,
  viewModel: JobViewModel,
): JobMessageSourceAndTarget {
  const nodes = { from: atNode(from), to: atNode(to) }
  if (belongsToEarlierJob(message, viewModel)) return nodes
  const [master, namenode] = [atNode(MAPREDUCE_MASTER), atNode(NAMENODE)]
  const toAttempt = (sender: JobMessageEndpoint, id: string) => ({
    from: sender,
    to: attemptEndpoint(id, to),
  })
  const fromAttempt = (id: string, receiver: JobMessageEndpoint) => ({
    from: attemptEndpoint(id, from),
    to: receiver,
  })
  switch (message.kind) {
    case 'assignMap':
      return { from: master, to: { at: 'map', index: message.task } }
    case 'assignReduce':
      return toAttempt(master, `r${message.task}.${message.attempt}`)
    case 'outputs':
    case 'kill':
      return toAttempt(master, message.attempt)
    case 'mapDone':
      return { from: { at: 'map', index: message.task }, to: master }
    case 'reduceDone':
      return fromAttempt(`r${message.task}.${message.attempt}`, master)
    case 'attemptFailed':
    case 'copied':
      return fromAttempt(message.attempt, master)
    case 'fetchFailed':
      return fromAttempt(message.reducer, master)
    case 'fetch':
      return fromAttempt(message.reducer, partitionEndpoint(message))
    case 'piece':
      return toAttempt(partitionEndpoint(message), message.reducer)
    case 'allocate':
    case 'complete':
      return fromAttempt(message.writer, namenode)
    case 'allocated':
    case 'completed':
      return toAttempt(namenode, message.writer)
    case 'locate':
      return fromAttempt(message.reader, namenode)
    case 'located':
      return toAttempt(namenode, message.reader)
    case 'read':
      return fromAttempt(message.reader, readSourceEndpoint(message.reader, to))
    case 'data':
      return toAttempt(readSourceEndpoint(message.reader, from), message.reader)
    case 'write': {
      const block = fileBlockKey(message.file, message.index)
      const endpoint = pipelineEndpoints(message.writer, ({ name }) => name === block, viewModel)
      return { from: endpoint(message.at - 1, from), to: endpoint(message.at, to) }
    }
    case 'stored': {
      // Find the pipeline by the block's ID, because an acknowledgment does not name the block's file and index.
      const endpoint = pipelineEndpoints(message.writer, ({ id }) => id === message.block, viewModel)
      return { from: endpoint(message.at + 1, from), to: endpoint(message.at, to) }
    }
    default:
      return nodes
  }
}

/**
 * Returns the figure's box for the task attempt `id`, such as `m2.1`. If `id` is not an attempt, as for a client's own
 * read or write, returns the node.
 */
function attemptEndpoint(id: string, node: Address): JobMessageEndpoint {
  const name = tryParseAttemptId(id)
  return name === undefined ? atNode(node) : { at: name.kind, index: name.task }
}

/** Whether a delayed message concerns a task of an earlier job in the chain, which the columns no longer show. */
function belongsToEarlierJob(message: MapReduceMessage, { job }: JobViewModel): boolean {
  if (job?.chain === undefined) return false
  if ('chain' in message) return message.chain?.run !== job.run
  const user = 'writer' in message ? message.writer : 'reader' in message ? message.reader : ''
  return tryParseAttemptId(user) !== undefined && !user.endsWith(`@${job.run}`)
}

function partitionEndpoint(message: Extract<MapReduceMessage, { kind: 'fetch' | 'piece' }>): JobMessageEndpoint {
  return { at: 'partition', map: message.map, reducer: tryParseAttemptId(message.reducer)?.task ?? 0 }
}

function readSourceEndpoint(reader: string, node: Address): JobMessageEndpoint {
  const name = tryParseAttemptId(reader)
  return name?.kind === 'map' ? { at: 'split', index: name.task } : atNode(node)
}

/** Returns a function for the endpoint at each position of a write pipeline. Position 0 is the writer. */
function pipelineEndpoints(writer: string, isBlock: (block: InputWritePipeline) => boolean, viewModel: JobViewModel) {
  const attempt = tryParseAttemptId(writer)
  const input = attempt === undefined ? viewModel.pipelines.find(isBlock) : undefined
  return (at: number, node: Address): JobMessageEndpoint => {
    if (at === 0) return attemptEndpoint(writer, node)
    if (input !== undefined) return { at: 'replica', split: input.split, worker: String(node) }
    return attempt !== undefined && at === 1 ? { at: 'output', index: attempt.task } : atNode(node)
  }
}

/** Returns a message's label for the job figure, which has space only for short labels. */
export function shortJobMessageLabel(message: MapReduceMessage): string {
  switch (message.kind) {
    case 'allocate':
    case 'locate':
      return `${formatBlockPositionInFile(message.index)}?`
    case 'allocated':
      return message.pipeline.join(', ')
    case 'located':
      return message.locations.slice(0, 3).join(', ') || 'no block'
    case 'write':
    case 'data':
      if (message.data === null) return 'no data'
      return hasFileContents(message.data)
        ? `${formatWithSeparators(message.data.length)} B`
        : formatDataSizeLabel(message.data)
    case 'read':
    case 'stored':
      return message.kind
    case 'complete':
      return 'close'
    case 'copied':
      return 'has all input'
    case 'attemptFailed':
      return 'failed'
    default:
      return mapReduceMessageLabel(message)
  }
}
