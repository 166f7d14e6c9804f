import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumReplicaState } from '../messages.ts'
import type { KeyWithReplicaValue } from '../versions.ts'
import { cloneReplicaValue } from '../versions.ts'

/**
 * Applies an update in the scheme `everyone`, which does not order writes. Clients send updates to all replicas, and
 * each replica keeps the update that arrives last (CS162, lecture on key-value stores: "are all replicas applying
 * updates in the same order?").
 */
export function applyUnorderedUpdate(
  n: QuorumReplicaState,
  { key, copy }: KeyWithReplicaValue,
  ctx: QuorumContext,
): void {
  ctx.noteDetail?.({ kind: 'unorderedUpdateApplied', key, old: copyData(n.copies[key]), copy })
  n.copies[key] = cloneReplicaValue(copy)
}

/** The pseudocode of replication without ordering (the scheme `everyone`), in which the last write to arrive wins. */
export const UNORDERED_REPLICATION_PSEUDOCODE: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('put', 'client.put(k, v)', {
    send: 'send update(k, v) to all N',
    wait: 'wait for W acks',
    ok: 'return ok',
    failed: 'if more than N − W refuse: fail',
    timeout: 'on timeout: return unavailable',
  }),
  definePseudocodeProcedure('apply', 'replica.update(k, v)', {
    'write.refuse': 'if write fails: return refused',
    store: 'store[k] = v',
    'write.ack': 'return ack',
  }),
  definePseudocodeProcedure('get', 'client.get(k)', {
    send: 'send read(k) to replicas',
    wait: 'wait for R responses',
    return: 'return the first response',
    timeout: 'on timeout: ask remaining replicas',
    unavailable: 'on last timeout: return unavailable',
  }),
  definePseudocodeProcedure('read', 'replica.read(k)', { return: 'return store[k]' }),
]
