import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { TiersState } from '../../protocols/tiers/messages.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { MenuItem } from '../../ui/menus/ContextMenu.tsx'

/** Returns the menu items for a node in its current state. */
export function tiersNodeActions(node: Address, world: World<TiersState>): MenuItem[] {
  const item = (verb: string, label: string, hint: string): MenuItem => ({
    label,
    hint,
    run: () => performAction({ do: verb, node }),
  })
  if (world.status(node) !== 'up')
    return [item('recover', 'Recover', 'Restart the node; the contents of its memory are lost')]
  const crash = item('crash', 'Crash', 'Stop the node without notifying the others')
  if (node === 'jobs')
    return [
      {
        label: 'Rebuild index',
        hint: 'Start a background job that builds a new index',
        run: () => performAction({ do: 'rebuild' }),
      },
      crash,
    ]
  return world.state(node)?.role === 'copy'
    ? [
        item('stall', 'Stall', 'Make the replica’s next reply slow'),
        item('clear', 'Clear cache', 'Remove all keys from the replica’s cache'),
        crash,
      ]
    : [crash]
}
