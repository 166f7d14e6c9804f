import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { ListingProcedure } from '../../../engine/run/protocol.ts'
import type { Id } from '../../dht/identifiers.ts'
import { endWait, idOf } from '../../dht/requests.ts'
import { procedure } from '../../listing.ts'
import type { Message, PeerContext } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { expect, NONE, type Peer, waitsFor } from '../peer.ts'
import { runs } from '../rules.ts'
import { me, nodesInShort, nodesInWords, silence, tellLate } from '../words.ts'
import { sharedDigits } from './digits.ts'
import type { PrefixTable } from './table.ts'

/** A node of Pastry or Tapestry. */
export interface PrefixPeer extends Peer {
  table: PrefixTable
  upkeep?: Probing
}

interface Probing {
  readonly asked: readonly Id[]
  readonly dead: readonly Id[]
  /**
   * Whether an entry was removed during this round of probes. Earlier replies may have offered a replacement that did
   * not fit then, so another round is needed.
   */
  readonly hasGaps: boolean
}

/** The protocol-specific operations on the routing tables of a Pastry or Tapestry node. */
export interface Keeper<S> {
  contacts(n: S): readonly Id[]
  canAdd(n: S, self: Id, other: Id): boolean
  /** Adds a node to the tables where it fits. Returns whether it was added. */
  add(n: S, self: Id, other: Id): boolean
  remove(n: S, other: Id): void
  /** The last step of a repair: hands over or republishes the stored keys. */
  repairKeys(n: S, ctx: PeerContext): void
}

/** @param keys The pseudocode of the last line of `repair`, which handles the stored keys. */
export const repairListing = (keys: string): ListingProcedure[] => [
  procedure('repair', 'n.repair()', {
    probe: 'probe every known node',
    forget: 'remove nodes that time out',
    more: 'probe new candidates in the replies',
    learn: 'add the nodes that reply',
    keys,
  }),
  procedure('probe', 'on probe from node x', {
    learn: 'add x to the tables if it fits',
    reply: 'return all known nodes',
  }),
]

/**
 * Starts a repair as both papers describe it. A node replaces unresponsive entries with nodes that its other contacts
 * know, and adds a node only after that node has replied.
 */
export function beginProbing<S extends PrefixPeer>(
  by: Keeper<S>,
  n: S,
  besides: readonly Id[],
  ctx: PeerContext,
): void {
  n.upkeep = Object.freeze({ asked: NONE, dead: NONE, hasGaps: false })
  ctx.explain?.({
    line: 'repair.probe',
    says: say`${me(ctx)} runs repair() to check that the nodes in its tables are alive`,
  })
  probe(n, [...by.contacts(n), ...besides], 'repair.probe', ctx)
  goOn(by, n, ctx)
}

function probe(n: PrefixPeer, ids: readonly Id[], line: string, ctx: PeerContext): void {
  const upkeep = n.upkeep as Probing
  const fresh = [...new Set(ids)].filter((id) => !upkeep.asked.includes(id))
  if (fresh.length === 0) return
  n.upkeep = Object.freeze({ ...upkeep, asked: [...upkeep.asked, ...fresh] })
  for (const id of fresh) ctx.send(id, { kind: 'probe', request: expect(n, id, { for: 'probe' }, ctx) })
  ctx.explain?.({
    line,
    value: nodesInShort(fresh),
    sends: say`sends a ${callSegment('probe')} to ${nodesInWords(fresh)}`,
  })
}

export function probed<S extends PrefixPeer>(
  by: Keeper<S>,
  n: S,
  { request }: Message<'probe'>,
  from: Id,
  ctx: PeerContext,
): void {
  // Reply before adding the sender: the sender may displace a table entry, and that entry is a node that the sender
  // needs.
  ctx.send(from, { kind: 'alive', nodes: by.contacts(n), request })
  if (!meet(by, n, from, 'probe.learn', ctx)) ctx.announce?.({ routine: true })
  ctx.explain?.({ line: 'probe.reply', sends: say`replies with the nodes that it knows` })
}

