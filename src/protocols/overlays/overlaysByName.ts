import { overlayAlgorithmForCan } from './can/can.ts'
import type { OverlayName } from './config.ts'
import { kademliaOverlayAlgorithm } from './kademlia/kademlia.ts'
import type { OverlayAlgorithm } from './overlay.ts'
import { pastryOverlayAlgorithm } from './pastry/pastry.ts'
import type { OverlayNodeState } from './peer.ts'
import { tapestryOverlayAlgorithm } from './tapestry/tapestry.ts'

/** The four DHT protocols, keyed by the value of `config.overlay`. */
export const OVERLAYS_BY_NAME: Readonly<Record<OverlayName, OverlayAlgorithm<OverlayNodeState>>> = {
  can: overlayAlgorithmForCan,
  pastry: pastryOverlayAlgorithm,
  tapestry: tapestryOverlayAlgorithm,
  kademlia: kademliaOverlayAlgorithm,
}
