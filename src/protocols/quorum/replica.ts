import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../engine/kernel/role.ts'
import { formatCount } from '../../engine/text/plural.ts'
import {
  handleAntiEntropyValues,
  handleInSyncReply,
  handleMerkleHashes,
  startAntiEntropy,
} from './anti-entropy/antiEntropy.ts'
import { runAntiEntropyRound, scheduleAntiEntropy } from './anti-entropy/schedule.ts'
import { attemptHintedHandoff, deleteDeliveredHint, restartHintedHandoff, storeHandoffHint } from './hintedHandoff.ts'
import {
  formatReplicaValue,
  type QuorumContext,
  type QuorumMessage,
  type QuorumNodeName,
  type QuorumReplicaState,
  type QuorumRole,
} from './messages.ts'
import { quorumMilestones } from './milestones.ts'
import { clientInSentence } from './narrationText.ts'
import { applyUnorderedUpdate } from './scheme/unordered.ts'
import type { QuorumSettings } from './settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  includesAllVersions,
  listVersions,
  mergeNewestVersions,
  type ReplicaValue,
} from './versions.ts'

type ReplicaRole = QuorumRole<QuorumReplicaState>

/** A message that asks a replica to store a value. */
type WriteMessage = Extract<QuorumMessage, { kind: 'write' | 'repair' }>

/** Returns the role of a storage node (CS162 slides 3 to 5). Its data is on disk and survives a crash. */
export function createQuorumReplicaRole(quorum: QuorumSettings): ReplicaRole {
  return {
    onCommand(n, command, ctx) {
      if (command.do === 'refuse') refuseNextWrites(n, command.count, ctx)
      else if (command.do === 'wipe') wipeReplicaDisk(n, ctx)
      else if (command.do === 'antiEntropy') startAntiEntropy(n, command.with, false, quorum, ctx)
      else if (command.do === 'schedule') scheduleAntiEntropy(n, quorum, ctx)
    },

    onMessage(n, message, from, ctx) {
      const sender = from as QuorumNodeName
      if (message.kind === 'write' || message.kind === 'repair') write(n, message, sender, quorum, ctx)
      else if (message.kind === 'read') read(n, message, sender, ctx)
      else if (message.kind === 'handoff') handleHandoff(n, message, sender, quorum, ctx)
      else if (message.kind === 'handedOff') deleteDeliveredHint(n, sender, message.key, message.copy, ctx)
      else if (message.kind === 'tree') handleMerkleHashes(n, message, sender, quorum, ctx)
      else if (message.kind === 'copies') handleAntiEntropyValues(n, message, sender, quorum, ctx)
      else if (message.kind === 'inSync') handleInSyncReply(n, message, sender, ctx)
    },

    onTimer(n, timer, ctx) {
      if (timer.do === 'handoff') attemptHintedHandoff(n, quorum, ctx)
      else if (timer.do === 'antiEntropy') runAntiEntropyRound(n, quorum, ctx)
    },

    onRecover(n, ctx) {
      restartHintedHandoff(n, quorum, ctx)
      scheduleAntiEntropy(n, quorum, ctx)
    },
  }
}

/** Handles the `refuse` command, which makes the replica's next `count` writes fail. */
export function refuseNextWrites(n: QuorumReplicaState, count: number, ctx: QuorumContext): void {
  n.refusing = count
  ctx.announce?.({
    line: 'write.refuse',
    says:
      count === 0
        ? say`Replica ${nodeInSentence(ctx.self)} accepts writes again`
        : say`Replica ${nodeInSentence(ctx.self)} is set to ${changedValueInSentence(`refuse its next ${count === 1 ? 'write' : formatCount(count, 'write')}`)}, to simulate a storage failure`,
    milestone: count === 0 ? quorumMilestones.acceptWrites(ctx.self) : quorumMilestones.startRefusing(ctx.self),
  })
}

