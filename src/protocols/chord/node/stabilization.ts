import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type { ChordContext } from '../facts.ts'
import type {
  ChordMaintenanceProcedure,
  ChordMessageOf,
  ChordRequestPurpose,
  ChordState,
  PendingChordRequest,
} from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import { setSuccessorList, successorListOf } from '../state.ts'
import { beginChordRequest } from './requests.ts'
import { replicateOwnedKeys, transferKeysToPredecessor } from './storage.ts'

/**
 * Ring maintenance as in the slides and Stoica et al. 2003: stabilize and notify (slide 14), the successor list (slide
 * 30), and failure handling.
 *
 * In the `lecture` variant, the reply to stabilize carries the successor's list. The `paper` variant follows Zave's
 * 2012 reading: stabilize replaces at most the head of the list, reconcile copies the rest, and update removes dead
 * heads.
 */
export function createChordMaintenanceHandlers(settings: ChordSettings) {
  const { variant, successors: length, waits, code } = settings
  const isPeriodic = settings.periods !== undefined
  const isCorrected = variant === 'corrected'
  const options = {
    adopts: code.has('stabilize.adopt'),
    adoptsItself: code.formOf('stabilize.if') === 'withSelf',
    copiesList: length > 1 && variant !== 'paper',
    notifies: code.has('stabilize.notify'),
    isPeriodic,
  }
  const adoptsOnlyIfNil = code.formOf('notify.if') === 'nilOnly'
  const clearsDeadPredecessor = code.has('check.nil')

  /**
   * `n.stabilize()` (slide 14; Stoica et al. 2003, figure 6). The line `x = succ.pred` needs a request and a reply, so
   * `finishStabilize` runs the remaining lines.
   */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null) return ctx.note?.({ kind: 'stabilizeRefused', reason: 'noSuccessor', isCorrected })
    ctx.note?.({ kind: 'procedureStarted', procedure: 'stabilize', isPeriodic })
    requestPredecessor(n, n.successor, 0, ctx)
  }

  /** Continues `n.stabilize()` when the successor has sent its predecessor `x` and its own successor list `rest`. */
  function finishStabilize(n: ChordState, x: DhtId | null, rest: readonly DhtId[], ctx: ChordContext): void {
    const { self } = ctx
    const { successor, backups } = n
    if (successor === null) return
    const isBetween = x !== null && (inOpenInterval(x, self, successor) || (options.adoptsItself && x === self))
    const adoptsX = isBetween && options.adopts
    if (adoptsX) n.successor = x
    if (variant !== 'paper') setSuccessorList(n, adoptsX ? [x, successor, ...rest] : [successor, ...rest], length)
    if (options.notifies) ctx.send(n.successor as DhtId, { kind: 'notify', node: self })

    const isListChanged = n.backups.some((backup, i) => backup !== backups[i])
    ctx.note?.({ kind: 'stabilized', x, successor, isBetween, isListChanged, list: successorListOf(n), options })
    if (adoptsX || isListChanged) replicateOwnedKeys(n, settings, ctx)
  }

  /**
   * `n.notify(n′)` (slide 14; Stoica et al. 2003, figure 6). Node n′, here `candidate`, believes that it is this node's
   * predecessor.
   */
  function notify(n: ChordState, candidate: DhtId, ctx: ChordContext): void {
    const { predecessor } = n
    const isCloser = predecessor === null || (!adoptsOnlyIfNil && inOpenInterval(candidate, predecessor, ctx.self))
    ctx.note?.({ kind: 'notified', candidate, predecessor, isCloser, adoptsOnlyIfNil, isPeriodic })
    if (isCloser) adoptPredecessor(n, candidate, ctx)
  }

  /**
   * Makes `candidate` the predecessor, and transfers to it the keys that it now owns.
   *
   * @param isOldDead whether the old predecessor timed out. Only the narration uses this value.
   */
  function adoptPredecessor(n: ChordState, candidate: DhtId, ctx: ChordContext, isOldDead = false): void {
    ctx.note?.({ kind: 'predecessorChanged', from: n.predecessor, to: candidate, isOldDead })
    n.predecessor = candidate
    transferKeysToPredecessor(n, candidate, settings, ctx)
    replicateOwnedKeys(n, settings, ctx)
  }

  function requestPredecessor(n: ChordState, successor: DhtId, tries: number, ctx: ChordContext): void {
    const request = waits ? beginChordRequest(n, successor, { for: 'stabilize', tries }, settings, ctx) : undefined
    ctx.send(successor, { kind: 'askPredecessor', request })
    ctx.note?.({ kind: 'predecessorRequested', successor, isCorrected })
  }

  function sendPredecessor(n: ChordState, to: DhtId, request: number | undefined, ctx: ChordContext): void {
    const { predecessor } = n
    const list = options.copiesList ? successorListOf(n).slice(0, length - 1) : undefined
    ctx.send(to, { kind: 'predecessor', predecessor, successors: list, request })
    ctx.note?.({ kind: 'predecessorSent', to, predecessor, list, isPeriodic })
  }

  /** `n.reconcile()` (Zave 2012): the successor list becomes the successor, followed by the successor's own list. */
  function reconcile(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null || length === 1) return skipProcedure('reconcile', ctx)
    ctx.note?.({ kind: 'procedureStarted', procedure: 'reconcile', isPeriodic })
    requestSuccessorList(n, n.successor, { for: 'reconcile' }, ctx)
  }

  function requestSuccessorList(
    n: ChordState,
    successor: DhtId,
    request: ChordRequestPurpose,
    ctx: ChordContext,
  ): void {
    ctx.send(successor, { kind: 'askSuccessors', request: beginChordRequest(n, successor, request, settings, ctx) })
    ctx.note?.({ kind: 'successorListRequested', successor })
  }

  function sendSuccessorList(n: ChordState, to: DhtId, request: number | undefined, ctx: ChordContext): void {
    const list = successorListOf(n)
    ctx.send(to, { kind: 'successors', successors: list, request })
    ctx.note?.({ kind: 'successorListSent', to, list, isPeriodic })
  }

  function copyList(n: ChordState, from: DhtId, successorsList: readonly DhtId[], ctx: ChordContext): void {
    if (n.successor !== from) return ctx.note?.({ kind: 'formerSuccessorIgnored', from, about: 'successors' })
    const before = successorListOf(n)
    setSuccessorList(n, [from, ...successorsList], length)
    const after = successorListOf(n)
    const isChanged = after.length !== before.length || after.some((id, i) => id !== before[i])
    ctx.note?.({ kind: 'successorListCopied', before, after, isChanged, isPeriodic })
    if (isChanged) replicateOwnedKeys(n, settings, ctx)
  }

  /** `n.update()`: removes dead successors from the start of the successor list (Zave 2012). */
  function update(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null) return skipProcedure('update', ctx)
    ctx.note?.({ kind: 'procedureStarted', procedure: 'update', isPeriodic })
    pingSuccessor(n, n.successor, ctx)
  }

  function pingSuccessor(n: ChordState, successor: DhtId, ctx: ChordContext): void {
    ping(n, successor, { for: 'update' }, ctx)
    ctx.note?.({ kind: 'successorPinged', successor })
  }

  /** `n.check_predecessor()` (Stoica et al. 2003, figure 6): pings the predecessor, and forgets it after a timeout. */
  function checkPredecessor(n: ChordState, ctx: ChordContext): void {
    if (n.predecessor === null || n.predecessor === ctx.self) return skipProcedure('checkPredecessor', ctx)
    ping(n, n.predecessor, { for: 'checkPredecessor' }, ctx)
    ctx.note?.({ kind: 'predecessorPinged', predecessor: n.predecessor, isPeriodic })
  }

  function ping(n: ChordState, to: DhtId, request: ChordRequestPurpose, ctx: ChordContext): void {
    ctx.send(to, { kind: 'ping', request: beginChordRequest(n, to, request, settings, ctx) })
  }

  /** Replaces a successor that timed out with the next entry in the list. Returns whether the successor changed. */
  function dropHead(n: ChordState, dead: DhtId, ctx: ChordContext): boolean {
    const [next, ...rest] = n.backups
    if (n.successor !== dead || next === undefined) {
      ctx.note?.({
        kind: 'requestTimedOut',
        to: dead,
        outcome: n.successor === dead ? 'noBackup' : 'noLongerSuccessor',
      })
      return false
    }
    setSuccessorList(n, [next, ...rest], length)
    ctx.note?.({ kind: 'successorDropped', dead, next })
    return true
  }

  /** Sets a predecessor that timed out to nil, until another node calls notify. */
  function dropPredecessor(n: ChordState, dead: DhtId, ctx: ChordContext): void {
    if (n.predecessor !== dead) return ctx.note?.({ kind: 'requestTimedOut', to: dead, outcome: 'noLongerPredecessor' })
    if (!clearsDeadPredecessor) return ctx.note?.({ kind: 'requestTimedOut', to: dead, outcome: 'predecessorKept' })
    n.predecessor = null
    ctx.note?.({ kind: 'predecessorDropped', dead })
  }

  function onTimeout(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    switch (waiting.for) {
      case 'stabilize':
        if (!dropHead(n, waiting.to, ctx)) return
        replicateOwnedKeys(n, settings, ctx)
        return stabilizeWithNextSuccessor(n, waiting.tries + 1, ctx)
      case 'reconcile':
        if (waiting.tries === undefined) return ctx.note?.({ kind: 'requestTimedOut', to: waiting.to })
        if (dropHead(n, waiting.to, ctx)) stabilizeWithNextSuccessor(n, waiting.tries + 1, ctx)
        return
      case 'update':
        if (dropHead(n, waiting.to, ctx)) pingSuccessor(n, n.successor as DhtId, ctx)
        return
      case 'checkPredecessor':
        return dropPredecessor(n, waiting.to, ctx)
      default:
        ctx.note?.({ kind: 'requestTimedOut', to: waiting.to })
    }
  }

  /**
   * Continues stabilize after a dead successor was removed.
   *
   * The `paper` variant first copies the new successor's list (Stoica et al. 2003, section IV-E.3). The reason is that
   * the new successor may still name the dead node as its predecessor. Stabilize would then overwrite the first list
   * entry with the dead node. Without the copied entries, the list might have no live node left.
   */
  function stabilizeWithNextSuccessor(n: ChordState, tries: number, ctx: ChordContext): void {
    const successor = n.successor as DhtId
    if (variant === 'paper' && length > 1) requestSuccessorList(n, successor, { for: 'reconcile', tries }, ctx)
    else requestPredecessor(n, successor, tries, ctx)
  }

  /** Handles the reply to `askPredecessor`. A reply that arrives after its timeout is ignored. */
  function onPredecessorReply(
    n: ChordState,
    message: ChordMessageOf<'predecessor'>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    if (message.request !== undefined && endDhtRequest(n, message.request, ctx) === undefined) return
    if (waits && from !== n.successor) return ctx.note?.({ kind: 'formerSuccessorIgnored', from, about: 'predecessor' })
    finishStabilize(n, message.predecessor, message.successors ?? [], ctx)
  }

  function onSuccessorListReply(
    n: ChordState,
    message: ChordMessageOf<'successors'>,
    from: DhtId,
    ctx: ChordContext,
  ): void {
    const waiting = endDhtRequest(n, message.request, ctx)
    if (waiting === undefined) return
    copyList(n, from, message.successors, ctx)
    if (waiting.for === 'reconcile' && waiting.tries !== undefined && n.successor !== null) {
      requestPredecessor(n, n.successor, waiting.tries, ctx)
    }
  }

  function skipProcedure(procedure: ChordMaintenanceProcedure, ctx: ChordContext): void {
    ctx.note?.({ kind: 'procedureSkipped', procedure, reason: 'noOtherNode', isPeriodic })
  }

  return {
    stabilize,
    reconcile,
    update,
    checkPredecessor,
    requestPredecessor,
    sendPredecessor,
    sendSuccessorList,
    onPredecessorReply,
    onSuccessorListReply,
    notify,
    adoptPredecessor,
    ping,

    onTimeout,
  }
}

export type ChordMaintenanceHandlers = ReturnType<typeof createChordMaintenanceHandlers>
