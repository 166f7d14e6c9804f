import { can } from './can/can.ts'
import type { OverlayName } from './config.ts'
import { kademlia } from './kademlia/kademlia.ts'
import type { Overlay } from './overlay.ts'
import { pastry } from './pastry/pastry.ts'
import type { Peer } from './peer.ts'
import { tapestry } from './tapestry/tapestry.ts'

/** The four DHT protocols, keyed by the value of `config.overlay`. */
export const OVERLAYS: Readonly<Record<OverlayName, Overlay<Peer>>> = { can, pastry, tapestry, kademlia }
