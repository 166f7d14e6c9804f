import { copyData } from '../../engine/checker/storage/plainData.ts'
import type { OperationId } from '../../engine/kernel/role.ts'
import { handleAntiEntropyMessage, startAntiEntropy } from './anti-entropy/antiEntropy.ts'
import { runAntiEntropyRound, scheduleAntiEntropy } from './anti-entropy/schedule.ts'
import type { QuorumContext, QuorumRole } from './facts.ts'
import {
  attemptHintedHandoff,
  cancelHintDeliveryTimer,
  deleteDeliveredHint,
  restartHintedHandoff,
  storeHandoffHint,
} from './hintedHandoff.ts'
import type { QuorumCommand, QuorumMessageOf, QuorumNodeName, QuorumReplicaState } from './messages.ts'
import { applyUnorderedUpdate } from './scheme/unordered.ts'
import type { QuorumSettings } from './settings.ts'
import type { KeyWithReplicaValue } from './versions.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  includesAllVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from './versions.ts'

/** Returns the role of a storage node (CS162 slides 3 to 5). Its data is on disk and survives a crash. */
export function createQuorumReplicaRole(quorum: QuorumSettings): QuorumRole<QuorumReplicaState> {
  return {
    onCommand(n, command, ctx: QuorumContext) {
      if (command.do === 'antiEntropy') startAntiEntropy({ n, other: command.with, quorum, ctx }, false)
      else if (command.do === 'schedule') scheduleAntiEntropy(n, quorum, ctx)
      else handleStorageFailureCommand(n, command, ctx)
    },

    onMessage(n, message, from: QuorumNodeName, ctx: QuorumContext) {
      if (message.kind === 'write' || message.kind === 'repair') write(n, message, from, quorum, ctx)
      else if (message.kind === 'read') read(n, message, from, ctx)
      else if (message.kind === 'handoff') handleHandoff(n, message, from, quorum, ctx)
      else if (message.kind === 'handedOff') deleteDeliveredHint(n, from, message, ctx)
      else if ('round' in message) handleAntiEntropyMessage({ n, other: from, quorum, ctx }, message)
    },

    onTimer(n, timer, ctx: QuorumContext) {
      if (timer.do === 'handoff') attemptHintedHandoff(n, quorum, ctx)
      else if (timer.do === 'antiEntropy') runAntiEntropyRound(n, quorum, ctx)
    },

    onRecover(n, ctx: QuorumContext) {
      restartHintedHandoff(n, quorum, ctx)
      scheduleAntiEntropy(n, quorum, ctx)
    },
  }
}

/** Handles the commands `refuse`, which makes the replica's next writes fail, and `wipe`, which empties its disk. */
export function handleStorageFailureCommand(n: QuorumReplicaState, command: QuorumCommand, ctx: QuorumContext): void {
  if (command.do === 'refuse') {
    n.refusing = command.count
    ctx.note?.({ kind: 'refusalsScheduled', count: command.count })
  } else if (command.do === 'wipe') wipeDisk(n, ctx)
}

/** Simulates the loss of a disk. The replica continues as if it had never stored anything. */
function wipeDisk(n: QuorumReplicaState, ctx: QuorumContext): void {
  const valueCount = Object.keys(n.copies).length + n.hints.length
  n.copies = {}
  n.hints = []
  // The leader state was on the disk too, so nothing is left to forward.
  n.orders = {}
  cancelHintDeliveryTimer(n, ctx)
  ctx.note?.({ kind: 'diskWiped', valueCount })
}

/**
 * `replica.write(k, v, t)`: keeps the newer of the stored and the incoming version. The replica acknowledges an older
 * write too, because a newer value has already replaced it. A write that is meant for another replica is stored
 * separately, as a hint.
 */
function write(
  n: QuorumReplicaState,
  message: QuorumMessageOf<'write' | 'repair'>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { operation, key, copy } = message
  if (refuseWriteIfFaultInjected(n, key, copy, ctx)) return sendWriteRefusal(from, operation, ctx)
  const home = message.kind === 'write' ? message.home : undefined
  if (home !== undefined) storeHandoffHint(n, home, message, quorum, ctx)
  else if (quorum.scheme === 'everyone') applyUnorderedUpdate(n, message, ctx)
  else store(n, message, quorum, ctx)
  const isKept = home !== undefined || quorum.scheme === 'everyone' || includesAllVersions(n.copies[key], copy)
  const isHint = home !== undefined && !quorum.sloppy
  ctx.send(from, {
    kind: 'ack',
    operation,
    ...(!isKept && { hasNewer: true as const }),
    ...(isHint && { hintFor: home }),
  })
  ctx.note?.({ kind: 'ackSent', to: from })
}

/**
 * Fails this write if the replica was set to refuse writes, and counts the refusal. Returns whether the write failed.
 */
export function refuseWriteIfFaultInjected(
  n: QuorumReplicaState,
  key: string,
  copy: ReplicaValue,
  ctx: QuorumContext,
): boolean {
  if (n.refusing === 0) return false
  n.refusing--
  ctx.note?.({ kind: 'writeRefused', key, old: copyData(n.copies[key]), copy })
  return true
}

export function sendWriteRefusal(to: QuorumNodeName, operation: OperationId, ctx: QuorumContext): void {
  ctx.send(to, { kind: 'refused', operation })
  ctx.note?.({ kind: 'refusalSent', to })
}

/**
 * Keeps the newer of the stored and the incoming value. If the user disabled the version check, keeps the value that
 * arrived last.
 */
function store(
  n: QuorumReplicaState,
  { key, copy }: KeyWithReplicaValue,
  { code }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const old = n.copies[key]
  const checksVersion = code.has('write.if')
  if (checksVersion && !hasNewerVersion(copy, old))
    return ctx.noteDetail?.({ kind: 'valueKept', key, old: copyData(old), copy })
  const stored = checksVersion ? (mergeNewestVersions([old, copy]) as ReplicaValue) : cloneReplicaValue(copy)
  ctx.noteDetail?.({ kind: 'valueStored', key, old: copyData(old), copy, stored, checksVersion })
  n.copies[key] = stored
}

/** `replica.read(k)`: responds with the newest of its own value and its hints for the key, or with NIL. */
function read(
  n: QuorumReplicaState,
  { operation, key }: QuorumMessageOf<'read'>,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  const hinted = n.hints.filter((hint) => hint.key === key).map(({ copy }) => copy)
  const copy = mergeNewestVersions([n.copies[key], ...hinted])
  ctx.send(from, { kind: 'answer', operation, copy })
  ctx.note?.({ kind: 'valueRead', to: from, key, copy })
}

/** Stores a hint that another node has delivered, and acknowledges it. */
function handleHandoff(
  n: QuorumReplicaState,
  { key, copy }: KeyWithReplicaValue,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (refuseWriteIfFaultInjected(n, key, copy, ctx)) return
  store(n, { key, copy }, quorum, ctx)
  ctx.send(from, { kind: 'handedOff', key, copy: cloneReplicaValue(copy) })
  ctx.note?.({ kind: 'handoffAckSent', to: from })
}
