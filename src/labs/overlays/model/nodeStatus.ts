import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'

export type OverlayNodeStatus = 'member' | 'joining' | 'down' | 'absent'

export function getOverlayNodeStatus(world: World, id: Address): OverlayNodeStatus {
  const status = world.status(id)
  if (status === undefined) return 'absent'
  if (status !== 'up') return 'down'
  return (world.state(id) as OverlayNodeState).isMember ? 'member' : 'joining'
}
