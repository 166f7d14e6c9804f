import { withoutItem } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { ChordContext, ChordFact } from '../facts.ts'
import type { ChordKeyValueStore, ChordMessageOf, ChordQuery, ChordState } from '../messages.ts'
import type { ChordSettings } from '../settings.ts'
import {
  clearChordPointers,
  isKeyValueStoreEmpty,
  setSuccessorList,
  storeChordKeys,
  successorListOf,
} from '../state.ts'
import type { ZaveMaintenanceRules } from './correctedMaintenance.ts'
import { beginChordRequest, hasPendingChordRequest } from './requests.ts'
import { chooseChordNextHop, routingSettingsForJoin } from './routing.ts'
import { deleteTransferredKeys, replicateOwnedKeys, transferKeysToPredecessor } from './storage.ts'
import { addTestedFingersToChordHop } from './traceHop.ts'

/**
 * Returns the successor for a node that joins directly after `self`. A node that rejoins after a crash may still be in
 * the successor list of `self`. That entry is skipped, so that the node does not become its own successor. If the
 * chosen node is too far ahead, stabilize corrects this later.
 */
function successorForJoiner(n: ChordState, joining: DhtId, self: DhtId): DhtId {
  return [...successorListOf(n), ...n.fingers].find((id) => id !== joining) ?? self
}

