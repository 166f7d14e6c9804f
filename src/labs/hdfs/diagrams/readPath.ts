import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatDataSize } from '../../../protocols/hdfs/fileData.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'

/** The four messages that read one block, in order. */
export const BLOCK_READ_MESSAGE_KINDS = ['locate', 'located', 'read', 'data'] as const
export type BlockReadMessageKind = (typeof BLOCK_READ_MESSAGE_KINDS)[number]

/** The messages that have been sent so far to read one block. */
export interface BlockReadProgress {
  readonly reader: Address | undefined
  /** The datanode that serves the read, or else the first datanode that the namenode has listed. */
  readonly datanode: Address | undefined
  readonly block: string | undefined
  /** The contents of the messages, in the order of `BLOCK_READ_MESSAGE_KINDS`. */
  readonly contents: readonly string[]
}

const NO_READ: BlockReadProgress = { reader: undefined, datanode: undefined, block: undefined, contents: [] }

/** Returns the messages of the most recent block read, up to a frame. */
export function traceLatestBlockRead({ recording, cursor }: Frame<MapReduceState>): BlockReadProgress {
  let path = NO_READ
  let operation: string | undefined
  for (const record of recording.messages) {
    if (record.sentStep > cursor) break
    const message = record.message as MapReduceMessage
    if (message.kind === 'locate') {
      operation = message.reader
      path = { ...NO_READ, reader: record.from, contents: [`${message.file}, block ${message.index + 1}`] }
    } else if ('reader' in message && message.reader === operation) path = addMessage(path, message, record.to)
  }
  return path
}

/** Adds a message to the path. A retried message replaces the earlier message of its kind and all later messages. */
function addMessage(path: BlockReadProgress, message: MapReduceMessage, to: Address): BlockReadProgress {
  const endWith = (kind: BlockReadMessageKind, text: string) => [
    ...path.contents.slice(0, BLOCK_READ_MESSAGE_KINDS.indexOf(kind)),
    text,
  ]
  if (message.kind === 'located') {
    const { block, locations } = message
    const text = block === null ? 'no such block' : `${block} is on ${locations.join(', ') || 'no datanode'}`
    return { ...path, block: block ?? undefined, datanode: locations[0], contents: endWith('located', text) }
  }
  if (message.kind === 'read') {
    const text = `${message.block}, bytes ${message.from} to ${message.to - 1}`
    return { ...path, datanode: to, contents: endWith('read', text) }
  }
  if (message.kind !== 'data') return path
  const text = message.data === null ? 'no such block' : `${formatDataSize(message.data)} of ${message.block}`
  return { ...path, contents: endWith('data', text) }
}
