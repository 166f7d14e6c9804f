import {
  callSegment,
  changeSegment,
  type HandlerContext,
  keySegment,
  nodeSegment,
  type Role,
  say,
} from '../../engine/kernel/role.ts'
import { dropHint, keepHint, offerAgain, offerHints } from './hints.ts'
import {
  type Name,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumTimer,
  type ReplicaState,
  valueText,
} from './messages.ts'
import { milestones } from './milestones.ts'
import type { Quorum } from './quorum.ts'
import { applyUpdate } from './scheme/everyone.ts'
import { compare, copiesArrive, hashesArrive, inSync } from './sync/antiEntropy.ts'
import { schedule, scheduled } from './sync/schedule.ts'
import { type Copy, duplicate, includes, isNewer, isSameCopy, newest, versionsIn } from './versions.ts'
import { clientName, counted } from './words.ts'

type ReplicaContext = HandlerContext<QuorumMessage, QuorumTimer>
type ReplicaRole = Role<ReplicaState, QuorumMessage, QuorumTimer, QuorumCommand>

/** A message that asks a replica to store a value. */
type Storing = Extract<QuorumMessage, { kind: 'write' | 'repair' }>

/** Returns the role of a storage node (CS162 slides 3 to 5). Its data is on disk and survives a crash. */
export function replicaOf(quorum: Quorum): ReplicaRole {
  return {
    onCommand(n, command, ctx) {
      if (command.do === 'refuse') refuseNext(n, command.count, ctx)
      else if (command.do === 'wipe') wipe(n, ctx)
      else if (command.do === 'antiEntropy') compare(n, command.with, false, quorum, ctx)
      else if (command.do === 'schedule') schedule(n, quorum, ctx)
    },

    onMessage(n, message, from, ctx) {
      const sender = from as Name
      if (message.kind === 'write' || message.kind === 'repair') write(n, message, sender, quorum, ctx)
      else if (message.kind === 'read') read(n, message, sender, ctx)
      else if (message.kind === 'handoff') takeBack(n, message, sender, quorum, ctx)
      else if (message.kind === 'handedOff') dropHint(n, sender, message.key, message.copy, ctx)
      else if (message.kind === 'tree') hashesArrive(n, message, sender, quorum, ctx)
      else if (message.kind === 'copies') copiesArrive(n, message, sender, quorum, ctx)
      else if (message.kind === 'inSync') inSync(n, message, sender, ctx)
    },

    onTimer(n, timer, ctx) {
      if (timer.do === 'handoff') offerHints(n, quorum, ctx)
      else if (timer.do === 'antiEntropy') scheduled(n, quorum, ctx)
    },

    onRecover(n, ctx) {
      offerAgain(n, quorum, ctx)
      schedule(n, quorum, ctx)
    },
  }
}

/** Handles the `refuse` command, which makes the replica's next `count` writes fail. */
export function refuseNext(n: ReplicaState, count: number, ctx: ReplicaContext): void {
  n.refusing = count
  ctx.announce?.({
    line: 'write.refuse',
    says:
      count === 0
        ? say`Replica ${nodeSegment(ctx.self)} accepts writes again`
        : say`Replica ${nodeSegment(ctx.self)} is set to ${changeSegment(`refuse its next ${count === 1 ? 'write' : counted(count, 'write')}`)}, to simulate a storage failure`,
    milestone: count === 0 ? milestones.acceptWrites(ctx.self) : milestones.startRefusing(ctx.self),
  })
}

/** Simulates the loss of a disk. The replica continues as if it had never stored anything. */
export function wipe(n: ReplicaState, ctx: ReplicaContext): void {
  const count = Object.keys(n.copies).length + n.hints.length
  n.copies = {}
  n.hints = []
  // The leader state was on the disk too, so nothing is left to forward.
  n.orders = {}
  if (n.handoffTimer !== null) ctx.cancelTimer(n.handoffTimer)
  n.handoffTimer = null
  ctx.announce?.({
    says: say`Replica ${nodeSegment(ctx.self)} loses its disk, and with it ${changeSegment(counted(count, 'stored value'))}`,
    milestone: milestones.wipe(ctx.self),
  })
}

/**
 * `replica.write(k, v, t)`: keeps the newer version. An older write is also acked, because it is already superseded
 * here. A write that is meant for another replica is stored separately, as a hint.
 */
