import { decodeUtf8 } from '../../../engine/input/utf8.ts'
import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import type { HdfsUserCommand, MapReduceMessage, MapReduceOperation, MapReduceTimer } from '../../mapreduce/messages.ts'
import { mapReduceMilestones } from '../../mapreduce/milestones.ts'
import { MAX_REQUEST_TRIES, type MapReduceContext, type MapReduceSettings } from '../../mapreduce/settings.ts'
import { NAMENODE } from '../../mapreduce/state.ts'
import { formatHdfsFailure, type HdfsFailure } from '../failures.ts'
import {
  createDataWithoutContents,
  type FileData,
  formatFileSize,
  hasFileContents,
  MAX_BYTES_WITH_CONTENTS,
} from '../fileData.ts'
import { writerIdForUserOperation } from '../namenode/writeLeases.ts'
import type {
  BlockId,
  FileReadProgress,
  FileWriteProgress,
  HdfsClientState,
  RecordAppendProgress,
  StoredBlock,
} from '../state.ts'
import { nodeAsSentenceSubject } from '../text/nodePhrases.ts'
import {
  onPrimaryReplicaLocated,
  onRecordAppendReply,
  onRecordAppendTimeout,
  onRecordBufferedByReplica,
  startRecordAppend,
} from './appender.ts'
import { onBlockData, onBlockLocated, onFileReadTimeout, startFileRead } from './reader.ts'
import {
  onBlockAllocated,
  onBlockStored,
  onFileCompleted,
  onFileWriteRefused,
  onFileWriteTimeout,
  startFileWrite,
} from './writer.ts'

type Disk = Readonly<Record<BlockId, StoredBlock>>

/** The length of each line of sample text. Each line contains its own byte offset. */
const SAMPLE_LINE_BYTES = 16

/** Generates the contents of a user's file, as lines such as "log.txt 0000016". */
export function generateSampleFileText(file: string, bytes: number): string {
  const name = file.slice(0, 7).padEnd(7)
  const lines = Array.from(
    { length: Math.ceil(bytes / SAMPLE_LINE_BYTES) },
    (_, i) => `${name} ${String(i * SAMPLE_LINE_BYTES).padStart(7, '0')}\n`,
  )
  return lines.join('').slice(0, bytes)
}

/** Returns the data of a user's file: sample text or, for a large file, only the size. */
export const generateSampleFileData = (file: string, bytes: number): FileData =>
  bytes > MAX_BYTES_WITH_CONTENTS ? createDataWithoutContents(bytes) : generateSampleFileText(file, bytes)

/** Generates the record that an operation appends, as lines such as "rec 3   0000016". */
export const generateSampleRecordText = (operation: number, bytes: number) =>
  generateSampleFileText(`rec ${operation}`, bytes)

/**
 * Starts a user's HDFS operation. Metadata requests go to the namenode, and file data goes directly to or from
 * datanodes.
 */
export function startHdfsOperation(
  u: HdfsClientState,
  command: HdfsUserCommand,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  const operation = ctx.begin({ ...command } satisfies MapReduceOperation)
  const { file } = command
  switch (command.do) {
    case 'read': {
      const { offset, length } = command
      const reader = `read ${operation}`
      ctx.explain?.({
        says: say`${nodeAsSentenceSubject(ctx.self)} starts to read ${formatFileSize(length)} at offset ${offset}`,
      })
      u.reads ??= {}
      u.reads[reader] = startFileRead(reader, file, offset, offset + length, settings, ctx)
      return
    }
    case 'write': {
      const { bytes } = command
      const writer = writerIdForUserOperation(operation)
      ctx.explain?.({
        says: say`${nodeAsSentenceSubject(ctx.self)} starts to write a new file of ${formatFileSize(bytes)}`,
      })
      u.writes ??= {}
      u.writes[writer] = startFileWrite(writer, file, generateSampleFileData(file, bytes), settings, ctx)
      return
    }
    case 'append': {
      const { bytes } = command
      ctx.explain?.({ says: say`${nodeAsSentenceSubject(ctx.self)} starts to append a record (${bytes} B) to ${file}` })
      u.appends ??= {}
      u.appends[`append ${operation}`] = startRecordAppend(
        operation,
        file,
        generateSampleRecordText(operation, bytes),
        settings,
        ctx,
      )
      return
    }
    case 'delete':
      ctx.explain?.({ says: say`${nodeAsSentenceSubject(ctx.self)} no longer needs ${file}` })
      return requestDelete(u, `delete ${operation}`, file, 0, settings, ctx)
  }
}

