import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest, findPendingRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext, ChordRole } from '../facts.ts'
import type { ChordMessage, ChordMessageOf, ChordState, PendingChordRequest } from '../messages.ts'
import type { ChordSettings, PeriodicChordProcedure } from '../settings.ts'
import { createZaveMaintenanceRules } from './correctedMaintenance.ts'
import { createFixFingersHandlers } from './fixFingers.ts'
import { createLookupHandlers } from './lookup.ts'
import { createJoinAndLeaveHandlers } from './membership.ts'
import { createMaintenanceScheduler } from './periodicMaintenance.ts'
import { clearChordRequests, hasPendingChordRequest, replaceRequestTimer, timerKindForRequest } from './requests.ts'
import { createChordMaintenanceHandlers } from './stabilization.ts'
import { deleteReplicasOfKeys, deleteTransferredKeys, receiveTransferredKeys, storeReplicasOfKeys } from './storage.ts'

/**
 * If the protocol uses timeouts, a node that has not joined a ring ignores these requests. The senders then time out
 * and treat the node as dead.
 */
const MEMBER_ONLY_MESSAGES = new Set<ChordMessage['kind']>(['query', 'ask', 'askPredecessor', 'askSuccessors', 'ping'])

/** After a `wait` reply, a node waits at least this many times the normal request timeout for the real reply. */
const DEFERRED_REPLY_TIMEOUTS = 10

/**
 * Assembles a Chord node from the parts of the protocol that the settings select. The default is the node of CS162
 * slides 13 to 28: successor pointers, join, stabilize and notify. That version has no timeouts, so a lost message is
 * not retried until the next stabilize.
 */
