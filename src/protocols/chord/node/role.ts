import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest, findPendingRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext, ChordRole } from '../facts.ts'
import type { ChordMessage, ChordState, PendingChordRequest } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { createCorrectedMaintenanceRules } from './correctedMaintenance.ts'
import { createFixFingersHandlers } from './fixFingers.ts'
import { createLookupHandlers } from './lookup.ts'
import { createJoinAndLeaveHandlers } from './membership.ts'
import { createMaintenanceTimers } from './periodicMaintenance.ts'
import { clearChordRequests, hasPendingChordRequest, replaceRequestTimer, timerKindForRequest } from './requests.ts'
import { createChordMaintenanceRules } from './stabilization.ts'
import { deleteReplicasOfKeys, deleteTransferredKeys, receiveTransferredKeys, storeReplicasOfKeys } from './storage.ts'

/** With timeouts, a node that has not joined a ring ignores these requests, so other nodes treat it as dead. */
const MEMBER_ONLY_MESSAGES = new Set<ChordMessage['kind']>(['query', 'ask', 'askPredecessor', 'askSuccessors', 'ping'])

/** After a `wait` reply, a node waits at least this many times the normal request timeout for the real reply. */
const DEFERRED_REPLY_TIMEOUTS = 10

/**
 * Assembles a Chord node from the parts of the protocol that the settings select. The default is the node of CS162
 * slides 13 to 28: successor pointers, join, stabilize and notify. That version has no timeouts, so a lost message is
 * not retried until the next stabilize.
 */