function write(n: ReplicaState, message: Storing, from: Name, quorum: Quorum, ctx: ReplicaContext): void {
  const { operation, key: k, copy } = message
  if (refuses(n, k, copy, ctx)) {
    ctx.send(from, { kind: 'refused', operation })
    ctx.explain?.({ sends: say`sends a ${callSegment('refusal')} to ${clientName(from)}` })
    return
  }
  const home = message.kind === 'write' ? message.home : undefined
  if (home !== undefined) keepHint(n, home, k, copy, quorum, ctx)
  else if (quorum.scheme === 'everyone') applyUpdate(n, k, copy, ctx)
  else store(n, k, copy, quorum, ctx)
  const isKept = home !== undefined || quorum.scheme === 'everyone' || includes(n.copies[k], copy)
  const isHint = home !== undefined && !quorum.sloppy
  ctx.send(from, {
    kind: 'ack',
    operation,
    ...(isKept ? {} : { hasNewer: true as const }),
    ...(isHint ? { hintFor: home } : {}),
  })
  ctx.explain?.({ line: 'write.ack', sends: say`sends an ${callSegment('ack')} to ${clientName(from)}` })
}

/**
 * Fails this write if the replica was set to refuse writes, and counts the refusal. Returns whether the write failed.
 */
export function refuses(n: ReplicaState, k: string, copy: Copy, ctx: ReplicaContext): boolean {
  const isRefused = n.refusing > 0
  ctx.explain?.({ line: 'write.refuse', value: 'write fails', outcome: isRefused })
  if (!isRefused) return false
  n.refusing--
  ctx.announce?.({
    says: say`Replica ${nodeSegment(ctx.self)} fails to store the value ${valueText(copy)}, so ${keySegment(k)} ${changeSegment(`stays ${valueText(n.copies[k])}`)}`,
    milestone: milestones.refuseWrite(ctx.self),
  })
  return true
}

/**
 * Keeps the newer of the stored and the incoming value. If the user disabled the version check, keeps the value that
 * arrived last.
 */
function store(n: ReplicaState, k: string, copy: Copy, { code }: Quorum, ctx: ReplicaContext): void {
  const old = n.copies[k]
  const looks = code.has('write.if')
  const newer = !looks || isNewer(copy, old)
  if (looks)
    ctx.explain?.({
      line: 'write.if',
      value: `${valueText(copy)} newer than ${valueText(old)}`,
      outcome: newer,
    })
  if (newer) {
    const next = looks ? (newest([old, copy]) as Copy) : duplicate(copy)
    const isBeside = versionsIn(next).length > versionsIn(copy).length
    ctx.explain?.({
      line: 'write.store',
      says: isBeside
        ? say`Replica ${nodeSegment(ctx.self)} keeps ${changeSegment(valueText(next))} as siblings for ${keySegment(k)}, because the writes are concurrent`
        : say`Replica ${nodeSegment(ctx.self)} updates ${keySegment(k)} ${changeSegment(`from ${valueText(old)} to ${valueText(next)}`)}`,
    })
    n.copies[k] = next
    return
  }
  ctx.explain?.({
    says: isSameCopy(old, copy)
      ? say`Replica ${nodeSegment(ctx.self)} already stores this version of ${keySegment(k)}, so nothing changes`
      : say`Replica ${nodeSegment(ctx.self)} keeps the value ${valueText(old)} for ${keySegment(k)}, because the incoming value ${valueText(copy)} has an older version`,
  })
}

/** `replica.read(k)`: responds with the newest of its own value and its hints for the key, or with NIL. */
function read(
  n: ReplicaState,
  { operation, key: k }: Extract<QuorumMessage, { kind: 'read' }>,
  from: Name,
  ctx: ReplicaContext,
): void {
  const hinted = n.hints.filter((hint) => hint.key === k).map(({ copy }) => copy)
  const copy = newest([n.copies[k], ...hinted])
  ctx.send(from, { kind: 'answer', operation, copy })
  ctx.explain?.({
    line: 'read.return',
    value: valueText(copy),
    says:
      copy === null
        ? say`Replica ${nodeSegment(ctx.self)} has no value for ${keySegment(k)}`
        : say`Replica ${nodeSegment(ctx.self)} reads the value ${valueText(copy)} for ${keySegment(k)}`,
    sends: say`responds to ${clientName(from)} with ${callSegment(valueText(copy))}`,
  })
}

/** Stores a hint that another node has delivered, and acknowledges it. */
function takeBack(
  n: ReplicaState,
  { key: k, copy }: Extract<QuorumMessage, { kind: 'handoff' }>,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  if (refuses(n, k, copy, ctx)) return
  store(n, k, copy, quorum, ctx)
  ctx.send(from, { kind: 'handedOff', key: k, copy: duplicate(copy) })
  ctx.explain?.({
    line: 'handoff.ack',
    sends: say`sends an ${callSegment('ack')} to node ${nodeSegment(from)}, which held the hint`,
  })
}
