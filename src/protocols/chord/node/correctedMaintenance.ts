import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext } from '../facts.ts'
import type { ChordMaintenanceProcedure, ChordState, DeferredChordRequest, PendingChordRequest } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { setSuccessorList, successorListOf } from '../state.ts'
import { isManualMaintenanceContext, markContextAsAwaitedIf } from './awaitedMaintenance.ts'
import { beginChordRequest, hasPendingChordRequest } from './requests.ts'
import type { ChordMaintenanceRules } from './stabilization.ts'
import { replicateOwnedKeys } from './storage.ts'

/** The requests of the two phases of stabilize. */
const STABILIZE_REQUESTS: readonly PendingChordRequest['for'][] = ['stabilize', 'better']

export interface CorrectedMaintenanceRules extends ChordMaintenanceRules {
  /**
   * Whether the node is in the middle of stabilize. If so, it must `defer` requests for its state until it has
   * finished.
   */
  isBusy(n: ChordState): boolean
  defer(n: ChordState, question: DeferredChordRequest, ctx: ChordContext): void
  /** Removes the entries before `successor` from the successor list, because they did not answer a query. */
  dropUntil(n: ChordState, successor: DhtId, ctx: ChordContext): void
  /** Abandons an unanswered request without concluding that its receiver is dead. */
  abandon(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void
}

/**
 * The maintenance that Zave proves correct ("Reasoning about identifier spaces: how to make Chord correct", 2017):
 * stabilize from the successor, stabilize from its predecessor, and rectify. Successor lists are always full: when a
 * dead node is removed, an artificial entry is appended. A node reads another node's list before adopting that node, so
 * it never adopts a dead node.
 *
 * While a node waits for another node's state, it defers requests for its own state. This makes reading and updating a
 * list appear atomic.
 */
export function createCorrectedMaintenanceRules(
  rules: ChordMaintenanceRules,
  settings: ChordSettings,
  resumeJoin: (n: ChordState, joining: DhtId, ctx: ChordContext) => void,
): CorrectedMaintenanceRules {
  const { successors: length, size } = settings
  const notifies = settings.code.has('stabilize.notify')
  const checksPredecessor = settings.code.has('rectify.query')
  const isPeriodic = settings.periods !== undefined

  const isBusy = (n: ChordState) => hasPendingChordRequest(n, STABILIZE_REQUESTS)

  /** Stabilize from the successor: requests the successor's list and predecessor. */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (isManualMaintenanceContext(ctx)) cancelStabilize(n, ctx)
    if (n.successor === null || isBusy(n))
      return ctx.note?.({
        kind: 'stabilizeRefused',
        reason: n.successor === null ? 'noSuccessor' : 'busy',
        isCorrected: true,
      })
    ctx.note?.({ kind: 'procedureStarted', procedure: 'stabilize', isPeriodic })
    query(n, n.successor, 0, ctx)
  }

  /**
   * Cancels a stabilize in progress, so that a scenario action can start a new one. The scenario can wait only for a
   * stabilize that one of its own actions started.
   */
  function cancelStabilize(n: ChordState, ctx: ChordContext): void {
    const pending = n.waiting?.find((waiting) => STABILIZE_REQUESTS.includes(waiting.for))
    endDhtRequest(n, pending?.request, ctx)
  }

  function query(n: ChordState, successor: DhtId, tries: number, ctx: ChordContext): void {
    const request = beginChordRequest(n, successor, { for: 'stabilize', tries }, settings, ctx)
    ctx.send(successor, { kind: 'askPredecessor', request })
    ctx.note?.({ kind: 'predecessorRequested', successor, isCorrected: true })
  }

  const onPredecessorReply: ChordMaintenanceRules['onPredecessorReply'] = (n, message, from, ctx) => {
    if (endDhtRequest(n, message.request, ctx) === undefined) return
    const x = message.predecessor
    adoptList(n, [from, ...(message.successors ?? [])], 'successor', ctx)
    const isCloser = x !== null && inOpenInterval(x, dhtIdOfCurrentNode(ctx), from)
    ctx.note?.({ kind: 'closerSuccessorTested', x, successor: from, isCloser })
    if (!isCloser) return finish(n, ctx)
    const request = beginChordRequest(n, x, { for: 'better' }, settings, ctx)
    ctx.send(x, { kind: 'askSuccessors', request })
  }

  /**
   * The second phase of stabilize. The successor's predecessor has sent its list, so it is alive and becomes the new
   * successor.
   */
  const onSuccessorListReply: ChordMaintenanceRules['onSuccessorListReply'] = (n, message, from, ctx) => {
    if (endDhtRequest(n, message.request, ctx) === undefined) return
    adoptList(n, [from, ...message.successors], 'closerSuccessor', ctx)
    finish(n, ctx)
  }

  /** Replaces the successor list with `list`, truncated to the configured length. */
  function adoptList(
    n: ChordState,
    list: readonly DhtId[],
    source: 'successor' | 'closerSuccessor',
    ctx: ChordContext,
  ): void {
    const before = successorListOf(n)
    setSuccessorList(n, list, length)
    const after = successorListOf(n)
    const isChanged = after.some((id, i) => id !== before[i])
    const isSuccessorChanged = after[0] !== before[0]
    ctx.note?.({ kind: 'successorListAdopted', source, list: after, isChanged, isSuccessorChanged, isPeriodic })
    if (isChanged) replicateOwnedKeys(n, settings, ctx)
  }

