import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { distinctItems, withoutItems } from '../../../engine/text/collections.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import { endDhtRequest } from '../../dht/pendingRequests.ts'
import type {
  EvidenceThatNodeIsAlive,
  OverlayContext,
  OverlayProbeReason,
  SourceOfCopiedTableEntries,
} from '../facts.ts'
import type { OverlayMessageOf } from '../messages.ts'
import { EMPTY_LIST, hasPendingRequestFor, type OverlayNodeState, startOverlayRequestTimeout } from '../peer.ts'
import { isOverlayCodeLineEnabled } from '../settings.ts'
import { sharedPrefixLength } from './digits.ts'
import type { PrefixRoutingTable } from './table.ts'

/** The state that Pastry and Tapestry nodes have in common. */
export interface PrefixRoutingNodeState extends OverlayNodeState {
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
interface RoutingTableMaintainer<S> {
  contacts(n: S): readonly DhtId[]
  canAdd(n: S, self: DhtId, other: DhtId): boolean
  /** Adds a node to the tables where it fits. Returns whether it was added. */
  add(n: S, self: DhtId, other: DhtId): boolean
  remove(n: S, other: DhtId): void
  /** The last step of a repair: hands over or republishes the stored keys. */
  repairKeys(n: S, ctx: OverlayContext): void
}

/**
 * Returns the pseudocode of repair in Pastry and Tapestry. The two differ only in the last line, which handles the
 * stored keys. The parameter `keys` is the text of that line.
 */
export const createTableRepairPseudocode = (keys: string): PseudocodeProcedure[] => [
  definePseudocodeProcedure('repair', 'n.repair()', {
    probe: 'probe every known node',
    forget: 'remove nodes that time out',
    more: 'probe new candidates in the replies',
    learn: 'add the nodes that reply',
    keys,
  }),
  definePseudocodeProcedure('probe', 'on probe from node x', {
    learn: 'add x to the tables if it fits',
    reply: 'return all known nodes',
  }),
]

/** Returns the handlers that fill and repair the routing tables of a Pastry or Tapestry node. */
export function createRoutingTableHandlers<S extends PrefixRoutingNodeState>(maintainer: RoutingTableMaintainer<S>) {
  /**
   * Starts a repair, as in the Pastry and Tapestry papers. The node probes its contacts and removes those that time
   * out.
   * It finds replacements in the replies of the other contacts, and adds a replacement only after probing it too.
   */
  function startRepair(n: S, extraContacts: readonly DhtId[], ctx: OverlayContext): void {
    n.upkeep = Object.freeze({ asked: EMPTY_LIST, dead: EMPTY_LIST, hasGaps: false })
    probe(n, [...maintainer.contacts(n), ...extraContacts], 'known', ctx)
    continueRepair(n, ctx)
  }

  function probe(
    n: PrefixRoutingNodeState,
    ids: readonly DhtId[],
    reason: OverlayProbeReason,
    ctx: OverlayContext,
  ): void {
    const upkeep = n.upkeep as RepairState
    const fresh = withoutItems(distinctItems(ids), upkeep.asked)
    if (fresh.length === 0) return
    n.upkeep = Object.freeze({ ...upkeep, asked: [...upkeep.asked, ...fresh] })
    for (const id of fresh)
      ctx.send(id, { kind: 'probe', request: startOverlayRequestTimeout(n, id, { for: 'probe' }, ctx) })
    ctx.note?.({ kind: 'probesSent', to: fresh, reason })
  }

  function onProbe(n: S, { request }: OverlayMessageOf<'probe'>, from: DhtId, ctx: OverlayContext): void {
    // Reply first, and add the sender afterward. Adding the sender may push another node out of the tables, and the
    // sender needs to learn about that node.
    ctx.send(from, { kind: 'alive', nodes: maintainer.contacts(n), request })
    if (!addLiveContact(n, from, 'probe', ctx)) ctx.note?.({ kind: 'nothingChanged' })
    ctx.note?.({ kind: 'probeAnswered' })
  }

  function onProbeReply(n: S, { nodes, request }: OverlayMessageOf<'alive'>, from: DhtId, ctx: OverlayContext): void {
    if (endDhtRequest(n, request, ctx) === undefined)
      return ctx.note?.({ kind: 'lateReplyIgnored', from, reply: 'alive' })
    const { requests } = n
    const isAdded = addLiveContact(n, from, 'probeReply', ctx)
    const candidates = nodes.filter((id) => maintainer.canAdd(n, ctx.self, id))
    probe(n, candidates, 'candidates', ctx)
    continueRepair(n, ctx)
    if (!isAdded && n.requests === requests) ctx.note?.({ kind: 'nothingChanged' })
  }

  function onProbeTimeout(n: S, deadNode: DhtId, ctx: OverlayContext): void {
    const { asked, dead, hasGaps } = n.upkeep as RepairState
    const forgets = maintainer.contacts(n).includes(deadNode) && isOverlayCodeLineEnabled(n.rules, 'repair.forget')
    if (forgets) maintainer.remove(n, deadNode)
    n.upkeep = Object.freeze({ asked, dead: [...dead, deadNode], hasGaps: hasGaps || forgets })
    ctx.note?.({ kind: 'probeTimedOut', to: deadNode, isRemoved: forgets })
    continueRepair(n, ctx)
  }

  function continueRepair(n: S, ctx: OverlayContext): void {
    if (hasPendingRequestFor(n, 'probe')) return
    const { dead, hasGaps } = n.upkeep as RepairState
    if (hasGaps) {
      n.upkeep = Object.freeze({ asked: dead, dead, hasGaps: false })
      probe(n, maintainer.contacts(n), 'known', ctx)
      return continueRepair(n, ctx)
    }
    delete n.upkeep
    ctx.note?.({ kind: 'probingFinished' })
    maintainer.repairKeys(n, ctx)
  }

  /** Adds a node that is known to be alive. Returns whether a table changed. */
  function addLiveContact(n: S, other: DhtId, source: EvidenceThatNodeIsAlive, ctx: OverlayContext): boolean {
    const { table } = n
    const isAdded = maintainer.add(n, ctx.self, other)
    const row = n.table === table ? undefined : sharedPrefixLength(ctx.self, other, n.rules)
    ctx.note?.({ kind: 'liveContactLearned', contact: other, source, isAdded, row })
    return isAdded
  }

  /** Adds the member `from` and the nodes that it sent to a joining node's tables, where they fit. */
  function copyEntries(
    n: S,
    from: DhtId,
    nodes: readonly DhtId[],
    source: SourceOfCopiedTableEntries,
    ctx: OverlayContext,
  ): void {
    const added = [from, ...nodes].filter((id) => maintainer.add(n, ctx.self, id))
    ctx.note?.({ kind: 'entriesCopied', from, source, added })
  }

  /** Completes a join with the nodes that member `from` has sent, and announces the new member to all its contacts. */
  function completeJoin(
    n: S,
    { nodes, request }: OverlayMessageOf<'welcome'>,
    from: DhtId,
    source: SourceOfCopiedTableEntries,
    ctx: OverlayContext,
  ): void {
    endDhtRequest(n, request, ctx)
    copyEntries(n, from, nodes, source, ctx)
    n.isMember = true
    ctx.note?.({ kind: 'tableBuilt' })
    if (!isOverlayCodeLineEnabled(n.rules, 'join.announce')) return
    const known = maintainer.contacts(n)
    for (const id of known) ctx.send(id, { kind: 'arrived' })
    ctx.note?.({ kind: 'arrivalAnnounced', to: known })
  }

  return { startRepair, onProbe, onProbeReply, onProbeTimeout, addLiveContact, copyEntries, completeJoin }
}
