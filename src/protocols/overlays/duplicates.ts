import type { Behavior } from '../../engine/kernel/role.ts'
import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { withDuplicateSuppression } from '../dht/duplicateSuppression.ts'
import type { Timeout } from '../dht/requests.ts'
import { procedure } from '../listing.ts'
import type { OverlayCommand, OverlayMessage } from './messages.ts'
import type { Peer } from './peer.ts'

type OverlayBehaviour = Behavior<Peer, OverlayMessage, Timeout, OverlayCommand>

export const RECEIVE: ListingProcedure = procedure('receive', 'n.receive(msg)', {
  duplicate: 'discard msg if it is a duplicate',
})

/**
 * Only runs with random duplication need sequence numbers. A message that the user duplicates is copied once, not again
 * at every hop.
 */
export const duplicatesMessages = ({ network }: Scenario): boolean => network.duplication > 0

/**
 * Adds sequence numbers to every kind of message, because updates, announcements and multicasts trigger further
 * messages, just as queries do.
 */
export function suppressingDuplicates(behaviour: OverlayBehaviour): OverlayBehaviour {
  return {
    ...behaviour,
    role: (address) =>
      withDuplicateSuppression(behaviour.role(address), () => true, {
        line: 'receive.duplicate',
        routine: true,
      }),
  }
}
