import { canOverlay } from './can/can.ts'
import type { OverlayName } from './config.ts'
import { kademliaOverlay } from './kademlia/kademlia.ts'
import type { OverlayAlgorithm } from './overlay.ts'
import { pastryOverlay } from './pastry/pastry.ts'
import type { OverlayPeer } from './peer.ts'
import { tapestryOverlay } from './tapestry/tapestry.ts'

/** The four DHT protocols, keyed by the value of `config.overlay`. */
export const OVERLAYS_BY_NAME: Readonly<Record<OverlayName, OverlayAlgorithm<OverlayPeer>>> = {
  can: canOverlay,
  pastry: pastryOverlay,
  tapestry: tapestryOverlay,
  kademlia: kademliaOverlay,
}
