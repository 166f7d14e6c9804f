import { copyData } from '../../engine/checker/storage/plainData.ts'
import type { OperationId } from '../../engine/kernel/role.ts'
import {
  handleAntiEntropyValues,
  handleInSyncReply,
  handleMerkleHashes,
  startAntiEntropy,
} from './anti-entropy/antiEntropy.ts'
import { runAntiEntropyRound, scheduleAntiEntropy } from './anti-entropy/schedule.ts'
import type { QuorumContext, QuorumRole } from './facts.ts'
import {
  attemptHintedHandoff,
  cancelHandoffTimer,
  deleteDeliveredHint,
  restartHintedHandoff,
  storeHandoffHint,
} from './hintedHandoff.ts'
import type { QuorumMessage, QuorumNodeName, QuorumReplicaState } from './messages.ts'
import { applyUnorderedUpdate } from './scheme/unordered.ts'
import type { QuorumSettings } from './settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  includesAllVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from './versions.ts'

/** A message that asks a replica to store a value. */
type WriteMessage = Extract<QuorumMessage, { kind: 'write' | 'repair' }>

/** Returns the role of a storage node (CS162 slides 3 to 5). Its data is on disk and survives a crash. */
export function createQuorumReplicaRole(quorum: QuorumSettings): QuorumRole<QuorumReplicaState> {
  return {
    onCommand(n, command, ctx: QuorumContext) {
      if (command.do === 'refuse') refuseNextWrites(n, command.count, ctx)
      else if (command.do === 'wipe') wipeReplicaDisk(n, ctx)
      else if (command.do === 'antiEntropy') startAntiEntropy(n, command.with, false, quorum, ctx)
      else if (command.do === 'schedule') scheduleAntiEntropy(n, quorum, ctx)
    },

    onMessage(n, message, from: QuorumNodeName, ctx: QuorumContext) {
      if (message.kind === 'write' || message.kind === 'repair') write(n, message, from, quorum, ctx)
      else if (message.kind === 'read') read(n, message, from, ctx)
      else if (message.kind === 'handoff') handleHandoff(n, message, from, quorum, ctx)
      else if (message.kind === 'handedOff') deleteDeliveredHint(n, from, message.key, message.copy, ctx)
      else if (message.kind === 'tree') handleMerkleHashes(n, message, from, quorum, ctx)
      else if (message.kind === 'copies') handleAntiEntropyValues(n, message, from, quorum, ctx)
      else if (message.kind === 'inSync') handleInSyncReply(n, message, from, ctx)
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

/** Handles the `refuse` command, which makes the replica's next `count` writes fail. */
export function refuseNextWrites(n: QuorumReplicaState, count: number, ctx: QuorumContext): void {
  n.refusing = count
  ctx.note?.({ kind: 'refusalsScheduled', count })
}

/** Simulates the loss of a disk. The replica continues as if it had never stored anything. */
export function wipeReplicaDisk(n: QuorumReplicaState, ctx: QuorumContext): void {
  const valueCount = Object.keys(n.copies).length + n.hints.length
  n.copies = {}
  n.hints = []
  // The leader state was on the disk too, so nothing is left to forward.
  n.orders = {}
  cancelHandoffTimer(n, ctx)
  ctx.note?.({ kind: 'diskWiped', valueCount })
}

/**
 * `replica.write(k, v, t)`: keeps the newer of the stored and the incoming version. The replica acknowledges an older
 * write too, because a newer value has already replaced it. A write that is meant for another replica is stored
 * separately, as a hint.
 */
function write(
  n: QuorumReplicaState,
  message: WriteMessage,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { operation, key: k, copy } = message
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) return sendWriteRefusal(from, operation, ctx)
  const home = message.kind === 'write' ? message.home : undefined
  if (home !== undefined) storeHandoffHint(n, home, k, copy, quorum, ctx)
  else if (quorum.scheme === 'everyone') applyUnorderedUpdate(n, k, copy, ctx)
  else store(n, k, copy, quorum, ctx)
  const isKept = home !== undefined || quorum.scheme === 'everyone' || includesAllVersions(n.copies[k], copy)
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
export function failWriteIfSetToRefuse(
  n: QuorumReplicaState,
  k: string,
  copy: ReplicaValue,
  ctx: QuorumContext,
): boolean {
  if (n.refusing === 0) return false
  n.refusing--
  ctx.note?.({ kind: 'writeRefused', key: k, old: copyData(n.copies[k]), copy })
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
  k: string,
  copy: ReplicaValue,
  { code }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const old = n.copies[k]
  const checksVersion = code.has('write.if')
  if (checksVersion && !hasNewerVersion(copy, old))
    return ctx.noteDetail?.({ kind: 'valueKept', key: k, old: copyData(old), copy })
  const stored = checksVersion ? (mergeNewestVersions([old, copy]) as ReplicaValue) : cloneReplicaValue(copy)
  ctx.noteDetail?.({ kind: 'valueStored', key: k, old: copyData(old), copy, stored, checksVersion })
  n.copies[k] = stored
}

/** `replica.read(k)`: responds with the newest of its own value and its hints for the key, or with NIL. */
function read(
  n: QuorumReplicaState,
  { operation, key: k }: Extract<QuorumMessage, { kind: 'read' }>,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  const hinted = n.hints.filter((hint) => hint.key === k).map(({ copy }) => copy)
  const copy = mergeNewestVersions([n.copies[k], ...hinted])
  ctx.send(from, { kind: 'answer', operation, copy })
  ctx.note?.({ kind: 'valueRead', to: from, key: k, copy })
}

/** Stores a hint that another node has delivered, and acknowledges it. */
function handleHandoff(
  n: QuorumReplicaState,
  { key: k, copy }: Extract<QuorumMessage, { kind: 'handoff' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) return
  store(n, k, copy, quorum, ctx)
  ctx.send(from, { kind: 'handedOff', key: k, copy: cloneReplicaValue(copy) })
  ctx.note?.({ kind: 'handoffAckSent', to: from })
}
