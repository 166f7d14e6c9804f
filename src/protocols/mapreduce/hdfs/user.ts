import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Described, MapReduceMessage, MapReduceTimer, UserCommand } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { MAX_TRIES, type MapReduceContext, type Settings } from '../settings.ts'
import { NAMENODE } from '../state.ts'
import { toText } from '../text.ts'
import { counted } from '../words.ts'
import { onAppended, onNoAppend, onPrimary, onPushed, startAppend } from './appender.ts'
import { formatHdfsFailure, type HdfsFailure } from './failures.ts'
import { onData, onLocated, onNoRead, startRead } from './reader.ts'
import type { BlockId, FileAppend, FileRead, FileWrite, StoredBlock, User } from './state.ts'
import { asSubject } from './words.ts'
import { userWriter } from './writeLeases.ts'
import { onAllocated, onCompleted, onNoWrite, onRefused, onStored, startWrite } from './writer.ts'

type Disk = Readonly<Record<BlockId, StoredBlock>>

/** The length of each line of sample text. Each line contains its own byte offset. */
const LINE = 16

/** Generates the contents of a user's file, as lines such as "log.txt 0000016". */
export function textOf(file: string, bytes: number): string {
  const name = file.slice(0, 7).padEnd(7)
  const lines = Array.from(
    { length: Math.ceil(bytes / LINE) },
    (_, i) => `${name} ${String(i * LINE).padStart(7, '0')}\n`,
  )
  return lines.join('').slice(0, bytes)
}

/** Generates the record that an operation appends, as lines such as "rec 3   0000016". */
export const recordOf = (operation: number, bytes: number) => textOf(`rec ${operation}`, bytes)

/**
 * Starts a user's HDFS operation. Metadata requests go to the namenode, and file data goes directly to or from
 * datanodes (H2).
 */
export function userAsks(u: User, command: UserCommand, settings: Settings, ctx: MapReduceContext): void {
  const operation = ctx.begin({ ...command } satisfies Described)
  const { file } = command
  switch (command.do) {
    case 'read': {
      const { offset, length } = command
      const reader = `read ${operation}`
      ctx.explain?.({
        says: say`${asSubject(ctx.self)} starts to read ${counted(length, 'byte')} at offset ${offset}`,
      })
      u.reads ??= {}
      u.reads[reader] = startRead(reader, file, offset, offset + length, settings, ctx)
      return
    }
    case 'write': {
      const { bytes } = command
      const writer = userWriter(operation)
      ctx.explain?.({
        says: say`${asSubject(ctx.self)} starts to write a new file of ${counted(bytes, 'byte')}`,
      })
      u.writes ??= {}
      u.writes[writer] = startWrite(writer, file, textOf(file, bytes), settings, ctx)
      return
    }
    case 'append': {
      const { bytes } = command
      ctx.explain?.({ says: say`${asSubject(ctx.self)} starts to append a record (${bytes} B) to ${file}` })
      u.appends ??= {}
      u.appends[`append ${operation}`] = startAppend(operation, file, recordOf(operation, bytes), settings, ctx)
      return
    }
    case 'delete':
      ctx.explain?.({ says: say`${asSubject(ctx.self)} no longer needs ${file}` })
      return askToDelete(u, `delete ${operation}`, file, 0, settings, ctx)
  }
}

