import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../../definePseudocodeProcedure.ts'
import { QUERY_DELIVERY_PSEUDOCODE, QUERY_FORWARDING_PSEUDOCODE } from '../forwarding.ts'

/** Based on Ratnasamy et al. 2001, sections 2.1 to 2.3, which describe the algorithm in prose only. */
export const pseudocodeForCan: readonly PseudocodeProcedure[] = [
  definePseudocodeProcedure('route', 'n.route(key, msg)', {
    if: 'if point(key) ∈ n.zone',
    deliver: '  return n.deliver(key, msg)',
    nearest: 'next = neighbor closest to key',
    ...QUERY_FORWARDING_PSEUDOCODE,
  }),
  ...QUERY_DELIVERY_PSEUDOCODE,
  definePseudocodeProcedure('join', 'n.join(a)', {
    ask: 'a.route(n, join)',
    zone: 'n.zone = the zone in the reply',
    announce: 'send update to all neighbors',
  }),
  definePseudocodeProcedure('split', 'on join of new node j', {
    halve: 'split n.zone along the next axis',
    give: 'give j the half with point(j)',
    update: 'send update to all neighbors',
  }),
  definePseudocodeProcedure('update', 'on update from node x', {
    yield: 'give up zones that x also owns',
    neighbour: 'x is a neighbor if it borders n',
    keys: 'send x the keys in x’s zone',
  }),
  definePseudocodeProcedure('repair', 'n.repair()', {
    probe: 'probe every neighbor',
    wait: 'let a lower-ID node repair first',
    ring: 'ask farther nodes who owns the zone',
    vacant: 'for each zone without an owner',
    takeover: '  its smallest neighbor takes over',
    forget: 'remove neighbors that timed out',
  }),
  definePseudocodeProcedure('takeover', 'n.takeover(zone)', {
    take: 'add zone; merge it if possible',
    update: 'send update to all neighbors',
  }),
]
