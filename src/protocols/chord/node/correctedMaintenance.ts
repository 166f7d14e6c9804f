import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext } from '../facts.ts'
import type {
  ChordMaintenanceProcedure,
  ChordRequestWithDeferredReply,
  ChordState,
  PendingChordRequest,
} from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { setSuccessorList, successorListOf } from '../state.ts'
import { contextWithAwaitedFlag, isManualMaintenanceContext } from './awaitedMaintenance.ts'
import { beginChordRequest, hasPendingChordRequest } from './requests.ts'
import type { ChordMaintenanceHandlers } from './stabilization.ts'
import { replicateOwnedKeys } from './storage.ts'

/**
 * The kinds of request that stabilize sends: first to the successor, then to a possibly closer (`better`) successor.
 */
const STABILIZE_REQUESTS: readonly PendingChordRequest['for'][] = ['stabilize', 'better']

export type ZaveMaintenanceRules = ReturnType<typeof createZaveMaintenanceRules>

/**
 * The maintenance that Zave proves correct ("Reasoning about identifier spaces: how to make Chord correct", 2017):
 * stabilize from the successor, stabilize from its predecessor, and rectify. Successor lists are always full: when a
 * dead node is removed, an artificial entry is appended. A node reads another node's list before adopting that node, so
 * it never adopts a dead node.
 *
 * While a node waits for another node's state, it defers requests for its own state. This makes reading and updating a
 * list appear atomic.
 */
export function createZaveMaintenanceRules(
  rules: ChordMaintenanceHandlers,
  settings: ChordSettings,
  resumeJoin: (n: ChordState, joining: DhtId, ctx: ChordContext) => void,
) {
  const { successors: length, size } = settings
  const notifies = settings.code.has('stabilize.notify')
  const checksPredecessor = settings.code.has('rectify.query')
  const isPeriodic = settings.periods !== undefined

  /**
   * Whether the node is in the middle of stabilize. If so, it must defer requests for its state until it has finished.
   */
  const isBusy = (n: ChordState) => hasPendingChordRequest(n, STABILIZE_REQUESTS)

  /** `n.stabilizeFromSuccessor()`: asks the successor for its successor list and its predecessor. */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (isManualMaintenanceContext(ctx)) cancelStabilize(n, ctx)
    if (n.successor === null || !isBusy(n)) rules.stabilize(n, ctx)
    else ctx.note?.({ kind: 'stabilizeRefused', reason: 'busy', isCorrected: true })
  }

  /**
   * Cancels a stabilize in progress, so that a scenario action can start a new one. The scenario can wait only for a
   * stabilize that one of its own actions started.
   */
  function cancelStabilize(n: ChordState, ctx: ChordContext): void {
    const pending = n.waiting?.find((waiting) => STABILIZE_REQUESTS.includes(waiting.for))
    endDhtRequest(n, pending?.request, ctx)
  }

  const onPredecessorReply: typeof rules.onPredecessorReply = (n, message, from, ctx) => {
    if (endDhtRequest(n, message.request, ctx) === undefined) return
    const x = message.predecessor
    adoptList(n, [from, ...(message.successors ?? [])], 'successor', ctx)
    const isCloser = x !== null && inOpenInterval(x, ctx.self, from)
    ctx.note?.({ kind: 'closerSuccessorTested', x, successor: from, isCloser })
    if (!isCloser) return finish(n, ctx)
    const request = beginChordRequest(n, x, { for: 'better' }, settings, ctx)
    ctx.send(x, { kind: 'askSuccessors', request })
  }

  /**
   * `n.stabilizeFromPredecessor(x)`, the second phase of stabilize. Node x, the successor's predecessor, has sent its
   * successor list. The reply proves that x is alive, so x becomes the new successor.
   */
  const onSuccessorListReply: typeof rules.onSuccessorListReply = (n, message, from, ctx) => {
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
      ctx.send(successor, { kind: 'notify', node: ctx.self })
      ctx.note?.({ kind: 'rectifyRequested', successor })
    }
    answerDeferred(n, ctx)
  }

  function answerDeferred(n: ChordState, ctx: ChordContext): void {
    const waiting = n.deferred
    if (!waiting?.length) return
    n.deferred = []
    for (const { from, about, request, isAwaited } of waiting) {
      // The reply takes `isAwaited` from the deferred request, not from the stabilize that has just ended. So the
      // scenario's next action waits for the reply only if it was waiting for the request.
      const answering = contextWithAwaitedFlag(isAwaited, ctx)
      if (about === 'predecessor') rules.sendPredecessor(n, from, request, answering)
      else if (about === 'successors') rules.sendSuccessorList(n, from, request, answering)
      else resumeJoin(n, from, answering)
    }
  }

  function defer(n: ChordState, question: ChordRequestWithDeferredReply, ctx: ChordContext): void {
    const { from, request } = question
    const deferred = isManualMaintenanceContext(ctx) ? { ...question, isAwaited: true } : question
    n.deferred = [...(n.deferred ?? []).map((item) => ({ ...item })), deferred]
    ctx.note?.({ kind: 'replyDeferred', to: from, isAskedToWait: request !== undefined })
    if (request !== undefined) ctx.send(from, { kind: 'wait', request })
  }

  /** Gives up an unanswered request without concluding that its receiver is dead. */
  function abandon(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    ctx.note?.({ kind: 'requestAbandoned', to: waiting.to })
    answerDeferred(n, ctx)
  }

  /**
   * Returns a handler for requests about this node's pointers. During stabilize it defers them, and otherwise it calls
   * `reply`.
   */
  function deferIfBusy(
    about: ChordRequestWithDeferredReply['about'],
    reply: ChordMaintenanceHandlers['sendPredecessor'],
  ): typeof reply {
    return (n, from, request, ctx) =>
      isBusy(n) && from !== ctx.self ? defer(n, { from, about, request }, ctx) : reply(n, from, request, ctx)
  }

  /**
   * `n.rectify(n′)`, which replaces notify: adopts the candidate as predecessor if it is closer, or if the current
   * predecessor is dead.
   */
  function rectify(n: ChordState, candidate: DhtId, ctx: ChordContext): void {
    const { predecessor } = n
    const isCloser = predecessor === null || inOpenInterval(candidate, predecessor, ctx.self)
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
    if (tries < length) rules.requestPredecessor(n, next[0] as DhtId, tries, ctx)
    else answerDeferred(n, ctx)
  }

  function dropHead(n: ChordState): DhtId[] {
    const list = successorListOf(n)
    const artificial = ((list.at(-1) as DhtId) + 1) % size
    const next = [...list.slice(1), artificial]
    setSuccessorList(n, next, length)
    return next
  }

  /** Removes the entries before `successor` from the successor list, because they did not answer a query. */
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
    sendPredecessor: deferIfBusy('predecessor', rules.sendPredecessor),
    sendSuccessorList: deferIfBusy('successors', rules.sendSuccessorList),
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
