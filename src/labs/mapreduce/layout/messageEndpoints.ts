import type { Address } from '../../../engine/kernel/role.ts'
import { formatBlockPositionInFile } from '../../../protocols/hdfs/text/blockOrdinal.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import { fileBlockKey } from '../model/inputSplits.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'

/** An element of the job figure at which a message can start or end. */
export type JobMessageEndpoint =
  | { readonly at: 'node'; readonly address: Address }
  | { readonly at: 'split'; readonly index: number }
  /** A replica of a split's block, drawn while the input is being written. */
  | { readonly at: 'replica'; readonly split: number; readonly worker: string }
  | { readonly at: 'map'; readonly index: number }
  | { readonly at: 'partition'; readonly map: number; readonly reducer: number }
  | { readonly at: 'reduce'; readonly index: number }
  | { readonly at: 'backup'; readonly reducer: number }
  | { readonly at: 'output'; readonly index: number }

/** The two endpoints of a message in the job figure. */
export interface JobMessagePath {
  readonly from: JobMessageEndpoint
  readonly to: JobMessageEndpoint
}

interface SentMessage {
  readonly from: Address
  readonly to: Address
  readonly message: MapReduceMessage
}

/**
 * Returns the endpoints of a message. They are the tasks, splits or partitions that the message concerns, if the
 * columns show them. Otherwise they are the sending and receiving nodes.
 */
export function findJobMessagePath({ from, to, message }: SentMessage, viewModel: JobViewModel): JobMessagePath {
  const nodes: JobMessagePath = { from: { at: 'node', address: from }, to: { at: 'node', address: to } }
  const master: JobMessageEndpoint = { at: 'node', address: MAPREDUCE_MASTER }
  const namenode: JobMessageEndpoint = { at: 'node', address: NAMENODE }
  switch (message.kind) {
    case 'assignMap':
      return { from: master, to: { at: 'map', index: message.task } }
    case 'assignReduce':
      return { from: master, to: attemptEndpoint(`r${message.task}.${message.attempt}`, to, viewModel) }
    case 'outputs':
    case 'kill':
      return { from: master, to: attemptEndpoint(message.attempt, to, viewModel) }
    case 'mapDone':
      return { from: { at: 'map', index: message.task }, to: master }
    case 'reduceDone':
      return { from: attemptEndpoint(`r${message.task}.${message.attempt}`, from, viewModel), to: master }
    case 'attemptFailed':
      return { from: attemptEndpoint(message.attempt, from, viewModel), to: master }
    case 'copied':
      return { from: attemptEndpoint(message.attempt, from, viewModel), to: master }
    case 'fetchFailed':
      return { from: attemptEndpoint(message.reducer, from, viewModel), to: master }
    case 'fetch':
      return { from: attemptEndpoint(message.reducer, from, viewModel), to: partitionEndpoint(message) }
    case 'piece':
      return { from: partitionEndpoint(message), to: attemptEndpoint(message.reducer, to, viewModel) }
    case 'allocate':
    case 'complete':
      return { from: attemptEndpoint(message.writer, from, viewModel), to: namenode }
    case 'allocated':
    case 'completed':
      return { from: namenode, to: attemptEndpoint(message.writer, to, viewModel) }
    case 'locate':
      return { from: attemptEndpoint(message.reader, from, viewModel), to: namenode }
    case 'located':
      return { from: namenode, to: attemptEndpoint(message.reader, to, viewModel) }
    case 'read':
      return { from: attemptEndpoint(message.reader, from, viewModel), to: readSourceEndpoint(message.reader, to) }
    case 'data':
      return { from: readSourceEndpoint(message.reader, from), to: attemptEndpoint(message.reader, to, viewModel) }
    case 'write': {
      const ends = { from: message.at - 1, to: message.at }
      const target = targetOfWrite(message.writer, message.file, message.index, viewModel)
      return {
        from: pipelineEndpoint(ends.from, from, message.writer, target, viewModel),
        to: pipelineEndpoint(ends.to, to, message.writer, target, viewModel),
      }
    }
    case 'stored': {
      const target = targetOfAck(message.writer, message.block, viewModel)
      return {
        from: pipelineEndpoint(message.at + 1, from, message.writer, target, viewModel),
        to: pipelineEndpoint(message.at, to, message.writer, target, viewModel),
      }
    }
    default:
      return nodes
  }
}

/** Returns the box of a task attempt, or the node itself if the reader or writer is not an attempt. */
function attemptEndpoint(id: string, node: Address, viewModel: JobViewModel): JobMessageEndpoint {
  const name = tryParseAttemptId(id)
  if (name === undefined) return { at: 'node', address: node }
  if (name.kind === 'map') return { at: 'map', index: name.task }
  if (viewModel.reduces[name.task]?.backup?.id === id) return { at: 'backup', reducer: name.task }
  return { at: 'reduce', index: name.task }
}

function partitionEndpoint(message: Extract<MapReduceMessage, { kind: 'fetch' | 'piece' }>): JobMessageEndpoint {
  return { at: 'partition', map: message.map, reducer: tryParseAttemptId(message.reducer)?.task ?? 0 }
}

function readSourceEndpoint(reader: string, node: Address): JobMessageEndpoint {
  const name = tryParseAttemptId(reader)
  return name?.kind === 'map' ? { at: 'split', index: name.task } : { at: 'node', address: node }
}

/** The data being written: the input block at the start of a split, or a reducer's output. */
type WriteTarget = { readonly split: number } | { readonly output: number } | undefined

function targetOfWrite(writer: string, file: string, index: number, viewModel: JobViewModel): WriteTarget {
  const name = tryParseAttemptId(writer)
  if (name !== undefined) return { output: name.task }
  const wanted = fileBlockKey(file, index)
  const found = viewModel.pipelines.find(({ name: block }) => block === wanted)
  return found && { split: found.split }
}

/** An acknowledgment has only the block's ID, not its file and index. */
function targetOfAck(writer: string, block: string, viewModel: JobViewModel): WriteTarget {
  const name = tryParseAttemptId(writer)
  if (name !== undefined) return { output: name.task }
  const found = viewModel.pipelines.find(({ id }) => id === block)
  return found && { split: found.split }
}

/** Returns the endpoint at position `at` in a write pipeline. Position 0 is the writer, and the datanodes follow. */
function pipelineEndpoint(
  at: number,
  node: Address,
  writer: string,
  target: WriteTarget,
  viewModel: JobViewModel,
): JobMessageEndpoint {
  if (at === 0) return attemptEndpoint(writer, node, viewModel)
  if (target === undefined) return { at: 'node', address: node }
  if ('split' in target) return { at: 'replica', split: target.split, worker: String(node) }
  return at === 1 ? { at: 'output', index: target.output } : { at: 'node', address: node }
}

/** Returns a label that is short enough for a message capsule. `fallback` is the protocol's own label. */
export function shortJobMessageLabel(message: MapReduceMessage, fallback: string): string {
  switch (message.kind) {
    case 'allocate':
    case 'locate':
      return `${formatBlockPositionInFile(message.index)}?`
    case 'allocated':
      return message.pipeline.join(', ')
    case 'located':
      return message.locations.slice(0, 3).join(', ') || 'no block'
    case 'write':
      return `${message.data.length.toLocaleString('en')} B`
    case 'data':
      return message.data === null ? 'no data' : `${message.data.length.toLocaleString('en')} B`
    case 'read':
      return 'read'
    case 'stored':
      return 'stored'
    case 'complete':
      return 'close'
    case 'copied':
      return 'has all input'
    case 'attemptFailed':
      return 'failed'
    default:
      return fallback
  }
}