export function probeAnswered<S extends PrefixPeer>(
  by: Keeper<S>,
  n: S,
  { nodes, request }: Message<'alive'>,
  from: Id,
  ctx: PeerContext,
): void {
  if (endWait(n, request, ctx) === undefined) return tellLate(from, 'repair.learn', ctx)
  const { requests } = n
  const isNews = meet(by, n, from, 'repair.learn', ctx)
  probe(
    n,
    nodes.filter((id) => by.canAdd(n, idOf(ctx), id)),
    'repair.more',
    ctx,
  )
  goOn(by, n, ctx)
  if (!isNews && n.requests === requests) ctx.announce?.({ routine: true })
}

export function probeTimedOut<S extends PrefixPeer>(by: Keeper<S>, n: S, silent: Id, ctx: PeerContext): void {
  const { asked, dead, hasGaps } = n.upkeep as Probing
  const forgets = by.contacts(n).includes(silent) && runs(n.rules, 'repair.forget')
  if (forgets) by.remove(n, silent)
  n.upkeep = Object.freeze({ asked, dead: [...dead, silent], hasGaps: hasGaps || forgets })
  ctx.explain?.({
    line: 'repair.forget',
    value: `${silent}`,
    says: forgets
      ? say`${silence(silent, ctx)} and ${changeSegment('removes it')} from its tables`
      : silence(silent, ctx),
  })
  goOn(by, n, ctx)
}

function goOn<S extends PrefixPeer>(by: Keeper<S>, n: S, ctx: PeerContext): void {
  if (waitsFor(n, 'probe')) return
  const { dead, hasGaps } = n.upkeep as Probing
  if (hasGaps) {
    n.upkeep = Object.freeze({ asked: dead, dead, hasGaps: false })
    probe(n, by.contacts(n), 'repair.probe', ctx)
    return goOn(by, n, ctx)
  }
  delete n.upkeep
  ctx.explain?.({ line: 'repair.keys' })
  by.repairKeys(n, ctx)
}

/** Adds a node that is known to be alive and narrates the result. Returns whether a table changed. */
export function meet<S extends PrefixPeer>(by: Keeper<S>, n: S, other: Id, line: string, ctx: PeerContext): boolean {
  const { table } = n
  const isNews = by.add(n, idOf(ctx), other)
  const place = n.table === table ? 'its leaf set' : `table row ${sharedDigits(idOf(ctx), other, n.rules)}`
  ctx.explain?.({
    line,
    value: `${other}`,
    says: isNews
      ? say`${me(ctx)} ${changeSegment('adds')} node ${nodeSegment(other)} to ${place}`
      : say`${me(ctx)} learns that node ${nodeSegment(other)} is alive; its tables do not change`,
  })
  return isNews
}

/** Fills a joining node's tables with a member and the nodes that this member sent. */
export function copyFrom<S extends PrefixPeer>(
  by: Keeper<S>,
  n: S,
  from: Id,
  nodes: readonly Id[],
  line: string,
  ctx: PeerContext,
): void {
  const taken = [from, ...nodes].filter((id) => by.add(n, idOf(ctx), id))
  ctx.explain?.({
    line,
    value: nodesInShort(taken),
    says:
      taken.length === 0
        ? say`${me(ctx)} finds no new entries in the list from node ${nodeSegment(from)}`
        : say`${me(ctx)} receives a list from node ${nodeSegment(from)} and ${changeSegment('adds')} ${nodesInWords(taken)} to its tables`,
  })
}

/** Makes a joining node a member and announces its arrival to all its contacts. */
export function announceArrival<S extends PrefixPeer>(by: Keeper<S>, n: S, ctx: PeerContext): void {
  n.isMember = true
  ctx.announce?.({ milestone: milestones.buildTable(idOf(ctx)) })
  if (!runs(n.rules, 'join.announce')) return
  const known = by.contacts(n)
  for (const id of known) ctx.send(id, { kind: 'arrived' })
  ctx.explain?.({
    line: 'join.announce',
    value: nodesInShort(known),
    sends: say`announces its arrival to ${nodesInWords(known)}`,
  })
}