export function chordNodeRole(settings: ChordSettings): ChordRole {
  const standardRules = createChordMaintenanceRules(settings)
  const corrected =
    settings.variant === 'corrected' ? createCorrectedMaintenanceRules(standardRules, settings, resumeJoin) : undefined
  const rules = corrected ?? standardRules
  const members = createJoinAndLeaveHandlers(settings, corrected)
  const lookup = createLookupHandlers(settings, {
    answerJoin: members.answerJoin,
    onFingerFound: (n, query, id, ctx) => fingers.onFingerFound(n, query, id, ctx),
  })
  const fingers = createFixFingersHandlers(settings, lookup.start)
  const periodic = createMaintenanceTimers(settings)

  function resumeJoin(n: ChordState, joining: DhtId, ctx: ChordContext): void {
    lookup.start(n, { do: 'join', key: joining, origin: joining, operation: 0, path: [] }, ctx)
  }

  /** Acknowledges a key transfer, unless this node is leaving too. Returns whether the node accepts the keys. */
  function acceptKeys(
    n: ChordState,
    { request }: { readonly request?: number },
    from: DhtId,
    ctx: ChordContext,
  ): boolean {
    if (request === undefined) return true
    const leaves = hasPendingChordRequest(n, ['leave'])
    if (leaves) ctx.note?.({ kind: 'keysRefused' })
    else ctx.send(from, { kind: 'ack', request })
    return !leaves
  }

  /** Completes a key transfer or a departure once the keys are acknowledged. */
  function onTransferAcknowledged(n: ChordState, waiting: PendingChordRequest | undefined, ctx: ChordContext): void {
    if (waiting?.for === 'handOver') deleteTransferredKeys(n, waiting.keys)
    if (waiting?.for === 'leave') members.departAfter(n, waiting.keys, ctx)
  }

  function onRequestTimeout(n: ChordState, request: number, ctx: ChordContext): void {
    const waiting = endDhtRequest(n, request, ctx)
    if (waiting?.for === 'hop') lookup.onHopTimeout(n, waiting, ctx)
    else if (waiting?.for === 'leave') members.retryLeave(n, waiting.to, ctx)
    else if (waiting?.for === 'takeOver') members.failJoin(waiting.to, ctx)
    else if (waiting !== undefined) rules.onTimeout(n, waiting, ctx)
  }

  /** Extends the timeout of a request whose receiver is alive but will reply later. */
  function onReplyDeferred(n: ChordState, request: number | undefined, from: DhtId, ctx: ChordContext): void {
    const waiting = findPendingRequest(n, request)
    if (waiting === undefined) return lookup.ignoreLateReply(from, ctx)
    ctx.cancelTimer(waiting.timer)
    // Randomize the delay, so that nodes that wait for each other in a cycle do not all give up at once.
    const delay_us = settings.timeout_us * (DEFERRED_REPLY_TIMEOUTS + ctx.choose(DEFERRED_REPLY_TIMEOUTS))
    const kind = timerKindForRequest(waiting, settings)
    const timer = ctx.setTimer({ kind: 'patience', request: request as number }, delay_us, kind)
    replaceRequestTimer(n, waiting, timer)
    ctx.note?.({ kind: 'timeoutExtended', by: from })
  }

  /**
   * Handles a received successor list. A joining node adopts it and stabilizes immediately; otherwise it is part of
   * maintenance.
   */
  function onSuccessorList(
    n: ChordState,
    message: Extract<ChordMessage, { kind: 'successors' }>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    const waiting = findPendingRequest(n, message.request)
    if (waiting?.for !== 'takeOver') return rules.onSuccessorListReply(n, message, from, ctx)
    endDhtRequest(n, message.request, ctx)
    members.adoptSuccessorList(n, from, message.successors, ctx)
    rules.stabilize(n, ctx)
    periodic.start(n, ctx)
  }

  function onDeferredReplyTimeout(n: ChordState, request: number, ctx: ChordContext): void {
    const waiting = endDhtRequest(n, request, ctx)
    if (waiting !== undefined) corrected?.abandon(n, waiting, ctx)
  }

  function runMaintenance(
    n: ChordState,
    subject: 'stabilize' | 'fixFingers' | 'checkPredecessor',
    ctx: ChordContext,
  ): void {
    if (subject === 'fixFingers') return fingers.fixNext(n, ctx)
    rules[subject](n, ctx)
    // The paper's stabilize does not copy the successor list, so run Zave's reconcile together with it.
    if (subject === 'stabilize' && settings.variant === 'paper') rules.reconcile(n, ctx)
  }

  return {
    onCommand(n, command, ctx) {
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
          return fingers.fixAll(n, ctx)
        case 'start':
          return periodic.start(n, ctx)
        case 'leave':
          return members.leave(n, ctx)
        default:
          return lookup.startUserQuery(n, command, ctx)
      }
    },

    onMessage(n, message, sender, ctx) {
      const from = sender as DhtId
      if (n.successor === null && settings.waits && MEMBER_ONLY_MESSAGES.has(message.kind))
        return ctx.note?.({ kind: 'ignoredBeforeJoin', message })
      switch (message.kind) {
        case 'query':
          return lookup.onQuery(n, message, from, ctx)
        case 'answer':
          return lookup.onAnswer(n, message, ctx)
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
          return rules.pong(from, message.request, ctx)
        case 'ack':
          return onTransferAcknowledged(n, lookup.onAck(n, message, from, ctx), ctx)
        case 'wait':
          return onReplyDeferred(n, message.request, from, ctx)
        case 'ask':
          return lookup.onNextHopRequest(n, message, from, ctx)
        case 'next':
          return lookup.onNextHopReply(n, message, from, ctx)
        case 'failed':
          return lookup.onFailed(n, message, from, ctx)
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

    onTimer(n, timer, ctx) {
      switch (timer.kind) {
        case 'timeout':
          return onRequestTimeout(n, timer.request, ctx)
        case 'patience':
          return onDeferredReplyTimeout(n, timer.request, ctx)
        case 'unanswered':
          return lookup.onOperationTimeout(n, timer.operation, ctx)
        default:
          periodic.reschedule(timer.kind, ctx)
          if (n.successor !== null) runMaintenance(n, timer.kind, ctx)
      }
    },

    onRecover(n, ctx) {
      clearChordRequests(n)
      if (n.periodic) n.periodic = false
      periodic.start(n, ctx)
    },
  }
}
