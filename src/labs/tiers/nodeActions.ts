import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'
import { asPrimaryItem, buildNodeMenu, createActionMenuItem } from '../../ui/stage/nodeMenu.ts'

const HINTS = {
  crash: 'Stop the node without notifying the others',
  recover: 'Restart the node; the contents of its memory are lost',
}

export function buildWebTiersNodeMenu(node: Address, world: World<WebTiersNodeState>): MenuItem[] {
  return buildNodeMenu(world, node, HINTS, (crash) => {
    if (node === 'jobs')
      return [
        createActionMenuItem('Rebuild index', 'Start a background job that builds a new index', { do: 'rebuild' }),
        crash,
      ].map(asPrimaryItem)
    if (world.state(node)?.role !== 'copy') return [crash]
    return [
      createActionMenuItem('Stall', 'Make the replica’s next reply slow', { do: 'stall', node }),
      createActionMenuItem('Clear cache', 'Remove all keys from the replica’s cache', { do: 'clear', node }),
      crash,
    ].map(asPrimaryItem)
  })
}
