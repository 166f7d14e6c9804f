import { areEqualAsJson } from '../../engine/record/difference.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorListOf } from '../chord/state.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { DhtLookupResult } from '../dht/lookupResults.ts'
import { CHORD_SUBPROTOCOL, QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS } from './addresses.ts'
import { type LayerHandlerContext, type RingNeighbors, type UntypedNodeRole, wrapRoleAsLayer } from './layerRequests.ts'

export const ringNeighborsOf = (n: ChordState): RingNeighbors =>
  Object.freeze({ predecessor: n.predecessor, successors: successorListOf(n) })

/**
 * Creates the handlers of a Chord node for the lab that combines all systems. Here Chord stores no data and only finds
 * a key's owner. The owner then tells the store client which nodes hold the replicas: the owner itself and its
 * successors.
 */
export function createChordLayerRole(
  lab: UntypedNodeRole,
  replicaCount: number,
  machineOf: (id: DhtId) => string,
): UntypedNodeRole {
  return wrapRoleAsLayer<ChordState>(lab, (n, { input, request, runOriginal }, ctx) => {
    if (request?.do === 'introduce') return sendReplicaList(n, request.key, replicaCount, ctx)
    const before = ringNeighborsOf(n)
    const lookupKey: DhtId | undefined =
      request?.do === 'lookup' ? request.key : fieldsOf<{ query: { key: DhtId } }>(input).query?.key
    runOriginal({
      ...ctx,
      reply(operation, answer) {
        const { owner } = answer as DhtLookupResult
        ctx.reply(operation, answer)
        if (owner !== null && lookupKey !== undefined)
          ctx.handOver(CHORD_SUBPROTOCOL, owner, { do: 'introduce', key: lookupKey })
      },
    })
    const after = ringNeighborsOf(n)
    if (!areEqualAsJson(before, after))
      ctx.handOver(QUORUM_SUBPROTOCOL, machineOf(ctx.self as DhtId), { do: 'neighbours', ...after })
    else if (lookupKey === undefined) ctx.note?.({ kind: 'ringNeighborsUnchanged' })
  })
}

function sendReplicaList(n: ChordState, id: DhtId, replicaCount: number, ctx: LayerHandlerContext): void {
  const nodes = distinctItems([ctx.self as DhtId, ...successorListOf(n)]).slice(0, replicaCount)
  ctx.handOver(QUORUM_SUBPROTOCOL, STORE_CLIENT_ADDRESS, { do: 'placed', key: id, nodes })
  ctx.note?.({ kind: 'replicaListSent', id, replicas: nodes })
}
