import { changeSegment, keySegment, say } from '../../../engine/kernel/role.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import { type Forwarder, forward, serve, setOut } from '../forwarding.ts'
import type { OverlayMessage, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { type Errand, store, storedKeys } from '../peer.ts'
import { sharedDigits } from '../prefix/digits.ts'
import { announceArrival, copyFrom, type Keeper, meet, probeAnswered, probed } from '../prefix/repair.ts'
import { type PrefixTable, withEntry, withoutEntry } from '../prefix/table.ts'
import { inSilence, keysInWords, me } from '../words.ts'
import { multicast, multicastAnswered } from './multicast.ts'
import { passPointers, takePointers, towardsObject } from './objects.ts'
import type { TapestryState } from './routing.ts'

export const tapestryForwarder: Forwarder<TapestryState> = {
  chooseNextHop: towardsObject,
  deliver(n, query, ctx) {
    if (query.errand.do !== 'join') return serve(n, query, ctx)
    const { origin, request } = query
    ctx.send(origin, { kind: 'welcome', nodes: n.table.flat(2), request })
    ctx.announce?.({ milestone: milestones.reachSurrogate(idOf(ctx)) })
    insert(n, origin, ctx)
    // The nodes that share as many digits with the joining node as its surrogate does have an empty table entry that
    // the joining node fills.
    multicast(n, origin, sharedDigits(idOf(ctx), origin, n.rules), null, ctx)
  },
}

const tableWith = (n: TapestryState, self: Id, other: Id): PrefixTable =>
  withEntry(n.table, self, other, 1 + n.rules.backups, n.rules)

export const tapestryKeeper: Keeper<TapestryState> = {
  contacts: (n) => n.table.flat(2),
  canAdd: (n, self, other) => tableWith(n, self, other) !== n.table,
  add(n, self, other) {
    const { table } = n
    n.table = tableWith(n, self, other)
    return n.table !== table
  },
  remove(n, other) {
    n.table = withoutEntry(n.table, other)
  },
  repairKeys(n, ctx) {
    const objects = storedKeys(n)
    for (const object of objects) setOut(tapestryForwarder, n, { do: 'republish', key: object }, inSilence(ctx))
    if (objects.length > 0) ctx.explain?.({ sends: say`republishes ${keysInWords(objects)}` })
  },
}

/** Starts a lookup, get or put. An object stays on the node that puts it, and only its location is published. */
export function tapestryIsAsked(n: TapestryState, { item, ...errand }: Errand, ctx: PeerContext): void {
  if (item !== undefined) {
    store(n, errand.key, item)
    ctx.explain?.({
      line: 'publish.keep',
      value: item.value,
      says: say`${me(ctx)} ${changeSegment('stores')} ${keySegment(errand.key)} and publishes it`,
    })
  }
  setOut(tapestryForwarder, n, errand, ctx)
}

function insert(n: TapestryState, newcomer: Id, ctx: PeerContext): boolean {
  const isNews = meet(tapestryKeeper, n, newcomer, 'insert.learn', ctx)
  if (isNews) passPointers(n, newcomer, ctx)
  return isNews
}

export function tapestryReceives(n: TapestryState, message: OverlayMessage, from: Id, ctx: PeerContext): void {
  switch (message.kind) {
    case 'welcome':
      endWait(n, message.request, ctx)
      copyFrom(tapestryKeeper, n, from, message.nodes, 'join.copy', ctx)
      return announceArrival(tapestryKeeper, n, ctx)
    case 'state':
      return copyFrom(tapestryKeeper, n, from, message.nodes, 'join.reached', ctx)
    case 'arrived':
      if (!insert(n, from, ctx)) ctx.announce?.({ routine: true })
      return
    case 'multicast':
      insert(n, message.newcomer, ctx)
      return multicast(n, message.newcomer, message.level, { id: from, request: message.request }, ctx)
    case 'reached':
      return multicastAnswered(n, message, from, ctx)
    case 'pointers':
      return takePointers(n, message, from, ctx)
    case 'probe':
      return probed(tapestryKeeper, n, message, from, ctx)
    case 'alive':
      return probeAnswered(tapestryKeeper, n, message, from, ctx)
    default:
      return forward(tapestryForwarder, n, message, from, ctx)
  }
}
