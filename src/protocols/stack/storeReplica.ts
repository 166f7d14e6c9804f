import type { Microseconds } from '../../engine/kernel/time.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { type DhtId, inHalfOpenInterval } from '../dht/identifiers.ts'
import type { QuorumReplicaState } from '../quorum/messages.ts'
import { createQuorumReplicaRole } from '../quorum/replica.ts'
import type { QuorumSettings } from '../quorum/settings.ts'
import { cloneReplicaValue, includesAllVersions, type ReplicaValue } from '../quorum/versions.ts'
import { QUORUM_SUBPROTOCOL } from './addresses.ts'
import {
  type LayerHandlerContext,
  type RequestBetweenLayers,
  type RingNeighbors,
  type UntypedNodeRole,
  wrapRoleAsLayer,
} from './layerRequests.ts'
import { ringIdOfMachineOrWord } from './parts.ts'

export interface KeyValueStoreReplicaState extends QuorumReplicaState {
  /** The neighbors most recently reported by the Chord node on the same machine. */
  neighbours: RingNeighbors
}

/**
 * Returns the stored entries that belong to `owner`: those whose ring ID comes after `after`, up to and including the
 * ring ID of `owner`.
 */
function entriesOwnedBy({ copies }: KeyValueStoreReplicaState, after: DhtId, owner: string): [string, ReplicaValue][] {
  return Object.entries(copies).flatMap(([word, copy]): [string, ReplicaValue][] =>
    inHalfOpenInterval(ringIdOfMachineOrWord(word), after, ringIdOfMachineOrWord(owner))
      ? [[word, cloneReplicaValue(copy)]]
      : [],
  )
}

/**
 * Creates a store replica that keeps its data where the Chord ring says it belongs. It periodically sends the entries
 * that it owns to its successors. Each successor stores the entries that it lacks, and sends back those that the owner
 * lacks. Entries are never deleted.
 */
export function createKeyValueStoreReplicaRole(
  quorum: QuorumSettings,
  period_us: Microseconds,
  machineOf: (id: DhtId) => string,
): UntypedNodeRole {
  return wrapRoleAsLayer<KeyValueStoreReplicaState>(
    createQuorumReplicaRole(quorum),
    (n, { kind, input, request, runOriginal }, ctx) => {
      const self = ctx.self as string
      if (request?.do === 'share') return mergeSharedKeys(n, request, ctx)
      if (request?.do === 'neighbours') {
        n.neighbours = Object.freeze({ predecessor: request.predecessor, successors: request.successors })
        return ctx.note?.({ kind: 'ringNeighborsLearned' })
      }
      if (kind !== 'recover' && fieldsOf(input).do !== 'round') return runOriginal(ctx)
      const { predecessor: after, successors } = n.neighbours
      // With N = 1 (one replica per word), the successor needs none of this node's entries. This node still sends it an
      // empty list, because the successor replies with any entries that it stored while this node was down.
      if (after !== null)
        for (const id of successors.slice(0, Math.max(1, quorum.n - 1)))
          ctx.handOver(QUORUM_SUBPROTOCOL, machineOf(id), {
            do: 'share',
            from: self,
            after,
            copies: quorum.n > 1 ? entriesOwnedBy(n, after, self) : [],
          })
      ctx.setTimer({ do: 'round' }, period_us, 'background')
      ctx.note?.({ kind: 'ownedKeysShared' })
    },
  )
}

function mergeSharedKeys(
  n: KeyValueStoreReplicaState,
  { from, after, copies }: RequestBetweenLayers & { do: 'share' },
  ctx: LayerHandlerContext,
): void {
  const theirs = new Map(copies)
  const missing = copies.filter(([word, copy]) => !includesAllVersions(n.copies[word], copy))
  for (const [word, copy] of missing) n.copies[word] = cloneReplicaValue(copy)
  const extra =
    after === null
      ? []
      : entriesOwnedBy(n, after, from).filter(([word, copy]) => !includesAllVersions(theirs.get(word), copy))
  if (extra.length > 0)
    ctx.handOver(QUORUM_SUBPROTOCOL, from, { do: 'share', from: ctx.self as string, after: null, copies: extra })
  ctx.note?.({ kind: 'sharedKeysMerged', from, copied: missing.map(([word]) => word) })
}