/** Passes a message or timer to the user operation that it belongs to. Returns false if it belongs to none. */
export function userHears(
  u: User,
  event: MapReduceMessage | MapReduceTimer,
  disk: Disk,
  settings: Settings,
  ctx: MapReduceContext,
): boolean {
  switch (event.kind) {
    case 'located':
      return reading(u, event.reader, ctx, (read) => onLocated(read, event, disk, settings, ctx))
    case 'data':
      return reading(u, event.reader, ctx, (read) => onData(read, event, settings, ctx))
    case 'noRead':
      return reading(u, event.reader, ctx, (read) => onNoRead(read, settings, ctx))
    case 'allocated':
      return writing(u, event.writer, ctx, (write) => onAllocated(write, event, settings, ctx))
    case 'stored':
      return event.at === 0 && writing(u, event.writer, ctx, (write) => onStored(write, event, settings, ctx))
    case 'completed':
      return writing(u, event.writer, ctx, (write) => onCompleted(write, event, ctx))
    case 'refused':
      return writing(u, event.writer, ctx, (write) => onRefused(write, event, ctx))
    case 'noWrite':
      return writing(u, event.writer, ctx, (write) => onNoWrite(write, settings, ctx))
    case 'primary':
      return appending(u, event.writer, ctx, (append) => onPrimary(append, event, settings, ctx))
    case 'pushed':
      return appending(u, event.writer, ctx, (append) => onPushed(append, event.datanode, settings, ctx))
    case 'appended':
      return appending(u, event.writer, ctx, (append) => onAppended(append, event, settings, ctx))
    case 'noAppend':
      return appending(u, event.writer, ctx, (append) => onNoAppend(append, settings, ctx))
    case 'deleted':
      return deleted(u, event.user, ctx)
    case 'noDelete':
      return notDeleted(u, event.user, settings, ctx)
    default:
      return false
  }
}

/** Fails all user operations that were in progress when the node crashed. */
export function forgetUsers(u: User, ctx: MapReduceContext): void {
  const why: HdfsFailure = Object.freeze({ kind: 'crashed', node: ctx.self })
  for (const read of Object.values(u.reads ?? {})) {
    if (isOver(read)) continue
    read.phase = 'failed'
    read.why = why
    readGoesOn(read, ctx)
  }
  for (const write of Object.values(u.writes ?? {})) {
    if (isOver(write)) continue
    write.phase = 'failed'
    write.why = why
    writeGoesOn(write, ctx)
  }
  for (const append of Object.values(u.appends ?? {})) {
    if (isOver(append)) continue
    append.phase = 'failed'
    append.why = why
    appendGoesOn(append, ctx)
  }
  for (const user of Object.keys(u.deletes ?? {})) ctx.reply(operationOf(user), failedReply(why))
  if (u.reads !== undefined) u.reads = {}
  if (u.writes !== undefined) u.writes = {}
  if (u.deletes !== undefined) u.deletes = {}
  if (u.appends !== undefined) u.appends = {}
}

const failedReply = (failure: HdfsFailure | null) => ({ why: failure && formatHdfsFailure(failure) })

const isOver = ({ phase }: FileRead | FileWrite | FileAppend) => phase === 'done' || phase === 'failed'

/** Extracts the operation id from a key such as `read 3`. */
const operationOf = (user: string) => Number(user.slice(user.indexOf(' ') + 1))

function reading(u: User, reader: string, ctx: MapReduceContext, hear: (read: FileRead) => void): boolean {
  const read = u.reads?.[reader]
  if (read === undefined) return false
  if (isOver(read)) return true
  hear(read)
  readGoesOn(read, ctx)
  return true
}

function readGoesOn(read: FileRead, ctx: MapReduceContext): void {
  if (!isOver(read)) return
  const { phase, reader, file, data, why } = read
  const partial = read.isPartial ? { being_written: true } : {}
  ctx.reply(
    operationOf(reader),
    phase === 'done' ? { text: toText(data), bytes: data.length, ...partial } : failedReply(why),
  )
  ctx.explain?.({
    says:
      phase === 'done'
        ? say`${changeSegment('The read is complete')}: it returned ${counted(data.length, 'byte')} of ${file}${read.isPartial ? ', which is still being written' : ''}`
        : say`${asSubject(ctx.self)} cannot read ${file}: ${why ? formatHdfsFailure(why) : ''}`,
  })
}

