import { callSegment, changeSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { type Id, inOpen } from '../dht/identifiers.ts'
import { endWait, idOf } from '../dht/requests.ts'
import { awaitedIf, isAwaitedContext } from './awaitedMaintenance.ts'
import type { MaintenanceRules } from './maintenance.ts'
import { type ChordState, type Deferred, formatList, listOfNodes, type Waiting } from './messages.ts'
import { milestones, successorChanged } from './milestones.ts'
import { type ChordContext, expectAnswer, isWaitingFor } from './requests.ts'
import type { ChordSettings } from './settings.ts'
import { setSuccessors, successorsOf } from './state.ts'
import { replicateOwned } from './storage.ts'

/** The requests of the two phases of stabilize. */
const STABILIZE_REQUESTS: readonly Waiting['for'][] = ['stabilize', 'better']

export interface CorrectedRules extends MaintenanceRules {
  /**
   * Whether the node is in the middle of stabilize. If so, it must `defer` requests for its state until it has
   * finished.
   */
  isBusy(n: ChordState): boolean
  defer(n: ChordState, question: Deferred, ctx: ChordContext): void
  /** Removes the entries before `successor` from the successor list, because they did not answer a query. */
  dropUntil(n: ChordState, successor: Id, ctx: ChordContext): void
  /** Abandons an unanswered request without concluding that its receiver is dead. */
  abandon(n: ChordState, waiting: Waiting, ctx: ChordContext): void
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
export function correctedMaintenance(
  rules: MaintenanceRules,
  settings: ChordSettings,
  resumeJoin: (n: ChordState, joining: Id, ctx: ChordContext) => void,
): CorrectedRules {
  const { successors: length, size } = settings
  const notifies = settings.code.has('stabilize.notify')
  const looksForDead = settings.code.has('rectify.query')
  const routine = settings.periods === undefined ? {} : ({ routine: true } as const)

  const isBusy = (n: ChordState) => isWaitingFor(n, STABILIZE_REQUESTS)

  /** Stabilize from the successor: requests the successor's list and predecessor. */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (isAwaitedContext(ctx)) cancelStabilize(n, ctx)
    if (n.successor === null || isBusy(n)) {
      const why = n.successor === null ? 'it has no successor' : 'it is still waiting for a reply to an earlier request'
      ctx.explain?.({
        line: 'sfs.query',
        says: say`Node ${nodeSegment(ctx.self)} cannot run stabilize(), because ${why}`,
      })
      return
    }
    ctx.announce?.({ says: say`Node ${nodeSegment(ctx.self)} runs stabilize()`, ...routine })
    query(n, n.successor, 0, ctx)
  }

  /** An action restarts a stabilize in progress, because the script cannot wait for one that runs in the background. */
  function cancelStabilize(n: ChordState, ctx: ChordContext): void {
    const pending = n.waiting?.find((waiting) => STABILIZE_REQUESTS.includes(waiting.for))
    endWait(n, pending?.request, ctx)
  }

  function query(n: ChordState, successor: Id, tries: number, ctx: ChordContext): void {
    const request = expectAnswer(n, successor, { for: 'stabilize', tries }, settings, ctx)
    ctx.send(successor, { kind: 'askPredecessor', request })
    ctx.explain?.({
      line: 'sfs.query',
      sends: say`asks its successor, node ${nodeSegment(successor)}, to send its predecessor and its successor list`,
    })
  }

  const predecessorTold: MaintenanceRules['predecessorTold'] = (n, message, from, ctx) => {
    if (endWait(n, message.request, ctx) === undefined) return
    const x = message.predecessor
    adoptList(n, [from, ...(message.successors ?? [])], 'sfs.copy', ctx)
    const closer = x !== null && inOpen(x, idOf(ctx), from)
    ctx.explain?.({ line: 'sfs.if', value: `${x ?? 'nil'} ∈ (${ctx.self}, ${from})`, outcome: closer })
    if (!closer) return finish(n, ctx)
    const request = expectAnswer(n, x, { for: 'better' }, settings, ctx)
    ctx.send(x, { kind: 'askSuccessors', request })
    ctx.explain?.({
      line: 'sfp.query',
      says: say`It learns of a closer successor, node ${nodeSegment(x)}`,
      sends: say`first asks node ${nodeSegment(x)} for a successor list`,
    })
  }

  /** Stabilize from the successor's predecessor: that node has replied, so it becomes the new successor. */
  const successorsTold: MaintenanceRules['successorsTold'] = (n, message, from, ctx) => {
    if (endWait(n, message.request, ctx) === undefined) return
    adoptList(n, [from, ...message.successors], 'sfp.adopt', ctx)
    finish(n, ctx)
  }

  /** Replaces the successor list with `list`, truncated to the configured length. */
  function adoptList(n: ChordState, list: readonly Id[], line: string, ctx: ChordContext): void {
    const before = successorsOf(n)
    setSuccessors(n, list, length)
    const after = successorsOf(n)
    const changed = after.some((id, i) => id !== before[i])
    const adopted = after[0] !== before[0]
    ctx.announce?.({
      line,
      value: listOfNodes(after),
      says: changed
        ? say`Node ${nodeSegment(ctx.self)} changes its successor list ${changeSegment(`to ${formatList(after)}`)}`
        : say`Node ${nodeSegment(ctx.self)} keeps its successor list ${formatList(after)}`,
      ...(adopted ? { milestone: successorChanged(idOf(ctx), after[0] as Id) } : {}),
      ...(changed ? {} : routine),
    })
    if (changed) replicateOwned(n, settings, ctx)
  }

  /** Ends stabilize: notifies the successor, and answers the deferred requests. */
  function finish(n: ChordState, ctx: ChordContext): void {
    const successor = n.successor as Id
    if (notifies) {
      ctx.send(successor, { kind: 'notify', node: idOf(ctx) })
      ctx.explain?.({
        line: 'stabilize.notify',
        value: `${successor}.rectify(${ctx.self})`,
        sends: say`sends ${callSegment(`notify(${ctx.self})`)} to announce itself to node ${nodeSegment(successor)}`,
      })
    }
    answerDeferred(n, ctx)
  }

  function answerDeferred(n: ChordState, ctx: ChordContext): void {
    const waiting = n.deferred
    if (waiting === undefined || waiting.length === 0) return
    n.deferred = []
    for (const { from, about, request, isAwaited } of waiting) {
      // A reply belongs to the operation that sent the request, not to the operation that has just ended.
      const answering = awaitedIf(isAwaited, ctx)
      if (about === 'predecessor') rules.tellPredecessor(n, from, request, answering)
      else if (about === 'successors') rules.tellSuccessors(n, from, request, answering)
      else resumeJoin(n, from, answering)
    }
  }

  function defer(n: ChordState, question: Deferred, ctx: ChordContext): void {
    const deferred = isAwaitedContext(ctx) ? { ...question, isAwaited: true } : question
    n.deferred = [...(n.deferred ?? []).map((one) => ({ ...one })), deferred]
    ctx.explain?.({
      line: 'defer.wait',
      says: say`Node ${nodeSegment(ctx.self)} is still waiting for a reply to its own request, so it will answer node ${nodeSegment(question.from)} later`,
    })
    if (question.request === undefined) return
    ctx.send(question.from, { kind: 'wait', request: question.request })
    ctx.explain?.({ sends: say`asks node ${nodeSegment(question.from)} to wait` })
  }

  function abandon(n: ChordState, waiting: Waiting, ctx: ChordContext): void {
    ctx.explain?.({
      says: say`Node ${nodeSegment(ctx.self)} stops waiting for node ${nodeSegment(waiting.to)} and will try again later`,
    })
    answerDeferred(n, ctx)
  }

  const tellPredecessor: MaintenanceRules['tellPredecessor'] = (n, to, request, ctx) => {
    if (isBusy(n) && to !== ctx.self) defer(n, { from: to, about: 'predecessor', request }, ctx)
    else rules.tellPredecessor(n, to, request, ctx)
  }

  const tellSuccessors: MaintenanceRules['tellSuccessors'] = (n, to, request, ctx) => {
    if (isBusy(n) && to !== ctx.self) defer(n, { from: to, about: 'successors', request }, ctx)
    else rules.tellSuccessors(n, to, request, ctx)
  }

  /** Rectify: adopts the candidate as predecessor if it is closer, or if the current predecessor is dead. */
  function rectify(n: ChordState, candidate: Id, ctx: ChordContext): void {
    const old = n.predecessor
    const closer = old === null || inOpen(candidate, old, idOf(ctx))
    ctx.explain?.({
      line: 'rectify.if',
      value: `${candidate} ∈ (${old ?? 'nil'}, ${ctx.self})`,
      outcome: closer,
    })
    if (closer) return rules.adoptPredecessor(n, candidate, ctx)
    if (old === candidate || old === ctx.self || !looksForDead) {
      ctx.announce?.({
        says: say`Node ${nodeSegment(ctx.self)} keeps node ${nodeSegment(old)} as its predecessor, because the notify message did not come from a closer node`,
        ...routine,
      })
      return
    }
    rules.ping(n, old, { for: 'rectify', candidate }, ctx)
    ctx.explain?.({
      line: 'rectify.query',
      says: say`Node ${nodeSegment(ctx.self)} will accept node ${nodeSegment(candidate)} as its predecessor only if the current one, node ${nodeSegment(old)}, is dead`,
      sends: say`pings node ${nodeSegment(old)} to find out`,
    })
  }

  function timedOut(n: ChordState, waiting: Waiting, ctx: ChordContext): void {
    const { to } = waiting
    const says = say`Node ${nodeSegment(ctx.self)} gets no reply from node ${nodeSegment(to)}`
    switch (waiting.for) {
      case 'stabilize':
        return dropSuccessor(n, waiting.tries + 1, ctx)
      case 'better':
        ctx.explain?.({ line: 'sfp.query', says: say`${says}, so it keeps its current successor` })
        return finish(n, ctx)
      case 'rectify':
        if (n.predecessor !== to) {
          ctx.explain?.({
            says: say`${says}, but that node is no longer its predecessor, so nothing changes`,
          })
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
    const list = successorsOf(n)
    const next = dropHead(n)
    ctx.announce?.({
      line: 'sfs.dead',
      value: listOfNodes(next),
      says: say`Node ${nodeSegment(ctx.self)} gets no reply from node ${nodeSegment(list[0] as Id)}, so its successor list ${changeSegment(`becomes ${formatList(next)}`)}`,
      milestone: milestones.drop(idOf(ctx), list[0] as Id),
    })
    // If the list contains a live node, it is found within `length` tries. Further tries could not succeed.
    if (tries < length) query(n, next[0] as Id, tries, ctx)
    else answerDeferred(n, ctx)
  }

  function dropHead(n: ChordState): Id[] {
    const list = successorsOf(n)
    const artificial = ((list[list.length - 1] as Id) + 1) % size
    const next = [...list.slice(1), artificial]
    setSuccessors(n, next, length)
    return next
  }

  function dropUntil(n: ChordState, successor: Id, ctx: ChordContext): void {
    const before = successorsOf(n)
    const dead = before.indexOf(successor)
    if (dead <= 0) return
    for (let i = 0; i < dead; i++) dropHead(n)
    ctx.explain?.({
      line: 'sfs.dead',
      says: say`Node ${nodeSegment(ctx.self)} removes dead nodes from its successor list, which ${changeSegment(`becomes ${formatList(successorsOf(n))}`)}`,
    })
  }

  const isDone = (what: string) => (_: ChordState, ctx: ChordContext) => {
    ctx.announce?.({
      says: say`Node ${nodeSegment(ctx.self)} skips ${what}, because in the corrected protocol stabilize() does this work`,
      ...routine,
    })
  }

  return {
    ...rules,
    stabilize,
    reconcile: isDone('reconcile()'),
    update: isDone('update()'),
    checkPredecessor: isDone('check_predecessor()'),
    tellPredecessor,
    tellSuccessors,
    predecessorTold,
    successorsTold,
    notify: rectify,
    timedOut,
    isBusy,
    defer,
    dropUntil,
    abandon,
  }
}
