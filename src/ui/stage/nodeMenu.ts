import type { Address } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { UnvalidatedAction } from '../../engine/scenario/scenario.ts'
import { performAction } from '../../store/session/performAction.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'

export interface ActionMenuItem extends MenuItem {
  /** Performs the action and returns whether it succeeded. */
  run(): boolean
}

/**
 * Creates a menu item that performs an action at the current step.
 *
 * @param steps the number of steps that the action takes.
 */
export function createActionMenuItem(
  label: string,
  hint: string,
  action: UnvalidatedAction,
  steps = 1,
): ActionMenuItem {
  return { label, hint, action, run: () => performAction(action, steps) }
}

/** Makes an item a button beside the selected node. */
export const asPrimaryItem = <Item extends MenuItem>(item: Item): Item => ({ ...item, isPrimary: true })

/**
 * Returns a node's menu: Crash while the node is up, Recover after a crash, and nothing once the node has left.
 *
 * @param withLabItems adds the lab's own items around the Crash item. It is called only for a node that is up.
 */
export function buildNodeMenu(
  world: Pick<World, 'status'>,
  node: Address,
  hints: { readonly crash: string; readonly recover: string },
  withLabItems = (crash: MenuItem): MenuItem[] => [crash],
): MenuItem[] {
  const status = world.status(node)
  const createItem = (label: string, verb: keyof typeof hints): MenuItem =>
    asPrimaryItem(createActionMenuItem(label, hints[verb], { do: verb, node }))
  if (status === 'up') return withLabItems(createItem('Crash', 'crash'))
  return status === 'stopped' ? [] : [createItem('Recover', 'recover')]
}