/** Passes a message or timer to the user operation that it belongs to. Returns false if it belongs to none. */
export function handleHdfsClientEvent(
  u: HdfsClientState,
  event: MapReduceMessage | MapReduceTimer,
  disk: Disk,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): boolean {
  switch (event.kind) {
    case 'located':
      return updateRead(u, event.reader, ctx, (read) => onBlockLocated(read, event, disk, settings, ctx))
    case 'data':
      return updateRead(u, event.reader, ctx, (read) => onBlockData(read, event, settings, ctx))
    case 'noRead':
      return updateRead(u, event.reader, ctx, (read) => onFileReadTimeout(read, settings, ctx))
    case 'allocated':
      return updateWrite(u, event.writer, ctx, (write) => onBlockAllocated(write, event, settings, ctx))
    case 'stored':
      return event.at === 0 && updateWrite(u, event.writer, ctx, (write) => onBlockStored(write, event, settings, ctx))
    case 'completed':
      return updateWrite(u, event.writer, ctx, (write) => onFileCompleted(write, event, ctx))
    case 'refused':
      return updateWrite(u, event.writer, ctx, (write) => onFileWriteRefused(write, event, ctx))
    case 'noWrite':
      return updateWrite(u, event.writer, ctx, (write) => onFileWriteTimeout(write, settings, ctx))
    case 'primary':
      return updateAppend(u, event.writer, ctx, (append) => onPrimaryReplicaLocated(append, event, settings, ctx))
    case 'pushed':
      return updateAppend(u, event.writer, ctx, (append) =>
        onRecordBufferedByReplica(append, event.datanode, settings, ctx),
      )
    case 'appended':
      return updateAppend(u, event.writer, ctx, (append) => onRecordAppendReply(append, event, settings, ctx))
    case 'noAppend':
      return updateAppend(u, event.writer, ctx, (append) => onRecordAppendTimeout(append, settings, ctx))
    case 'deleted':
      return onDeleted(u, event.user, ctx)
    case 'noDelete':
      return onDeleteTimeout(u, event.user, settings, ctx)
    default:
      return false
  }
}

/** Fails all user operations that were in progress when the node crashed. */
export function abortHdfsOperations(u: HdfsClientState, ctx: MapReduceContext): void {
  const why: HdfsFailure = Object.freeze({ kind: 'crashed', node: ctx.self })
  for (const read of Object.values(u.reads ?? {})) {
    if (isOver(read)) continue
    read.phase = 'failed'
    read.why = why
    replyIfReadEnded(read, ctx)
  }
  for (const write of Object.values(u.writes ?? {})) {
    if (isOver(write)) continue
    write.phase = 'failed'
    write.why = why
    replyIfWriteEnded(write, ctx)
  }
  for (const append of Object.values(u.appends ?? {})) {
    if (isOver(append)) continue
    append.phase = 'failed'
    append.why = why
    replyIfAppendEnded(append, ctx)
  }
  for (const user of Object.keys(u.deletes ?? {})) ctx.reply(operationOf(user), failedReply(why))
  if (u.reads !== undefined) u.reads = {}
  if (u.writes !== undefined) u.writes = {}
  if (u.deletes !== undefined) u.deletes = {}
  if (u.appends !== undefined) u.appends = {}
}

const failedReply = (failure: HdfsFailure | null) => ({ why: failure && formatHdfsFailure(failure) })

const isOver = ({ phase }: FileReadProgress | FileWriteProgress | RecordAppendProgress) =>
  phase === 'done' || phase === 'failed'

/** Extracts the operation id from a key such as `read 3`. */
const operationOf = (user: string) => Number(user.slice(user.indexOf(' ') + 1))

function updateRead(
  u: HdfsClientState,
  reader: string,
  ctx: MapReduceContext,
  handle: (read: FileReadProgress) => void,
): boolean {
  const read = u.reads?.[reader]
  if (read === undefined) return false
  if (isOver(read)) return true
  handle(read)
  replyIfReadEnded(read, ctx)
  return true
}

function replyIfReadEnded(read: FileReadProgress, ctx: MapReduceContext): void {
  if (!isOver(read)) return
  const { phase, reader, file, data, why } = read
  const partial = read.isPartial ? { being_written: true } : {}
  const text = hasFileContents(data) ? { text: decodeUtf8(data) } : {}
  ctx.reply(operationOf(reader), phase === 'done' ? { ...text, bytes: data.length, ...partial } : failedReply(why))
  ctx.explain?.({
    says:
      phase === 'done'
        ? say`${changedValueInSentence('The read is complete')}: it returned ${formatFileSize(data.length)} of ${file}${read.isPartial ? ', which is still being written' : ''}`
        : say`${nodeAsSentenceSubject(ctx.self)} cannot read ${file}: ${why ? formatHdfsFailure(why) : ''}`,
  })
}

