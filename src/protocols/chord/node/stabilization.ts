import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { type DhtId, inOpenInterval } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import {
  type ChordRequestPurpose,
  type ChordState,
  formatNodeIds,
  formatSuccessorList,
  type PendingChordRequest,
} from '../messages.ts'
import {
  describeNewPredecessor,
  describePredecessorReply,
  explainUnchangedSuccessor,
  formatIdBetweenReason,
} from '../narration/maintenanceSentences.ts'
import { chordMilestones, predecessorChangedMilestone, successorChangedMilestone } from '../narration/milestones.ts'
import type { ChordSettings } from '../settings.ts'
import { setSuccessorList, successorListOf } from '../state.ts'
import { beginChordRequest, type ChordContext } from './requests.ts'
import { replicateOwnedKeys, transferKeysToPredecessor } from './storage.ts'

/**
 * Ring maintenance as in the slides and Stoica et al. 2003: stabilize and notify (slide 14), the successor list (slide
 * 30), and failure handling.
 *
 * In the `lecture` variant, the reply to stabilize carries the successor's list. The `paper` variant follows Zave's
 * 2012 reading: stabilize replaces at most the head of the list, reconcile copies the rest, and update removes dead
 * heads.
 */
export function createChordMaintenanceRules(settings: ChordSettings) {
  const { variant, successors: length, waits, code } = settings
  const adopts = code.has('stabilize.adopt')
  const notifies = code.has('stabilize.notify')
  const adoptsItself = code.formOf('stabilize.if') === 'withSelf'
  const adoptsOnlyIfNil = code.formOf('notify.if') === 'nilOnly'
  const clearsDeadPredecessor = code.has('check.nil')
  /** With periodic maintenance, a step that changes nothing is marked as routine, so that the step controls skip it. */
  const routine = settings.periods === undefined ? {} : ({ routine: true } as const)

  /** The first line of `n.stabilize()` (slide 14). `x = succ.pred` takes a request and a reply. */
  function stabilize(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null) {
      ctx.explain?.({
        line: 'stabilize.ask',
        says: say`Node ${nodeInSentence(ctx.self)} cannot run stabilize(), because it has no successor`,
      })
      return
    }
    ctx.announce?.({ says: say`Node ${nodeInSentence(ctx.self)} runs stabilize()`, ...routine })
    askSuccessor(n, n.successor, 0, ctx)
  }

  function askSuccessor(n: ChordState, successor: DhtId, tries: number, ctx: ChordContext): void {
    const request = waits ? beginChordRequest(n, successor, { for: 'stabilize', tries }, settings, ctx) : undefined
    ctx.send(successor, { kind: 'askPredecessor', request })
    ctx.explain?.({
      line: 'stabilize.ask',
      sends: say`asks its successor, node ${nodeInSentence(successor)}, for ${successor}’s predecessor`,
    })
  }

  function sendPredecessor(n: ChordState, to: DhtId, request: number | undefined, ctx: ChordContext): void {
    const list = length > 1 && variant !== 'paper' ? successorListOf(n).slice(0, length - 1) : undefined
    ctx.send(to, { kind: 'predecessor', predecessor: n.predecessor, successors: list, request })
    const pred = n.predecessor ?? 'nil'
    ctx.announce?.({
      line: 'pred.return',
      value: `${pred}`,
      says: say`Node ${nodeInSentence(ctx.self)} runs pred()`,
      sends: describePredecessorReply(dhtIdOfCurrentNode(ctx), to, n.predecessor, list),
      ...routine,
    })
  }

  /** The rest of `n.stabilize()`, once x has arrived: updates the successor and notifies it. */
  function adoptSuccessor(n: ChordState, x: DhtId | null, successorsList: readonly DhtId[], ctx: ChordContext): void {
    const old = n.successor
    if (old === null) return
    const isBetween =
      x !== null && (inOpenInterval(x, dhtIdOfCurrentNode(ctx), old) || (adoptsItself && x === ctx.self))
    const closer = isBetween && adopts
    ctx.explain?.({ line: 'stabilize.ask', value: `x = ${x ?? 'nil'}` })
    ctx.explain?.({
      line: 'stabilize.if',
      value: `${x ?? 'nil'} ∈ ${adoptsItself ? '[' : '('}${ctx.self}, ${old})`,
      outcome: isBetween,
    })
    const before = successorListOf(n)
    if (variant === 'paper') {
      if (closer) n.successor = x
    } else setSuccessorList(n, closer ? [x, old, ...successorsList] : [old, ...successorsList], length)
    const listChanged = n.backups.some((backup, i) => backup !== before[i + 1])
    if (closer) {
      ctx.announce?.({
        line: 'stabilize.adopt',
        says: say`Node ${nodeInSentence(ctx.self)} changes its successor ${changedValueInSentence(`from ${old} to ${x}`)}${listChanged ? '' : formatIdBetweenReason(x, dhtIdOfCurrentNode(ctx), old)}`,
        milestone: successorChangedMilestone(dhtIdOfCurrentNode(ctx), x),
      })
    } else {
      ctx.announce?.({
        says: say`Node ${nodeInSentence(ctx.self)} keeps node ${nodeInSentence(old)} as its successor${listChanged ? '' : explainUnchangedSuccessor(x, dhtIdOfCurrentNode(ctx), isBetween)}`,
        ...(listChanged ? {} : routine),
      })
    }
    const after = successorListOf(n)
    if (variant !== 'paper' && length > 1) {
      // Slide 30: the node concatenates its successor and the list in the reply.
      ctx.explain?.({ line: 'stabilize.list', value: formatNodeIds(after) })
    }
    if (listChanged) {
      ctx.explain?.({
        says: say`It updates its successor list ${changedValueInSentence(`to ${formatSuccessorList(after)}`)}`,
      })
    }
    const successor = n.successor as DhtId
    if (notifies) {
      ctx.send(successor, { kind: 'notify', node: dhtIdOfCurrentNode(ctx) })
      ctx.explain?.({
        line: 'stabilize.notify',
        value: `${successor}.notify(${ctx.self})`,
        sends: say`sends ${messageInSentence(`notify(${ctx.self})`)} to ${listChanged ? '' : 'announce itself to '}node ${nodeInSentence(successor)}`,
      })
    }
    if (closer || listChanged) replicateOwnedKeys(n, settings, ctx)
  }

  /** `n.notify(n′)` (slide 14). A new predecessor receives the keys that it now owns. */
  function notify(n: ChordState, candidate: DhtId, ctx: ChordContext): void {
    const old = n.predecessor
    const closer = old === null || (!adoptsOnlyIfNil && inOpenInterval(candidate, old, dhtIdOfCurrentNode(ctx)))
    ctx.explain?.({
      line: 'notify.if',
      value: old === null ? 'pred = nil' : adoptsOnlyIfNil ? `pred = ${old}` : `${candidate} ∈ (${old}, ${ctx.self})`,
      outcome: closer,
    })
    if (closer) adoptPredecessor(n, candidate, ctx)
    else {
      const reason =
        old === candidate
          ? `the notify message came from node ${candidate} itself`
          : adoptsOnlyIfNil
            ? 'the edited code never replaces an existing predecessor'
            : `node ${candidate} does not lie between them`
      ctx.announce?.({
        says: say`Node ${nodeInSentence(ctx.self)} keeps node ${nodeInSentence(old as DhtId)} as its predecessor, because ${reason}`,
        ...routine,
      })
    }
  }

  /**
   * Makes `candidate` the predecessor, and transfers to it the keys that it now owns.
   *
   * @param isOldDead whether the old predecessor timed out. This changes only the narration.
   */
  function adoptPredecessor(n: ChordState, candidate: DhtId, ctx: ChordContext, isOldDead = false): void {
    const old = n.predecessor
    n.predecessor = candidate
    ctx.announce?.({
      line: 'notify.adopt',
      says: describeNewPredecessor(dhtIdOfCurrentNode(ctx), old, candidate, isOldDead),
      milestone: predecessorChangedMilestone(dhtIdOfCurrentNode(ctx), candidate),
    })
    transferKeysToPredecessor(n, candidate, settings, ctx)
    replicateOwnedKeys(n, settings, ctx)
  }

  /** `n.reconcile()`: copies the successor's list, shifted by one (Zave 2012). */
  function reconcile(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null || length === 1) return skipProcedure('reconcile', ctx)
    ctx.announce?.({ says: say`Node ${nodeInSentence(ctx.self)} runs reconcile()`, ...routine })
    requestSuccessorList(n, n.successor, { for: 'reconcile' }, ctx)
  }

  function requestSuccessorList(
    n: ChordState,
    successor: DhtId,
    request: Extract<ChordRequestPurpose, { for: 'reconcile' }>,
    ctx: ChordContext,
  ): void {
    ctx.send(successor, { kind: 'askSuccessors', request: beginChordRequest(n, successor, request, settings, ctx) })
    ctx.explain?.({ line: 'reconcile.ask', sends: say`asks for node ${nodeInSentence(successor)}’s successor list` })
  }

  function sendSuccessorList(n: ChordState, to: DhtId, request: number | undefined, ctx: ChordContext): void {
    const list = successorListOf(n)
    ctx.send(to, { kind: 'successors', successors: list, request })
    ctx.announce?.({
      line: 'list.return',
      value: formatNodeIds(list),
      says: say`Node ${nodeInSentence(ctx.self)} runs get_succ_list()`,
      sends: say`replies to node ${nodeInSentence(to)} with its successor list, ${formatSuccessorList(list)}`,

      ...routine,
    })
  }

  function copyList(n: ChordState, from: DhtId, successorsList: readonly DhtId[], ctx: ChordContext): void {
    if (n.successor !== from) {
      ctx.explain?.({
        says: say`Node ${nodeInSentence(ctx.self)} ignores the list from node ${nodeInSentence(from)}, because that node is no longer its successor`,
      })
      return
    }
    const before = successorListOf(n)
    setSuccessorList(n, [from, ...successorsList], length)
    const after = successorListOf(n)
    if (after.length === before.length && after.every((id, i) => id === before[i])) {
      ctx.announce?.({
        line: 'reconcile.copy',
        says: say`Node ${nodeInSentence(ctx.self)} keeps its successor list, because the list is already up to date`,
        ...routine,
      })
      return
    }
    ctx.explain?.({
      line: 'reconcile.copy',
      says: say`Node ${nodeInSentence(ctx.self)} updates its successor list ${changedValueInSentence(`from ${formatSuccessorList(before)} to ${formatSuccessorList(after)}`)}`,
    })
    replicateOwnedKeys(n, settings, ctx)
  }

  /** `n.update()`: drops dead successors from the head of the list (Zave 2012). */
  function update(n: ChordState, ctx: ChordContext): void {
    if (n.successor === null) return skipProcedure('update', ctx)
    ctx.announce?.({ says: say`Node ${nodeInSentence(ctx.self)} runs update()`, ...routine })
    pingSuccessor(n, n.successor, ctx)
  }

  function pingSuccessor(n: ChordState, successor: DhtId, ctx: ChordContext): void {
    ping(n, successor, { for: 'update' }, ctx)
    ctx.explain?.({
      line: 'update.while',
      sends:
        successor === ctx.self
          ? say`pings itself, because it is its own successor`
          : say`pings its successor, node ${nodeInSentence(successor)}, to check that it is alive`,
    })
  }

  /** `n.check_predecessor()` (Stoica et al. 2003, figure 6). */
  function checkPredecessor(n: ChordState, ctx: ChordContext): void {
    if (n.predecessor === null || n.predecessor === ctx.self) return skipProcedure('check_predecessor', ctx)
    ping(n, n.predecessor, { for: 'checkPredecessor' }, ctx)
    ctx.announce?.({
      line: 'check.if',
      says: say`Node ${nodeInSentence(ctx.self)} runs check_predecessor()`,
      sends: say`pings its predecessor, node ${nodeInSentence(n.predecessor)}, to check that it is alive`,
      ...routine,
    })
  }

  function ping(
    n: ChordState,
    to: DhtId,
    request: { for: 'update' } | { for: 'checkPredecessor' } | { for: 'rectify'; candidate: DhtId },
    ctx: ChordContext,
  ): void {
    ctx.send(to, { kind: 'ping', request: beginChordRequest(n, to, request, settings, ctx) })
  }

  function pong(from: DhtId, request: number | undefined, ctx: ChordContext): void {
    ctx.send(from, { kind: 'ack', request })
    ctx.announce?.({
      says: say`Node ${nodeInSentence(ctx.self)} receives a ping from ${from === ctx.self ? 'itself' : say`node ${nodeInSentence(from)}`}`,
      sends: say`replies to show that it is alive`,
      routine: true,
    })
  }

  /** Replaces a successor that timed out with the next entry in the list. Returns whether the successor changed. */
  function dropHead(n: ChordState, dead: DhtId, ctx: ChordContext): boolean {
    const [next, ...rest] = n.backups
    const says = say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(dead)}`
    if (n.successor !== dead) {
      ctx.explain?.({ says: say`${says}, but that node is no longer its successor, so nothing changes` })
      return false
    }
    if (next === undefined) {
      ctx.explain?.({ says: say`${says} and has no other successor to fall back on` })
      return false
    }
    setSuccessorList(n, [next, ...rest], length)
    ctx.announce?.({
      line: 'update.drop',
      says: say`${says}, so it ${changedValueInSentence(`makes node ${next} its successor`)}`,
      milestone: chordMilestones.drop(dhtIdOfCurrentNode(ctx), dead),
    })
    return true
  }

  /** Sets a predecessor that timed out to nil, until another node calls notify. */
  function dropPredecessor(n: ChordState, dead: DhtId, ctx: ChordContext): void {
    if (n.predecessor !== dead) {
      ctx.explain?.({
        says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(dead)}, but that node is no longer its predecessor, so nothing changes`,
      })
      return
    }
    if (!clearsDeadPredecessor) {
      ctx.explain?.({
        says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(dead)}, but keeps it as its predecessor`,
      })
      return
    }
    n.predecessor = null
    ctx.announce?.({
      line: 'check.nil',
      says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(dead)}, so it marks that node dead and ${changedValueInSentence('sets its predecessor to nil')}`,
      milestone: chordMilestones.drop(dhtIdOfCurrentNode(ctx), dead),
    })
  }

  function onTimeout(n: ChordState, waiting: PendingChordRequest, ctx: ChordContext): void {
    switch (waiting.for) {
      case 'stabilize':
        if (!dropHead(n, waiting.to, ctx)) return
        replicateOwnedKeys(n, settings, ctx)
        return stabilizeWithNextSuccessor(n, waiting.tries + 1, ctx)
      case 'reconcile':
        if (waiting.tries === undefined) return explainNoReply(waiting, ctx)
        if (dropHead(n, waiting.to, ctx)) stabilizeWithNextSuccessor(n, waiting.tries + 1, ctx)
        return
      case 'update':
        if (dropHead(n, waiting.to, ctx)) pingSuccessor(n, n.successor as DhtId, ctx)
        return
      case 'checkPredecessor':
        return dropPredecessor(n, waiting.to, ctx)
      default:
        explainNoReply(waiting, ctx)
    }
  }

  function explainNoReply({ to }: PendingChordRequest, ctx: ChordContext): void {
    ctx.explain?.({ says: say`Node ${nodeInSentence(ctx.self)} gets no reply from node ${nodeInSentence(to)}` })
  }

  /**
   * Continues stabilize after a dead successor was removed.
   *
   * The `paper` variant first copies the new successor's list (Stoica et al. 2003, section IV-E.3). The new successor
   * may still name the dead node as its predecessor, and stabilize would then adopt the dead node again. Without the
   * copied list, this could overwrite the only live entry.
   */
  function stabilizeWithNextSuccessor(n: ChordState, tries: number, ctx: ChordContext): void {
    const successor = n.successor as DhtId
    if (variant === 'paper' && length > 1) requestSuccessorList(n, successor, { for: 'reconcile', tries }, ctx)
    else askSuccessor(n, successor, tries, ctx)
  }

  /** Handles the reply to `askPredecessor`. A reply that arrives after its timeout is ignored. */
  function onPredecessorReply(
    n: ChordState,
    message: { readonly predecessor: DhtId | null; readonly successors?: readonly DhtId[]; readonly request?: number },
    from: DhtId,
    ctx: ChordContext,
  ): void {
    if (message.request !== undefined && endDhtRequest(n, message.request, ctx) === undefined) return
    if (waits && from !== n.successor) {
      ctx.explain?.({
        says: say`Node ${nodeInSentence(ctx.self)} ignores the reply from node ${nodeInSentence(from)}, because that node is no longer its successor`,
      })
      return
    }
    adoptSuccessor(n, message.predecessor, message.successors ?? [], ctx)
  }

  function onSuccessorListReply(
    n: ChordState,
    message: { readonly successors: readonly DhtId[]; readonly request?: number },
    from: DhtId,
    ctx: ChordContext,
  ): void {
    const waiting = endDhtRequest(n, message.request, ctx)
    if (waiting === undefined) return
    copyList(n, from, message.successors, ctx)
    if (waiting.for === 'reconcile' && waiting.tries !== undefined && n.successor !== null) {
      askSuccessor(n, n.successor, waiting.tries, ctx)
    }
  }

  function skipProcedure(procedure: string, ctx: ChordContext): void {
    ctx.announce?.({
      says: say`Node ${nodeInSentence(ctx.self)} skips ${procedure}(), because it has no other node to check`,
      ...routine,
    })
  }

  return {
    stabilize,
    reconcile,
    update,
    checkPredecessor,
    sendPredecessor,
    sendSuccessorList,
    onPredecessorReply,
    onSuccessorListReply,
    notify,
    adoptPredecessor,
    ping,
    pong,
    onTimeout,
  }
}

export type ChordMaintenanceRules = ReturnType<typeof createChordMaintenanceRules>