function writing(u: User, writer: string, ctx: MapReduceContext, hear: (write: FileWrite) => void): boolean {
  const write = u.writes?.[writer]
  if (write === undefined) return false
  if (isOver(write)) return true
  hear(write)
  writeGoesOn(write, ctx)
  return true
}

function writeGoesOn(write: FileWrite, ctx: MapReduceContext): void {
  if (!isOver(write)) return
  const { phase, writer, file, data, why } = write
  const refusal = why?.kind === 'fileExists' || why?.kind === 'fileLeased' ? { outcome: 'refused' } : {}
  ctx.reply(operationOf(writer), phase === 'done' ? { bytes: data.length } : { ...failedReply(why), ...refusal })
  if (phase === 'done') {
    const says = say`${asSubject(ctx.self)} has ${changeSegment(`finished writing ${file}`)}`
    ctx.announce?.({ says, milestone: milestones.fileWritten(file) })
  } else
    ctx.explain?.({
      says: say`${asSubject(ctx.self)} cannot write ${file}: ${why ? formatHdfsFailure(why) : ''}`,
    })
}

function appending(u: User, writer: string, ctx: MapReduceContext, hear: (append: FileAppend) => void): boolean {
  const append = u.appends?.[writer]
  if (append === undefined) return false
  if (isOver(append)) return true
  hear(append)
  appendGoesOn(append, ctx)
  return true
}

function appendGoesOn(append: FileAppend, ctx: MapReduceContext): void {
  if (!isOver(append)) return
  const { phase, record, file, block, offset, tries, why } = append
  ctx.reply(record, phase === 'done' ? { block, from: append.from, offset } : failedReply(why))
  if (phase === 'done') {
    const again = tries > 0 ? '. Because of the retry, the file may contain it twice' : ''
    const says = say`${asSubject(ctx.self)} learns that ${changeSegment('the record was appended')} at offset ${offset ?? 0} of ${file}${again}`
    ctx.announce?.({
      line: 'append.done',
      value: `${offset}`,
      says,
      milestone: milestones.recordAppended(file),
    })
  } else
    ctx.explain?.({
      says: say`${asSubject(ctx.self)} cannot append to ${file}: ${why ? formatHdfsFailure(why) : ''}`,
    })
}

function askToDelete(
  u: User,
  user: string,
  file: string,
  tries: number,
  settings: Settings,
  ctx: MapReduceContext,
): void {
  ctx.send(NAMENODE, { kind: 'delete', user, file })
  const timer = ctx.setTimer({ kind: 'noDelete', user }, settings.replyTimeout(0), 'foreground')
  u.deletes ??= {}
  u.deletes[user] = { file, tries, timer }
  ctx.explain?.({ sends: say`asks the ${nodeSegment(NAMENODE)} to ${callSegment(`delete ${file}`)}` })
}

function deleted(u: User, user: string, ctx: MapReduceContext): boolean {
  const deletion = u.deletes?.[user]
  if (u.deletes === undefined || deletion === undefined) return false
  ctx.cancelTimer(deletion.timer)
  delete u.deletes[user]
  ctx.reply(operationOf(user), {})
  ctx.explain?.({
    says: say`${asSubject(ctx.self)} learns that ${changeSegment(`${deletion.file} has been deleted`)}`,
  })
  return true
}

function notDeleted(u: User, user: string, settings: Settings, ctx: MapReduceContext): boolean {
  const deletion = u.deletes?.[user]
  if (u.deletes === undefined || deletion === undefined) return false
  const { file, tries } = deletion
  ctx.explain?.({ says: say`${asSubject(ctx.self)} times out waiting for the ${nodeSegment(NAMENODE)}` })
  if (tries + 1 < MAX_TRIES) askToDelete(u, user, file, tries + 1, settings, ctx)
  else {
    delete u.deletes[user]
    ctx.reply(operationOf(user), failedReply({ kind: 'noAnswer', node: NAMENODE }))
  }
  return true
}