  /** Ends stabilize: notifies the successor, and answers the deferred requests. */
  function finish(n: ChordState, ctx: ChordContext): void {
    const successor = n.successor as DhtId
    if (notifies) {
      ctx.send(successor, { kind: 'notify', node: dhtIdOfCurrentNode(ctx) })
      ctx.note?.({ kind: 'rectifyRequested', successor })
    }
    answerDeferred(n, ctx)
  }

  function answerDeferred(n: ChordState, ctx: ChordContext): void {
    const waiting = n.deferred
    if (waiting === undefined || waiting.length === 0) return
    n.deferred = []
    for (const { from, about, request, isAwaited } of waiting) {
      // The scenario waits for this reply only if it was waiting for the deferred request. Whether it waited for the
      // stabilize that has just ended does not matter.
      const answering = markContextAsAwaitedIf(isAwaited, ctx)
      if (about === 'predecessor') rules.sendPredecessor(n, from, request, answering)
      else if (about === 'successors') rules.sendSuccessorList(n, from, request, answering)
      else resumeJoin(n, from, answering)
    }
  }

  function defer(n: ChordState, question: DeferredChordRequest, ctx: ChordContext): void {
    const { from, request } = question
    const deferred = isManualMaintenanceContext(ctx) ? { ...question, isAwaited: true } : question
    n.deferred = [...(n.deferred ?? []).map((item) => ({ ...item })), deferred]
    ctx.note?.({ kind: 'replyDeferred', to: from, isAskedToWait: request !== undefined })
    if (request !== undefined) ctx.send(from, { kind: 'wait', request })
  }

  function abandon(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    ctx.note?.({ kind: 'requestAbandoned', to: waiting.to })
    answerDeferred(n, ctx)
  }

  const sendPredecessor: ChordMaintenanceRules['sendPredecessor'] = (n, to, request, ctx) => {
    if (isBusy(n) && to !== ctx.self) defer(n, { from: to, about: 'predecessor', request }, ctx)
    else rules.sendPredecessor(n, to, request, ctx)
  }

  const sendSuccessorList: ChordMaintenanceRules['sendSuccessorList'] = (n, to, request, ctx) => {
    if (isBusy(n) && to !== ctx.self) defer(n, { from: to, about: 'successors', request }, ctx)
    else rules.sendSuccessorList(n, to, request, ctx)
  }

  /** Rectify: adopts the candidate as predecessor if it is closer, or if the current predecessor is dead. */
  function rectify(n: ChordState, candidate: DhtId, ctx: ChordContext): void {
    const { predecessor } = n
    const isCloser = predecessor === null || inOpenInterval(candidate, predecessor, dhtIdOfCurrentNode(ctx))
    ctx.note?.({ kind: 'candidateTested', candidate, predecessor, isCloser })
    if (isCloser) return rules.adoptPredecessor(n, candidate, ctx)
    if (predecessor === candidate || predecessor === ctx.self || !checksPredecessor)
      return ctx.note?.({ kind: 'candidateRejected', predecessor, isPeriodic })
    rules.ping(n, predecessor, { for: 'rectify', candidate }, ctx)
    ctx.note?.({ kind: 'predecessorChallenged', candidate, predecessor })
  }

  function onTimeout(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    const { to } = waiting
    switch (waiting.for) {
      case 'stabilize':
        return dropSuccessor(n, waiting.tries + 1, ctx)
      case 'better':
        ctx.note?.({ kind: 'closerSuccessorTimedOut', to })
        return finish(n, ctx)
      case 'rectify':
        if (n.predecessor !== to) return ctx.note?.({ kind: 'requestTimedOut', to, outcome: 'noLongerPredecessor' })
        ctx.note?.({ kind: 'predecessorTimedOut', to })
        return rules.adoptPredecessor(n, waiting.candidate, ctx, true)
      default:
        ctx.note?.({ kind: 'requestTimedOut', to })
    }
  }

  /** Removes the dead successor, and appends an artificial entry to keep the list full. */
  function dropSuccessor(n: ChordState, tries: number, ctx: ChordContext): void {
    const dead = n.successor as DhtId
    const next = dropHead(n)
    ctx.note?.({ kind: 'deadSuccessorRemoved', dead, list: next })
    // If the list contains a live node, it is found within `length` tries. Further tries could not succeed.
    if (tries < length) query(n, next[0] as DhtId, tries, ctx)
    else answerDeferred(n, ctx)
  }

  function dropHead(n: ChordState): DhtId[] {
    const list = successorListOf(n)
    const artificial = ((list[list.length - 1] as DhtId) + 1) % size
    const next = [...list.slice(1), artificial]
    setSuccessorList(n, next, length)
    return next
  }

  function dropUntil(n: ChordState, successor: DhtId, ctx: ChordContext): void {
    const before = successorListOf(n)
    const dead = before.indexOf(successor)
    if (dead <= 0) return
    for (let i = 0; i < dead; i++) dropHead(n)
    ctx.note?.({ kind: 'deadEntriesRemoved', list: successorListOf(n) })
  }

  const skipProcedure = (procedure: ChordMaintenanceProcedure) => (_: ChordState, ctx: ChordContext) => {
    ctx.note?.({ kind: 'procedureSkipped', procedure, reason: 'partOfStabilize', isPeriodic })
  }

  return {
    ...rules,
    stabilize,
    reconcile: skipProcedure('reconcile'),
    update: skipProcedure('update'),
    checkPredecessor: skipProcedure('checkPredecessor'),
    sendPredecessor,
    sendSuccessorList,
    onPredecessorReply,
    onSuccessorListReply,
    notify: rectify,
    onTimeout,
    isBusy,
    defer,
    dropUntil,
    abandon,
  }
}
