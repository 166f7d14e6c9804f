import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'

/**
 * Returns the pseudocode of the leader scheme, in which `ackAfter` followers store a put before the leader acknowledges
 * it.
 */
export function createLeaderBasedPseudocode(ackAfter: number): readonly PseudocodeProcedure[] {
  const followers = formatCount(ackAfter, 'follower')
  return [
    definePseudocodeProcedure('ask', 'client.put(k, v), get(k)', {
      send: 'send request(k, v, term) to leader',
      return: 'return the reply',
      deposed: 'if term is outdated: retry',
      timeout: 'on timeout: term += 1 (next leader)',
    }),
    definePseudocodeProcedure('lead', 'leader.request(k, v, t)', {
      if: 'if sender’s term < term: reject',
      'write.refuse': 'if write fails: return refused',
      ...(ackAfter === 0
        ? {
            apply: 'store[k] = (v, term, ++index)',
            reply: 'return ok (put) or store[k] (get)',
            forward: 'later: forward(k, v) to followers',
          }
        : {
            forward: 'forward(k, v, ++index) to followers',
            wait: `wait for acks from ${followers}`,
            apply: 'store[k] = (v, term, index)',
            reply: 'return ok (put) or store[k] (get)',
          }),
    }),
    definePseudocodeProcedure('follow', 'follower.forward(k, v, t, i)', {
      if: 'if sender’s term < term: reject',
      store: 'if newer: store[k] = (v, t, i)',
      ack: 'return “stored”',
    }),
    definePseudocodeProcedure('takeOver', 'replica.takeOver(t)', {
      'take.collect': 'term = t; collect the others’ values',
      'take.adopt': `wait for N − ${Math.max(1, ackAfter)} values; keep the newest`,
      'take.lead': 'become leader',
    }),
  ]
}
