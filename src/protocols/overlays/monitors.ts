import type { World } from '../../engine/kernel/world.ts'
import type { InvariantMonitors } from '../../engine/run/invariantMonitor.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { KademliaState } from './kademlia/buckets.ts'
import { hasBucketOutOfRange } from './kademlia/kademlia.ts'
import type { OverlayPeer } from './peer.ts'

export function createOverlayMonitors(world: World<OverlayPeer>): InvariantMonitors {
  return {
    BucketsInRange: {
      afterStep(node) {
        const peer = world.state(node) as KademliaState
        return peer.isMember && world.status(node) === 'up' && hasBucketOutOfRange(peer, node as DhtId)
      },
    },
  }
}