/** Membership changes: create, join (slides 15 and 16) and leave (Stoica et al. 2003, section IV-E.4). */
export function createJoinAndLeaveHandlers(settings: ChordSettings, corrected: ZaveMaintenanceRules | undefined) {
  const { successors: length, size } = settings

  function create(n: ChordState, ctx: ChordContext): void {
    clearChordPointers(n)
    // In the `corrected` variant, the successor list is full from the start.
    const entries = corrected ? length : 1
    setSuccessorList(n, Array<DhtId>(entries).fill(ctx.self), length)
    if (corrected) n.predecessor = ctx.self
    ctx.note?.({ kind: 'ringCreated' })
  }

  /** `n.join(n′)` (slides 15 and 16): the joining node asks a known node to find its successor. */
  function join(n: ChordState, via: DhtId, ctx: ChordContext): void {
    clearChordPointers(n)
    const id = ctx.self
    if (settings.waits) {
      const query: ChordQuery = { do: 'join', key: id, origin: id, operation: 0, path: [id] }
      const request = beginChordRequest(n, via, { for: 'join' }, settings, ctx)
      ctx.send(via, { kind: 'query', query, owner: false, request })
    } else ctx.send(via, { kind: 'join', node: id })
    ctx.note?.({ kind: 'joinRequested', via })
  }

  /** `n.find_successor(id)`: routes a join request to the node that precedes the new node. */
  function routeJoin(n: ChordState, joining: DhtId, ctx: ChordContext): void {
    const { self } = ctx
    const rules = routingSettingsForJoin(settings)
    const hop = chooseChordNextHop(n, self, joining, rules)
    if (hop === null) return ctx.note?.({ kind: 'queryDiscarded', query: { do: 'join', key: joining } })
    const successor = hop.owner ? successorForJoiner(n, joining, self) : (n.successor as DhtId)
    ctx.note?.({ kind: 'joinRangeTested', joining, successor, isInside: hop.owner })
    if (hop.owner) {
      ctx.send(joining, { kind: 'joined', successor })
      return ctx.note?.({ kind: 'joinAnswered', joining, successor, includesList: false })
    }
    ctx.send(hop.next, { kind: 'join', node: joining })
    ctx.noteDetail?.({
      kind: 'joinForwarded',
      hop: addTestedFingersToChordHop(n, self, joining, hop, { ...settings, ...rules }),
    })
  }

  /**
   * Runs on the node that precedes a joining node. Sends the new node its successor or, in the `corrected` variant, the
   * whole successor list.
   */
  function answerJoin(n: ChordState, { key: joining }: ChordQuery, found: DhtId, ctx: ChordContext): void {
    if (corrected?.isBusy(n)) return corrected.defer(n, { from: joining, about: 'join' }, ctx)
    corrected?.dropUntil(n, found, ctx)
    const list = withoutItem(successorListOf(n), joining)
    const successor = found === joining ? successorForJoiner(n, joining, ctx.self) : found
    if (corrected === undefined) ctx.send(joining, { kind: 'joined', successor })
    else {
      const full = list.length === 0 ? [successor] : list
      while (full.length < length) full.push(((full.at(-1) as DhtId) + 1) % size)
      const [first, ...backups] = full as [DhtId, ...DhtId[]]
      ctx.send(joining, { kind: 'joined', successor: first, backups, predecessor: ctx.self })
    }
    ctx.note?.({ kind: 'joinAnswered', joining, successor, includesList: corrected !== undefined })
  }

  /** Handles the reply to a join request. Returns whether the join is now complete. */
  function onJoinReply(n: ChordState, message: ChordMessageOf<'joined'>, ctx: ChordContext): boolean {
    const { successor, backups = [], predecessor } = message
    if (n.successor !== null || hasPendingChordRequest(n, ['takeOver'])) {
      ctx.note?.({ kind: 'repeatedJoinReplyIgnored' })
      return false
    }
    if (settings.variant === 'paper') {
      const request = beginChordRequest(n, successor, { for: 'takeOver' }, settings, ctx)
      ctx.send(successor, { kind: 'askSuccessors', request })
      ctx.note?.({ kind: 'successorFound', successor, needsList: true })
      return false
    }
    setSuccessorList(n, [successor, ...backups], length)
    if (predecessor !== undefined) n.predecessor = predecessor
    ctx.note?.({ kind: 'successorFound', successor, needsList: false })
    return true
  }

  /** Completes a join by copying the successor's list, as in the simulator of Chord's authors. */
  function adoptSuccessorList(
    n: ChordState,
    successor: DhtId,
    successorsList: readonly DhtId[],
    ctx: ChordContext,
  ): void {
    const others = successorsList.filter((id) => id !== successor && id !== ctx.self)
    setSuccessorList(n, [successor, ...others], length)
    ctx.note?.({ kind: 'joinedWithList', list: successorListOf(n) })
  }

  /**
   * A voluntary departure: the node introduces its neighbors to each other and transfers its keys. With timeouts, it
   * stops only after a successor has acknowledged the keys.
   */
  function leave(n: ChordState, ctx: ChordContext): void {
    ctx.note?.({ kind: 'leaveStarted' })
    if (n.successor === null || n.successor === ctx.self) return depart(n, ctx)
    transferAllKeys(n, n.successor, ctx)
    if (!settings.waits) departAfter(n, { ...n.keys }, ctx)
  }

  function transferAllKeys(n: ChordState, successor: DhtId, ctx: ChordContext): void {
    const keys = { ...n.keys }
    const request = settings.waits
      ? beginChordRequest(n, successor, { for: 'leave', keys: { ...keys } }, settings, ctx)
      : undefined
    // Zave's protocol has no leave message; other nodes detect the departure as a failure. Only the keys are
    // transferred.
    ctx.send(successor, corrected ? { kind: 'transfer', keys, request } : { ...leaveMessage(n, ctx), keys, request })
    ctx.note?.({ kind: 'leaveSentToSuccessor', successor, hasOnlyKeys: corrected !== undefined })
  }

  function leaveMessage({ predecessor, successor, backups }: ChordState, ctx: ChordContext) {
    const others = length > 1 ? [...backups] : undefined
    return { kind: 'leaving', node: ctx.self, predecessor, successor, backups: others } as const
  }

  /** Retries the transfer with the next successor, because the first one is dead or is also leaving. */
  function retryLeave(n: ChordState, dead: DhtId, ctx: ChordContext): void {
    ctx.note?.({ kind: 'requestTimedOut', to: dead })
    const list = successorListOf(n)
    const next = list.find((id, i) => i > list.indexOf(dead) && id !== ctx.self)
    if (next === undefined) return depart(n, ctx)
    setSuccessorList(n, list.slice(list.indexOf(next)), length)
    transferAllKeys(n, next, ctx)
  }

  /**
   * Completes a departure after the keys were transferred. If users have written more keys in the meantime, the node
   * first transfers those keys too.
   */
  function departAfter(n: ChordState, transferred: ChordKeyValueStore, ctx: ChordContext): void {
    deleteTransferredKeys(n, transferred)
    if (isKeyValueStoreEmpty(n.keys) || n.successor === null) depart(n, ctx)
    else transferAllKeys(n, n.successor, ctx)
  }

  function depart(n: ChordState, ctx: ChordContext): void {
    const { successor, predecessor } = n
    const notifiesPredecessor = predecessor !== null && predecessor !== ctx.self && predecessor !== successor
    if (notifiesPredecessor && corrected === undefined) {
      ctx.send(predecessor, { ...leaveMessage(n, ctx), keys: {} })
      ctx.note?.({ kind: 'leaveSentToPredecessor', predecessor })
    }
    if (n.periodic) n.periodic = false
    ctx.stop()
  }

  function onNeighborLeave(n: ChordState, message: ChordMessageOf<'leaving'>, ctx: ChordContext): void {
    const changes: Extract<ChordFact, { kind: 'neighborLeft' }>['changes'] = {}
    const { node: gone, backups = [] } = message
    if (gone === n.predecessor) {
      n.predecessor = message.predecessor
      changes.predecessor = n.predecessor
    }
    if (gone === n.successor && settings.code.has('left.successor')) {
      if (message.successor === null) n.successor = null
      else setSuccessorList(n, [message.successor, ...backups], length)
      changes.successor = n.successor
    } else if (n.backups.includes(gone)) {
      n.backups = Object.freeze(withoutItem(n.backups, gone))
      changes.list = successorListOf(n)
    }
    ctx.note?.({ kind: 'neighborLeft', gone, changes })
    if (!isKeyValueStoreEmpty(message.keys)) {
      storeChordKeys(n, message.keys)
      ctx.note?.({ kind: 'keysInherited', keys: message.keys })
      // A new node may have joined between the leaving node and this node, without the leaving node's knowledge. That
      // new node is this node's predecessor, so send it the received keys that it owns.
      if (settings.replicas === 1 && n.predecessor !== null) transferKeysToPredecessor(n, n.predecessor, settings, ctx)
    }
    replicateOwnedKeys(n, settings, ctx)
  }

  return {
    create,
    join,
    routeJoin,
    answerJoin,
    onJoinReply,
    adoptSuccessorList,

    leave,
    retryLeave,
    departAfter,
    onNeighborLeave,
  }
}
