import type { World } from '../../../engine/kernel/world.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'

const HINTS = {
  crash: 'Stop the node without notifying the other nodes',
  recover: 'Restart the node with the routing tables that it had before the crash',
}

/** Returns the actions currently available for a node. They appear in its menu and as buttons in the inspector. */
export function getOverlayNodeMenuItems(node: DhtId, world: World<OverlayNodeState>): MenuItem[] {
  const isMember = getOverlayNodeStatus(world, node) === 'member'
  const hint = isMember ? 'Detect crashed nodes and repair this node’s routing tables' : 'This node has not joined yet'
  const repair = {
    ...createActionMenuItem('Repair', hint, { do: 'repair', node }),
    disabled: !isMember,
    isPrimary: true,
  }
  return buildNodeMenu(world, node, HINTS, (crash) => [repair, crash])
}
