import { changeSegment, type HandlerContext, keySegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { ListingProcedure } from '../../../engine/run/protocol.ts'
import { formatReplicaValue, type QuorumMessage, type QuorumReplicaState, type QuorumTimer } from '../messages.ts'
import { cloneReplicaValue, haveSameVersions, type ReplicaValue } from '../versions.ts'

/**
 * Applies an update in the scheme `everyone`, which does not order writes. Clients send updates to all replicas, and
 * each replica keeps the update that arrives last (CS162, lecture on key-value stores: "are all replicas applying
 * updates in the same order?").
 */
export function applyUnorderedUpdate(
  n: QuorumReplicaState,
  k: string,
  copy: ReplicaValue,
  ctx: HandlerContext<QuorumMessage, QuorumTimer>,
): void {
  const old = n.copies[k]
  n.copies[k] = cloneReplicaValue(copy)
  ctx.explain?.({
    line: 'apply.store',
    says: haveSameVersions(old, copy)
      ? say`Replica ${nodeSegment(ctx.self)} applies the same update to ${keySegment(k)} again, so the value stays ${formatReplicaValue(copy)}`
      : say`Replica ${nodeSegment(ctx.self)} applies updates in arrival order, so it changes ${keySegment(k)} ${changeSegment(`from ${formatReplicaValue(old)} to ${formatReplicaValue(copy)}`)}`,
  })
}

/** The pseudocode of the scheme `everyone`. */
export const UNORDERED_SCHEME_LISTING: readonly ListingProcedure[] = [
  {
    name: 'put',
    signature: 'client.put(k, v)',
    lines: [
      { id: 'put.send', indent: 1, text: 'send update(k, v) to all N' },
      { id: 'put.wait', indent: 1, text: 'wait for W acks' },
      { id: 'put.ok', indent: 1, text: 'return ok' },
      { id: 'put.failed', indent: 1, text: 'if more than N − W refuse: fail' },
      { id: 'put.timeout', indent: 1, text: 'on timeout: return unavailable' },
    ],
  },
  {
    name: 'apply',
    signature: 'replica.update(k, v)',
    lines: [
      { id: 'write.refuse', indent: 1, text: 'if write fails: return refused' },
      { id: 'apply.store', indent: 1, text: 'store[k] = v' },
      { id: 'write.ack', indent: 1, text: 'return ack' },
    ],
  },
  {
    name: 'get',
    signature: 'client.get(k)',
    lines: [
      { id: 'get.send', indent: 1, text: 'send read(k) to replicas' },
      { id: 'get.wait', indent: 1, text: 'wait for R responses' },
      { id: 'get.return', indent: 1, text: 'return the first response' },
      { id: 'get.timeout', indent: 1, text: 'on timeout: ask remaining replicas' },
      { id: 'get.unavailable', indent: 1, text: 'on last timeout: return unavailable' },
    ],
  },
  {
    name: 'read',
    signature: 'replica.read(k)',
    lines: [{ id: 'read.return', indent: 1, text: 'return store[k]' }],
  },
]
