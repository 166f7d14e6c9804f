import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { defineProcedure } from '../../defineProcedure.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { dhtIdOfCurrentNode, endDhtRequest } from '../../dht/pendingRequests.ts'
import type { CopiedEntriesSource, LiveContactSource, OverlayContext, OverlayProbeReason } from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST, hasPendingRequestFor, type OverlayPeer, registerPendingRequest } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { sharedPrefixLength } from './digits.ts'
import type { PrefixRoutingTable } from './table.ts'

/** A node of Pastry or Tapestry. */
export interface PrefixRoutingPeer extends OverlayPeer {
  table: PrefixRoutingTable
  upkeep?: RepairState
}

interface RepairState {
  readonly asked: readonly DhtId[]
  readonly dead: readonly DhtId[]
  /**
   * Whether this round of probes removed a dead node from the tables. If so, another round is needed: earlier replies
   * may have named a replacement that was rejected because the entry was still full.
   */
  readonly hasGaps: boolean
}

/** The protocol-specific operations on the routing tables of a Pastry or Tapestry node. */
export interface RoutingTableMaintainer<S> {
  contacts(n: S): readonly DhtId[]
  canAdd(n: S, self: DhtId, other: DhtId): boolean
  /** Adds a node to the tables where it fits. Returns whether it was added. */
  add(n: S, self: DhtId, other: DhtId): boolean
  remove(n: S, other: DhtId): void
  /** The last step of a repair: hands over or republishes the stored keys. */
  repairKeys(n: S, ctx: OverlayContext): void
}

/** @param keys The pseudocode of the last line of `repair`, which handles the stored keys. */
export const createTableRepairPseudocode = (keys: string): PseudocodeProcedure[] => [
  defineProcedure('repair', 'n.repair()', {
    probe: 'probe every known node',
    forget: 'remove nodes that time out',
    more: 'probe new candidates in the replies',
    learn: 'add the nodes that reply',
    keys,
  }),
  defineProcedure('probe', 'on probe from node x', {
    learn: 'add x to the tables if it fits',
    reply: 'return all known nodes',
  }),
]

/**
 * Starts a repair, as in the Pastry and Tapestry papers. The node probes its contacts and removes those that time out.
 * It finds replacements in the replies of the other contacts, and adds a replacement only after probing it too.
 */
export function startRoutingTableRepair<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  extraContacts: readonly DhtId[],
  ctx: OverlayContext,
): void {
  n.upkeep = Object.freeze({ asked: EMPTY_LIST, dead: EMPTY_LIST, hasGaps: false })
  probe(n, [...maintainer.contacts(n), ...extraContacts], 'known', ctx)
  continueRepair(maintainer, n, ctx)
}

function probe(n: PrefixRoutingPeer, ids: readonly DhtId[], reason: OverlayProbeReason, ctx: OverlayContext): void {
  const upkeep = n.upkeep as RepairState
  const fresh = [...new Set(ids)].filter((id) => !upkeep.asked.includes(id))
  if (fresh.length === 0) return
  n.upkeep = Object.freeze({ ...upkeep, asked: [...upkeep.asked, ...fresh] })
  for (const id of fresh) ctx.send(id, { kind: 'probe', request: registerPendingRequest(n, id, { for: 'probe' }, ctx) })
  ctx.note?.({ kind: 'probesSent', to: fresh, reason })
}

export function handleLivenessProbe<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  { request }: OverlayMessageOf<'probe'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  // Reply first, and add the sender afterward. Adding the sender may push another node out of the tables, and the
  // sender needs to learn about that node.
  ctx.send(from, { kind: 'alive', nodes: maintainer.contacts(n), request })
  if (!addLiveContact(maintainer, n, from, 'probe', ctx)) ctx.note?.({ kind: 'nothingChanged' })
  ctx.note?.({ kind: 'probeAnswered' })
}

export function handleLivenessProbeReply<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  { nodes, request }: OverlayMessageOf<'alive'>,
  from: DhtId,
  ctx: OverlayContext,
): void {
  if (endDhtRequest(n, request, ctx) === undefined)
    return ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'alive' })
  const { requests } = n
  const isAdded = addLiveContact(maintainer, n, from, 'probeReply', ctx)
  probe(
    n,
    nodes.filter((id) => maintainer.canAdd(n, dhtIdOfCurrentNode(ctx), id)),
    'candidates',
    ctx,
  )
  continueRepair(maintainer, n, ctx)
  if (!isAdded && n.requests === requests) ctx.note?.({ kind: 'nothingChanged' })
}

export function handleLivenessProbeTimeout<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  deadNode: DhtId,
  ctx: OverlayContext,
): void {
  const { asked, dead, hasGaps } = n.upkeep as RepairState
  const forgets = maintainer.contacts(n).includes(deadNode) && isOverlayCodeLineEnabled(n.rules, 'repair.forget')
  if (forgets) maintainer.remove(n, deadNode)
  n.upkeep = Object.freeze({ asked, dead: [...dead, deadNode], hasGaps: hasGaps || forgets })
  ctx.note?.({ kind: 'probeTimedOut', to: deadNode, isRemoved: forgets })
  continueRepair(maintainer, n, ctx)
}

function continueRepair<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  ctx: OverlayContext,
): void {
  if (hasPendingRequestFor(n, 'probe')) return
  const { dead, hasGaps } = n.upkeep as RepairState
  if (hasGaps) {
    n.upkeep = Object.freeze({ asked: dead, dead, hasGaps: false })
    probe(n, maintainer.contacts(n), 'known', ctx)
    return continueRepair(maintainer, n, ctx)
  }
  delete n.upkeep
  ctx.note?.({ kind: 'probingFinished' })
  maintainer.repairKeys(n, ctx)
}

/** Adds a node that is known to be alive. Returns whether a table changed. */
export function addLiveContact<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  other: DhtId,
  source: LiveContactSource,
  ctx: OverlayContext,
): boolean {
  const { table } = n
  const isAdded = maintainer.add(n, dhtIdOfCurrentNode(ctx), other)
  const row = n.table === table ? undefined : sharedPrefixLength(dhtIdOfCurrentNode(ctx), other, n.rules)
  ctx.note?.({ kind: 'liveContactLearned', contact: other, source, isAdded, row })
  return isAdded
}

/** Adds the member `from` and the nodes that it sent to a joining node's tables, where they fit. */
export function copyTableEntries<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  from: DhtId,
  nodes: readonly DhtId[],
  source: CopiedEntriesSource,
  ctx: OverlayContext,
): void {
  const added = [from, ...nodes].filter((id) => maintainer.add(n, dhtIdOfCurrentNode(ctx), id))
  ctx.note?.({ kind: 'entriesCopied', from, source, added })
}

/** Makes a joining node a member and announces its arrival to all its contacts. */
export function announcePeerArrival<S extends PrefixRoutingPeer>(
  maintainer: RoutingTableMaintainer<S>,
  n: S,
  ctx: OverlayContext,
): void {
  n.isMember = true
  ctx.note?.({ kind: 'tableBuilt' })
  if (!isOverlayCodeLineEnabled(n.rules, 'join.announce')) return
  const known = maintainer.contacts(n)
  for (const id of known) ctx.send(id, { kind: 'arrived' })
  ctx.note?.({ kind: 'arrivalAnnounced', to: known })
}