function updateWrite(
  u: HdfsClientState,
  writer: string,
  ctx: MapReduceContext,
  handle: (write: FileWriteProgress) => void,
): boolean {
  const write = u.writes?.[writer]
  if (write === undefined) return false
  if (isOver(write)) return true
  handle(write)
  replyIfWriteEnded(write, ctx)
  return true
}

function replyIfWriteEnded(write: FileWriteProgress, ctx: MapReduceContext): void {
  if (!isOver(write)) return
  const { phase, writer, file, data, why } = write
  const refusal = why?.kind === 'fileExists' || why?.kind === 'fileLeased' ? { outcome: 'refused' } : {}
  ctx.reply(operationOf(writer), phase === 'done' ? { bytes: data.length } : { ...failedReply(why), ...refusal })
  if (phase === 'done') {
    const says = say`${nodeAsSentenceSubject(ctx.self)} has ${changedValueInSentence(`finished writing ${file}`)}`
    ctx.announce?.({ says, milestone: mapReduceMilestones.fileWritten(file) })
  } else
    ctx.explain?.({
      says: say`${nodeAsSentenceSubject(ctx.self)} cannot write ${file}: ${why ? formatHdfsFailure(why) : ''}`,
    })
}

function updateAppend(
  u: HdfsClientState,
  writer: string,
  ctx: MapReduceContext,
  handle: (append: RecordAppendProgress) => void,
): boolean {
  const append = u.appends?.[writer]
  if (append === undefined) return false
  if (isOver(append)) return true
  handle(append)
  replyIfAppendEnded(append, ctx)
  return true
}

function replyIfAppendEnded(append: RecordAppendProgress, ctx: MapReduceContext): void {
  if (!isOver(append)) return
  const { phase, record, file, block, offset, tries, why } = append
  ctx.reply(record, phase === 'done' ? { block, from: append.from, offset } : failedReply(why))
  if (phase === 'done') {
    const again = tries > 0 ? '. Because of the retry, the file may contain it twice' : ''
    const says = say`${nodeAsSentenceSubject(ctx.self)} learns that ${changedValueInSentence('the record was appended')} at offset ${offset ?? 0} of ${file}${again}`
    ctx.announce?.({
      line: 'append.done',
      value: `${offset}`,
      says,
      milestone: mapReduceMilestones.recordAppended(file),
    })
  } else
    ctx.explain?.({
      says: say`${nodeAsSentenceSubject(ctx.self)} cannot append to ${file}: ${why ? formatHdfsFailure(why) : ''}`,
    })
}

function requestDelete(
  u: HdfsClientState,
  user: string,
  file: string,
  tries: number,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): void {
  ctx.send(NAMENODE, { kind: 'delete', user, file })
  const timer = ctx.setTimer({ kind: 'noDelete', user }, settings.replyTimeout(0), 'foreground')
  u.deletes ??= {}
  u.deletes[user] = { file, tries, timer }
  ctx.explain?.({ sends: say`asks the ${nodeInSentence(NAMENODE)} to ${messageInSentence(`delete ${file}`)}` })
}

function onDeleted(u: HdfsClientState, user: string, ctx: MapReduceContext): boolean {
  const deletion = u.deletes?.[user]
  if (u.deletes === undefined || deletion === undefined) return false
  ctx.cancelTimer(deletion.timer)
  delete u.deletes[user]
  ctx.reply(operationOf(user), {})
  ctx.explain?.({
    says: say`${nodeAsSentenceSubject(ctx.self)} learns that ${changedValueInSentence(`${deletion.file} has been deleted`)}`,
  })
  return true
}

function onDeleteTimeout(
  u: HdfsClientState,
  user: string,
  settings: MapReduceSettings,
  ctx: MapReduceContext,
): boolean {
  const deletion = u.deletes?.[user]
  if (u.deletes === undefined || deletion === undefined) return false
  const { file, tries } = deletion
  ctx.explain?.({ says: say`${nodeAsSentenceSubject(ctx.self)} times out waiting for the ${nodeInSentence(NAMENODE)}` })
  if (tries + 1 < MAX_REQUEST_TRIES) requestDelete(u, user, file, tries + 1, settings, ctx)
  else {
    delete u.deletes[user]
    ctx.reply(operationOf(user), failedReply({ kind: 'noAnswer', node: NAMENODE }))
  }
  return true
}
