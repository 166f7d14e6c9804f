import type { World } from '../../../engine/kernel/world.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { OverlayPeer } from '../../../protocols/overlays/peer.ts'
import { performAction } from '../../../store/session/performAction.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { getOverlayNodeStatus } from '../model/nodeStatus.ts'

/** Returns the actions currently available for a node. They appear in its menu and as buttons in the inspector. */
export function getOverlayNodeActions(node: DhtId, world: World<OverlayPeer>): MenuItem[] {
  const status = getOverlayNodeStatus(world, node)
  if (status === 'down')
    return [
      {
        label: 'Recover',
        hint: 'Restart the node with the routing tables that it had before the crash',
        run: () => performAction({ do: 'recover', node }),
      },
    ]
  const isMember = status === 'member'
  return [
    {
      label: 'Repair',
      hint: isMember ? 'Detect crashed nodes and repair this node’s routing tables' : 'This node has not joined yet',
      disabled: !isMember,
      run: () => performAction({ do: 'repair', node }),
    },
    {
      label: 'Crash',
      hint: 'Stop the node without notifying the other nodes',
      run: () => performAction({ do: 'crash', node }),
    },
  ]
}
