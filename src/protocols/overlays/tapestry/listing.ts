import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import { QUERY_DELIVERY_PSEUDOCODE, QUERY_FORWARDING_PSEUDOCODE } from '../forwarding.ts'
import { createTableRepairPseudocode } from '../prefix/repair.ts'

/** Based on Zhao et al. 2004, section III: NextHop, object publication and location, and node insertion. */
export const tapestryPseudocode: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('route', 'n.route(key, msg)', {
    level: 'for each remaining row l',
    digit: '  d = digit l of key',
    surrogate: '  while R[l][d] = nil: d = d + 1',
    table: '  next = R[l][d]; stop if next ≠ n',
    deliver: 'if next = n: n is the root',
    ...QUERY_FORWARDING_PSEUDOCODE,
  }),
  definePseudocodeProcedure('publish', 'n.publish(key, server)', {
    keep: 'the server stores the object',
    pointer: 'each hop stores a pointer to it',
  }),
  definePseudocodeProcedure('locate', 'n.routeToObject(key)', {
    here: 'if n stores key: deliver(key, get)',
    pointer: 'if n has a pointer: next = server',
  }),
  ...QUERY_DELIVERY_PSEUDOCODE,
  definePseudocodeProcedure('join', 'n.join(a)', {
    ask: 'surrogate = a.route(n, join)',
    copy: 'R = the surrogate’s routing table',
    announce: 'announce n to all nodes in R',
    reached: 'add the multicast’s receivers to R',
  }),
  definePseudocodeProcedure('insert', 'n.insert(x, prefix)', {
    learn: 'add x to R if it fits',
    pointers: 'give x the pointers now routed via x',
    multicast: 'multicast to each longer prefix',
    ack: 'when all have replied: acknowledge',
  }),
  ...createTableRepairPseudocode('republish the stored objects'),
]
