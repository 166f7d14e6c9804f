import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import { QUERY_DELIVERY_PSEUDOCODE, QUERY_FORWARDING_PSEUDOCODE } from '../forwarding.ts'
import { createTableRepairPseudocode } from '../prefix/repair.ts'

/** Based on Rowstron and Druschel 2001: routing follows table 1, and node arrival and departure follow section 2.4. */
export const pastryPseudocode: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('route', 'n.route(key, msg)', {
    inLeaves: 'if key in range of leaf set L',
    leaves: '  next = closest to key among L and n',
    shl: 'else l = shared prefix length',
    table: '  next = R[l][digit l of key]',
    rare: '  if nil: next = any closer node',
    deliver: 'if next = n: deliver(key, msg)',
    ...QUERY_FORWARDING_PSEUDOCODE,
  }),
  ...QUERY_DELIVERY_PSEUDOCODE,
  definePseudocodeProcedure('join', 'n.join(a)', {
    ask: 'a.route(n, join)',
    rows: 'R = rows from nodes on the path',
    leaves: 'L = leaf set of the last node',
    announce: 'announce n to all nodes in R and L',
  }),
  definePseudocodeProcedure('arrived', 'n.arrived(x)', {
    learn: 'add x to L and R where it fits',
    keys: 'send x the keys closer to x',
  }),
  ...createTableRepairPseudocode('hand over keys to closer nodes'),
]