export function createChordNodeRole(settings: ChordSettings): ChordRole {
  const standardRules = createChordMaintenanceHandlers(settings)
  const corrected =
    settings.variant === 'corrected' ? createZaveMaintenanceRules(standardRules, settings, resumeJoin) : undefined
  const rules = corrected ?? standardRules
  const members = createJoinAndLeaveHandlers(settings, corrected)
  const queries = createLookupHandlers(settings, {
    answerJoin: members.answerJoin,
    onFingerFound: (n, query, id, ctx) => fingers.onFingerFound(n, query, id, ctx),
  })
  const fingers = createFixFingersHandlers(settings, queries.lookup)
  const periodic = createMaintenanceScheduler(settings)

  function resumeJoin(n: ChordState, joining: DhtId, ctx: ChordContext): void {
    queries.lookup(n, { do: 'join', key: joining, origin: joining, operation: 0, path: [] }, ctx)
  }

  /** Acknowledges a key transfer, unless this node is leaving too. Returns whether the node accepts the keys. */
  function acceptKeys(n: ChordState, { request }: ChordMessage, from: DhtId, ctx: ChordContext): boolean {
    if (request === undefined) return true
    const leaves = hasPendingChordRequest(n, ['leave'])
    if (leaves) ctx.note?.({ kind: 'keysRefused' })
    else ctx.send(from, { kind: 'ack', request })
    return !leaves
  }

  /** Ends an acknowledged request. If the request carried keys, this completes a key transfer or a departure. */
  function onAck(n: ChordState, request: number | undefined, from: DhtId, ctx: ChordContext): void {
    const waiting = endDhtRequest(n, request, ctx)
    if (waiting === undefined) return queries.ignoreLateReply(from, ctx)
    ctx.note?.({ kind: 'requestAcknowledged', request: waiting, from })
    if (waiting.for === 'handOver') deleteTransferredKeys(n, waiting.keys)
    if (waiting.for === 'leave') members.departAfter(n, waiting.keys, ctx)
  }

  function onRequestTimeout(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    if (waiting.for === 'hop') queries.onHopTimeout(n, waiting, ctx)
    else if (waiting.for === 'leave') members.retryLeave(n, waiting.to, ctx)
    else if (waiting.for === 'takeOver') ctx.note?.({ kind: 'joinTimedOut', successor: waiting.to })
    else rules.onTimeout(n, waiting, ctx)
  }

  /** Extends the timeout of a request whose receiver is alive but will reply later. */
  function onReplyDeferred(n: ChordState, request: number | undefined, from: DhtId, ctx: ChordContext): void {
    const waiting = findPendingRequest(n, request)
    if (waiting === undefined) return queries.ignoreLateReply(from, ctx)
    ctx.cancelTimer(waiting.timer)
    // Randomize the delay, so that nodes that wait for each other in a cycle do not all give up at once.
    const delay_us = settings.timeout_us * (DEFERRED_REPLY_TIMEOUTS + ctx.choose(DEFERRED_REPLY_TIMEOUTS))
    const kind = timerKindForRequest(waiting, settings)
    const timer = ctx.setTimer({ kind: 'patience', request: waiting.request }, delay_us, kind)
    replaceRequestTimer(n, waiting, timer)
    ctx.note?.({ kind: 'timeoutExtended', by: from })
  }

  /**
   * Handles a received successor list. A joining node adopts it and stabilizes immediately; otherwise it is part of
   * maintenance.
   */
  function onSuccessorList(n: ChordState, message: ChordMessageOf<'successors'>, from: DhtId, ctx: ChordContext): void {
    const waiting = findPendingRequest(n, message.request)
    if (waiting?.for !== 'takeOver') return rules.onSuccessorListReply(n, message, from, ctx)
    endDhtRequest(n, message.request, ctx)
    members.adoptSuccessorList(n, from, message.successors, ctx)
    rules.stabilize(n, ctx)
    periodic.start(n, ctx)
  }

  function runMaintenance(n: ChordState, procedure: PeriodicChordProcedure, ctx: ChordContext): void {
    if (procedure === 'fixFingers') return fingers.fixFingers(n, (n.nextFinger ?? 0) % settings.bits, false, ctx)
    rules[procedure](n, ctx)
    // The paper's stabilize does not copy the successor list, so run Zave's reconcile together with it.
    if (procedure === 'stabilize' && settings.variant === 'paper') rules.reconcile(n, ctx)
  }

  return {
    onCommand(n, command, ctx: ChordContext) {
      switch (command.do) {
        case 'create':
          members.create(n, ctx)
          return periodic.start(n, ctx)
        case 'join':
          return members.join(n, command.via, ctx)
        case 'stabilize':
        case 'reconcile':
        case 'update':
        case 'checkPredecessor':
          return rules[command.do](n, ctx)
        case 'fixFingers':
          return fingers.fixFingers(n, 0, true, ctx)
        case 'start':
          return periodic.start(n, ctx)
        case 'leave':
          return members.leave(n, ctx)
        default:
          return queries.startUserQuery(n, command, ctx)
      }
    },

    onMessage(n, message, from: DhtId, ctx: ChordContext) {
      if (n.successor === null && settings.waits && MEMBER_ONLY_MESSAGES.has(message.kind))
        return ctx.note?.({ kind: 'ignoredBeforeJoin', message })
      switch (message.kind) {
        case 'query':
          return queries.onQuery(n, message, from, ctx)
        case 'answer':
          return queries.onAnswer(n, message, ctx)
        case 'join':
          return members.routeJoin(n, message.node, ctx)
        case 'joined':
          if (members.onJoinReply(n, message, ctx)) periodic.start(n, ctx)
          return
        case 'askPredecessor':
          return rules.sendPredecessor(n, from, message.request, ctx)
        case 'predecessor':
          return rules.onPredecessorReply(n, message, from, ctx)
        case 'notify':
          return rules.notify(n, message.node, ctx)
        case 'askSuccessors':
          return rules.sendSuccessorList(n, from, message.request, ctx)
        case 'successors':
          return onSuccessorList(n, message, from, ctx)
        case 'ping':
          ctx.send(from, { kind: 'ack', request: message.request })
          return ctx.note?.({ kind: 'pingAnswered', from })
        case 'ack':
          return onAck(n, message.request, from, ctx)
        case 'wait':
          return onReplyDeferred(n, message.request, from, ctx)
        case 'ask':
          return queries.onNextHopRequest(n, message, from, ctx)
        case 'next':
          return queries.onNextHopReply(n, message, from, ctx)
        case 'failed':
          return queries.onFailed(n, message, from, ctx)
        case 'transfer':
          if (!acceptKeys(n, message, from, ctx)) return
          return receiveTransferredKeys(n, message.keys, from, settings, ctx)
        case 'replicate':
          return storeReplicasOfKeys(n, message.keys, from, ctx)
        case 'release':
          return deleteReplicasOfKeys(n, message.keys, from, ctx)
        case 'leaving':
          if (!acceptKeys(n, message, from, ctx)) return
          return members.onNeighborLeave(n, message, ctx)
      }
    },

    onTimer(n, timer, ctx: ChordContext) {
      switch (timer.kind) {
        case 'timeout':
        case 'patience': {
          const waiting = endDhtRequest(n, timer.request, ctx)
          if (waiting === undefined) return
          return timer.kind === 'timeout' ? onRequestTimeout(n, waiting, ctx) : corrected?.abandon(n, waiting, ctx)
        }
        case 'unanswered':
          return queries.onOperationTimeout(n, timer.operation, ctx)
        default:
          periodic.reschedule(timer.kind, ctx)
          if (n.successor !== null) runMaintenance(n, timer.kind, ctx)
      }
    },

    onRecover(n, ctx: ChordContext) {
      clearChordRequests(n)
      if (n.periodic) n.periodic = false
      periodic.start(n, ctx)
    },
  }
}
