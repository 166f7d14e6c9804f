import { nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type Id, inOpen } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import { type Forwarder, forward, moveKeys, serve } from '../forwarding.ts'
import type { OverlayMessage, PeerContext } from '../messages.ts'
import { type Errand, NONE } from '../peer.ts'
import { inDigits, sharedDigits } from '../prefix/digits.ts'
import { announceArrival, copyFrom, type Keeper, meet, probeAnswered, probed } from '../prefix/repair.ts'
import { withEntry, withoutEntry } from '../prefix/table.ts'
import { me, sought } from '../words.ts'
import { leafRange, leavesAmong, type PastryHop, type PastryState, pastryContacts, pastryHop } from './routing.ts'

export const pastryForwarder: Forwarder<PastryState> = {
  chooseNextHop(n, { errand, dead, path, origin }, ctx) {
    const hop = pastryHop(n, idOf(ctx), errand.key, dead, path)
    if (ctx.explain !== undefined) explainHop(n, errand, hop, ctx)
    if (errand.do === 'join' && !hop.owner) {
      // This node's rows are valid for the joining node up to the length of their shared prefix.
      const rows = n.table.slice(0, sharedDigits(idOf(ctx), origin, n.rules) + 1)
      ctx.send(origin, { kind: 'state', nodes: rows.flat(2) })
      ctx.explain?.({ sends: say`sends table rows to node ${nodeSegment(origin)}` })
    }
    return hop
  },
  deliver(n, query, ctx) {
    if (query.errand.do !== 'join') return serve(n, query, ctx)
    ctx.send(query.origin, { kind: 'welcome', nodes: pastryContacts(n), request: query.request })
    ctx.explain?.({ sends: say`sends its leaf set and routing table to node ${nodeSegment(query.origin)}` })
  },
}

function explainHop(n: PastryState, errand: Errand, { next, owner, by }: PastryHop, ctx: PeerContext): void {
  const range = leafRange(n)
  const l = sharedDigits(errand.key, idOf(ctx), n.rules)
  const prefix = inDigits(errand.key, n.rules).slice(0, l + 1)
  const target = sought(errand)
  ctx.explain?.({
    line: 'route.inLeaves',
    value: range === undefined ? 'all nodes in L' : `${errand.key} ∈ [${range.join(', ')}]`,
    outcome: by === 'leaves',
  })
  if (by !== 'leaves') ctx.explain?.({ line: 'route.shl', value: `l = ${l}` })
  ctx.explain?.({ line: `route.${by}`, value: `${next}` })
  if (owner)
    return ctx.explain?.({
      line: 'route.deliver',
      says: say`${me(ctx)} knows no node that is numerically closer to ${target}`,
    })
  const says = {
    leaves: say`${me(ctx)} finds ${target} in the range of its leaf set, where node ${nodeSegment(next)} is closest`,
    table: say`${me(ctx)} picks node ${nodeSegment(next)} from routing table row ${l} to match the prefix “${prefix}” of ${target}`,
    rare: say`${me(ctx)} has no usable entry for prefix “${prefix}”, but node ${nodeSegment(next)} is closer to ${target}`,
  }[by]
  ctx.explain?.({ says })
}

function isNewLeaf(n: PastryState, self: Id, other: Id): boolean {
  const range = leafRange(n)
  return other !== self && (range === undefined || inOpen(other, ...range)) && !n.leaves.includes(other)
}

export const pastryKeeper: Keeper<PastryState> = {
  contacts: pastryContacts,
  canAdd: (n, self, other) => isNewLeaf(n, self, other) || withEntry(n.table, self, other, 1, n.rules) !== n.table,
  add(n, self, other) {
    const { table, leaves } = n
    if (isNewLeaf(n, self, other)) n.leaves = leavesAmong(self, [...leaves, other], n.rules)
    n.table = withEntry(table, self, other, 1, n.rules)
    return n.table !== table || n.leaves !== leaves
  },
  remove(n, other) {
    n.leaves = Object.freeze(n.leaves.filter((id) => id !== other))
    n.table = withoutEntry(n.table, other)
  },
  repairKeys(n, ctx) {
    moveKeys(pastryForwarder, n, (one) => !pastryHop(n, idOf(ctx), one, NONE, NONE).owner, ctx)
  },
}

export function pastryReceives(n: PastryState, message: OverlayMessage, from: Id, ctx: PeerContext): void {
  switch (message.kind) {
    case 'state':
      return copyFrom(pastryKeeper, n, from, message.nodes, 'join.rows', ctx)
    case 'welcome':
      endWait(n, message.request, ctx)
      copyFrom(pastryKeeper, n, from, message.nodes, 'join.leaves', ctx)
      return announceArrival(pastryKeeper, n, ctx)
    case 'arrived':
      if (meet(pastryKeeper, n, from, 'arrived.learn', ctx)) pastryKeeper.repairKeys(n, ctx)
      else ctx.announce?.({ routine: true })
      return
    case 'probe':
      return probed(pastryKeeper, n, message, from, ctx)
    case 'alive':
      return probeAnswered(pastryKeeper, n, message, from, ctx)
    default:
      return forward(pastryForwarder, n, message, from, ctx)
  }
}
