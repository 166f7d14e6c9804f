import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'

/** Maymounkov and Mazières 2002, sections 2.2 to 2.5, with the replacement cache of section 4.1. */
export const kademliaPseudocode: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('lookup', 'n.lookup(key)', {
    best: 'best = k closest contacts of n',
    while: 'until all nodes in best have replied',
    ask: '  query α of them in parallel',
    silent: '  drop nodes that time out',
    merge: '  best = k closest seen so far',
    return: 'return best, or the value if found',
  }),
  definePseudocodeProcedure('find', 'on FIND_NODE / FIND_VALUE', {
    value: 'FIND_VALUE: return value if stored',
    nodes: 'return the k closest contacts',
  }),
  definePseudocodeProcedure('put', 'n.put(key, value)', {
    send: 'for each x in lookup(key)',
    store: '  send STORE(key, value) to x',
  }),
  definePseudocodeProcedure('seen', 'on any message from node x', {
    append: 'move x to the tail of its k-bucket',
    relax: 'the closest buckets may exceed size k',
    spare: 'else if full: keep x as a spare',
    trim: 'trim farther buckets to k contacts',
    keys: 'send a new contact x the keys near x',
  }),
  definePseudocodeProcedure('join', 'n.join(w)', {
    ask: 'add w to a k-bucket; lookup(n)',
    refresh: 'look up a random ID in each bucket',
  }),
  definePseudocodeProcedure('repair', 'n.repair()', {
    probe: 'send PING to every contact',
    forget: 'if no reply: replace the contact',
    refresh: 'lookup(n); refresh the buckets',
    keys: 'republish the stored keys',
  }),
]
