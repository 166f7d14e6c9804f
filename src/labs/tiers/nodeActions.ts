import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { TiersState } from '../../protocols/tiers/messages.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionItem } from '../../ui/stage/nodeMenu.ts'

const HINTS = {
  crash: 'Stop the node without notifying the others',
  recover: 'Restart the node; the contents of its memory are lost',
}

/** Returns the menu items for a node in its current state. */
export function tiersNodeActions(node: Address, world: World<TiersState>): MenuItem[] {
  return buildNodeMenu(world, node, HINTS, (crash) => {
    if (node === 'jobs')
      return [
        createActionItem('Rebuild index', 'Start a background job that builds a new index', { do: 'rebuild' }),
        crash,
      ]
    if (world.state(node)?.role !== 'copy') return [crash]
    return [
      createActionItem('Stall', 'Make the replica’s next reply slow', { do: 'stall', node }),
      createActionItem('Clear cache', 'Remove all keys from the replica’s cache', { do: 'clear', node }),
      crash,
    ]
  })
}
