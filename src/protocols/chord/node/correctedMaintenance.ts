import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import {
  type ChordState,
  type DeferredChordRequest,
  formatNodeIds,
  formatSuccessorList,
  type PendingChordRequest,
} from '../messages.ts'
import { chordMilestones, successorChangedMilestone } from '../narration/milestones.ts'
import type { ChordSettings } from '../settings.ts'
import { setSuccessorList, successorListOf } from '../state.ts'
import { isManualMaintenanceContext, markContextAsAwaitedIf } from './awaitedMaintenance.ts'
import { beginChordRequest, type ChordContext, hasPendingChordRequest } from './requests.ts'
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
  const routine = settings.periods === undefined ? {} : ({ routine: true } as const)

  const isBusy = (n: ChordState) => hasPendingChordRequest(n, STABILIZE_REQUESTS)

  /** Stabilize from the successor: requests the successor's list and predecessor. */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (isManualMaintenanceContext(ctx)) cancelStabilize(n, ctx)
    if (n.successor === null || isBusy(n)) {
      const why = n.successor === null ? 'it has no successor' : 'it is still waiting for a reply to an earlier request'
      ctx.explain?.({
        line: 'sfs.query',
        says: say`Node ${nodeInSentence(ctx.self)} cannot run stabilize(), because ${why}`,
      })
      return
    }
    ctx.announce?.({ says: say`Node ${nodeInSentence(ctx.self)} runs stabilize()`, ...routine })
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
    ctx.explain?.({
      line: 'sfs.query',
      sends: say`asks its successor, node ${nodeInSentence(successor)}, to send its predecessor and its successor list`,
    })
  }

  const onPredecessorReply: ChordMaintenanceRules['onPredecessorReply'] = (n, message, from, ctx) => {
    if (endDhtRequest(n, message.request, ctx) === undefined) return
    const x = message.predecessor
    adoptList(n, [from, ...(message.successors ?? [])], 'sfs.copy', ctx)
    const closer = x !== null && inOpenInterval(x, dhtIdOfCurrentNode(ctx), from)
    ctx.explain?.({ line: 'sfs.if', value: `${x ?? 'nil'} ∈ (${ctx.self}, ${from})`, outcome: closer })
    if (!closer) return finish(n, ctx)
    const request = beginChordRequest(n, x, { for: 'better' }, settings, ctx)
    ctx.send(x, { kind: 'askSuccessors', request })
    ctx.explain?.({
      line: 'sfp.query',
      says: say`It learns of a closer successor, node ${nodeInSentence(x)}`,
      sends: say`first asks node ${nodeInSentence(x)} for a successor list`,
    })
  }

  /**
   * The second phase of stabilize. The successor's predecessor has sent its list, so it is alive and becomes the new
   * successor.
   */
  const onSuccessorListReply: ChordMaintenanceRules['onSuccessorListReply'] = (n, message, from, ctx) => {
    if (endDhtRequest(n, message.request, ctx) === undefined) return
    adoptList(n, [from, ...message.successors], 'sfp.adopt', ctx)
    finish(n, ctx)
  }

  /** Replaces the successor list with `list`, truncated to the configured length. */
  function adoptList(n: ChordState, list: readonly DhtId[], line: string, ctx: ChordContext): void {
    const before = successorListOf(n)
    setSuccessorList(n, list, length)
    const after = successorListOf(n)
    const changed = after.some((id, i) => id !== before[i])
    const adopted = after[0] !== before[0]
    ctx.announce?.({
      line,
      value: formatNodeIds(after),
      says: changed
        ? say`Node ${nodeInSentence(ctx.self)} changes its successor list ${changedValueInSentence(`to ${formatSuccessorList(after)}`)}`
        : say`Node ${nodeInSentence(ctx.self)} keeps its successor list ${formatSuccessorList(after)}`,
      ...(adopted ? { milestone: successorChangedMilestone(dhtIdOfCurrentNode(ctx), after[0] as DhtId) } : {}),
      ...(changed ? {} : routine),
    })
    if (changed) replicateOwnedKeys(n, settings, ctx)
  }

  /** Ends stabilize: notifies the successor, and answers the deferred requests. */
  function finish(n: ChordState, ctx: ChordContext): void {
    const successor = n.successor as DhtId
    if (notifies) {
      ctx.send(successor, { kind: 'notify', node: dhtIdOfCurrentNode(ctx) })
      ctx.explain?.({
        line: 'stabilize.notify',
        value: `${successor}.rectify(${ctx.self})`,
        sends: say`sends ${messageInSentence(`notify(${ctx.self})`)} to announce itself to node ${nodeInSentence(successor)}`,
      })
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
    const deferred = isManualMaintenanceContext(ctx) ? { ...question, isAwaited: true } : question
    n.deferred = [...(n.deferred ?? []).map((item) => ({ ...item })), deferred]
    ctx.explain?.({
      line: 'defer.wait',
      says: say`Node ${nodeInSentence(ctx.self)} is still waiting for a reply to its own request, so it will answer node ${nodeInSentence(question.from)} later`,
    })
    if (question.request === undefined) return
    ctx.send(question.from, { kind: 'wait', request: question.request })
    ctx.explain?.({ sends: say`asks node ${nodeInSentence(question.from)} to wait` })
  }

  function abandon(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    ctx.explain?.({
      says: say`Node ${nodeInSentence(ctx.self)} stops waiting for node ${nodeInSentence(waiting.to)} and will try again later`,
    })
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
    const old = n.predecessor
    const closer = old === null || inOpenInterval(candidate, old, dhtIdOfCurrentNode(ctx))
    ctx.explain?.({ line: 'rectify.if', value: `${candidate} ∈ (${old ?? 'nil'}, ${ctx.self})`, outcome: closer })
    if (closer) return rules.adoptPredecessor(n, candidate, ctx)
    if (old === candidate || old === ctx.self || !checksPredecessor) {
      ctx.announce?.({
        says: say`Node ${nodeInSentence(ctx.self)} keeps node ${nodeInSentence(old)} as its predecessor, because the notify message did not come from a closer node`,
        ...routine,
      })
      return
    }
    rules.ping(n, old, { for: 'rectify', candidate }, ctx)
    ctx.explain?.({
      line: 'rectify.query',
      says: say`Node ${nodeInSentence(ctx.self)} will accept node ${nodeInSentence(candidate)} as its predecessor only if the current one, node ${nodeInSentence(old)}, is dead`,
      sends: say`pings node ${nodeInSentence(old)} to find out`,
    })
  }

  function onTimeout(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    const { to } = waiting
    const says = say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(to)}`
    switch (waiting.for) {
      case 'stabilize':
        return dropSuccessor(n, waiting.tries + 1, ctx)
      case 'better':
        ctx.explain?.({ line: 'sfp.query', says: say`${says}, so it keeps its current successor` })
        return finish(n, ctx)
      case 'rectify':
        if (n.predecessor !== to) {
          ctx.explain?.({ says: say`${says}, but that node is no longer its predecessor, so nothing changes` })
          return
        }
        ctx.explain?.({ line: 'rectify.dead', says })
        return rules.adoptPredecessor(n, waiting.candidate, ctx, true)
      default:
        ctx.explain?.({ says })
    }
  }

  /** Removes the dead successor, and appends an artificial entry to keep the list full. */
  function dropSuccessor(n: ChordState, tries: number, ctx: ChordContext): void {
    const list = successorListOf(n)
    const next = dropHead(n)
    ctx.announce?.({
      line: 'sfs.dead',
      value: formatNodeIds(next),
      says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(list[0] as DhtId)}, so its successor list ${changedValueInSentence(`becomes ${formatSuccessorList(next)}`)}`,
      milestone: chordMilestones.drop(dhtIdOfCurrentNode(ctx), list[0] as DhtId),
    })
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
    ctx.explain?.({
      line: 'sfs.dead',
      says: say`Node ${nodeInSentence(ctx.self)} removes dead nodes from its successor list, which ${changedValueInSentence(`becomes ${formatSuccessorList(successorListOf(n))}`)}`,
    })
  }

  const skipProcedure = (procedure: string) => (_: ChordState, ctx: ChordContext) => {
    ctx.announce?.({
      says: say`Node ${nodeInSentence(ctx.self)} skips ${procedure}, because in the corrected protocol stabilize() does this work`,
      ...routine,
    })
  }

  return {
    ...rules,
    stabilize,
    reconcile: skipProcedure('reconcile()'),
    update: skipProcedure('update()'),
    checkPredecessor: skipProcedure('check_predecessor()'),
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
