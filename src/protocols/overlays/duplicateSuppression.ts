import type { Behavior } from '../../engine/kernel/role.ts'
import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { defineProcedure } from '../defineProcedure.ts'
import { withDuplicateSuppression } from '../dht/duplicateSuppression.ts'
import type { DhtRequestTimeout } from '../dht/pendingRequests.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import type { OverlayPeer } from './peer.ts'

type OverlayBehavior = Behavior<OverlayPeer, OverlayMessage, DhtRequestTimeout, OverlayCommand>

export const OVERLAY_RECEIVE_PROCEDURE: ListingProcedure = defineProcedure('receive', 'n.receive(msg)', {
  duplicate: 'discard msg if it is a duplicate',
})

/**
 * Only runs with random duplication need sequence numbers. A message that the user duplicates is copied once, not again
 * at every hop.
 */
export const hasNetworkDuplication = ({ network }: Scenario): boolean => network.duplication > 0

/**
 * Adds sequence numbers to every kind of message, because updates, announcements and multicasts trigger further
 * messages, just as queries do.
 */
export function addOverlayDuplicateSuppression(behavior: OverlayBehavior): OverlayBehavior {
  return {
    ...behavior,
    role: (address) =>
      withDuplicateSuppression(behavior.role(address), () => true, {
        line: 'receive.duplicate',
        routine: true,
      }),
  }
}