/** Simulates the loss of a disk. The replica continues as if it had never stored anything. */
export function wipeReplicaDisk(n: QuorumReplicaState, ctx: QuorumContext): void {
  const count = Object.keys(n.copies).length + n.hints.length
  n.copies = {}
  n.hints = []
  // The leader state was on the disk too, so nothing is left to forward.
  n.orders = {}
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  n.handoffTimer = null
  ctx.announce?.({
    says: say`Replica ${nodeInSentence(ctx.self)} loses its disk, and with it ${changedValueInSentence(formatCount(count, 'stored value'))}`,
    milestone: quorumMilestones.wipe(ctx.self),
  })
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
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) {
    ctx.send(from, { kind: 'refused', operation })
    ctx.explain?.({ sends: say`sends a ${messageInSentence('refusal')} to ${clientInSentence(from)}` })
    return
  }
  const home = message.kind === 'write' ? message.home : undefined
  if (home !== undefined) storeHandoffHint(n, home, k, copy, quorum, ctx)
  else if (quorum.scheme === 'everyone') applyUnorderedUpdate(n, k, copy, ctx)
  else store(n, k, copy, quorum, ctx)
  const isKept = home !== undefined || quorum.scheme === 'everyone' || includesAllVersions(n.copies[k], copy)
  const isHint = home !== undefined && !quorum.sloppy
  ctx.send(from, {
    kind: 'ack',
    operation,
    ...(isKept ? {} : { hasNewer: true as const }),
    ...(isHint ? { hintFor: home } : {}),
  })
  ctx.explain?.({ line: 'write.ack', sends: say`sends an ${messageInSentence('ack')} to ${clientInSentence(from)}` })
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
  const isRefused = n.refusing > 0
  ctx.explain?.({ line: 'write.refuse', value: 'write fails', outcome: isRefused })
  if (!isRefused) return false
  n.refusing--
  ctx.announce?.({
    says: say`Replica ${nodeInSentence(ctx.self)} fails to store the value ${formatReplicaValue(copy)}, so ${keyInSentence(k)} ${changedValueInSentence(`stays ${formatReplicaValue(n.copies[k])}`)}`,
    milestone: quorumMilestones.refuseWrite(ctx.self),
  })
  return true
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
  const newer = !checksVersion || hasNewerVersion(copy, old)
  if (checksVersion)
    ctx.explain?.({
      line: 'write.if',
      value: `${formatReplicaValue(copy)} newer than ${formatReplicaValue(old)}`,
      outcome: newer,
    })
  if (newer) {
    const next = checksVersion ? (mergeNewestVersions([old, copy]) as ReplicaValue) : cloneReplicaValue(copy)
    const hasSiblings = listVersions(next).length > listVersions(copy).length
    ctx.explain?.({
      line: 'write.store',
      says: hasSiblings
        ? say`Replica ${nodeInSentence(ctx.self)} keeps ${changedValueInSentence(formatReplicaValue(next))} as siblings for ${keyInSentence(k)}, because the writes are concurrent`
        : say`Replica ${nodeInSentence(ctx.self)} updates ${keyInSentence(k)} ${changedValueInSentence(`from ${formatReplicaValue(old)} to ${formatReplicaValue(next)}`)}`,
    })
    n.copies[k] = next
    return
  }
  ctx.explain?.({
    says: haveSameVersions(old, copy)
      ? say`Replica ${nodeInSentence(ctx.self)} already stores this version of ${keyInSentence(k)}, so nothing changes`
      : say`Replica ${nodeInSentence(ctx.self)} keeps the value ${formatReplicaValue(old)} for ${keyInSentence(k)}, because the incoming value ${formatReplicaValue(copy)} has an older version`,
  })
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
  ctx.explain?.({
    line: 'read.return',
    value: formatReplicaValue(copy),
    says:
      copy === null
        ? say`Replica ${nodeInSentence(ctx.self)} has no value for ${keyInSentence(k)}`
        : say`Replica ${nodeInSentence(ctx.self)} reads the value ${formatReplicaValue(copy)} for ${keyInSentence(k)}`,
    sends: say`responds to ${clientInSentence(from)} with ${messageInSentence(formatReplicaValue(copy))}`,
  })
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
  ctx.explain?.({
    line: 'handoff.ack',
    sends: say`sends an ${messageInSentence('ack')} to node ${nodeInSentence(from)}, which held the hint`,
  })
}
