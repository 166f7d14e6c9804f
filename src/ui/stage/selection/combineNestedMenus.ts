import type { Address } from '../../../engine/kernel/role.ts'
import type { MenuItem } from '../../menus/ContextMenu.tsx'

interface CombinedMenu {
  /** The innermost node that has actions. The menu has this node's title. */
  readonly owner: Address | undefined
  readonly items: readonly MenuItem[]
}

/**
 * Lists the actions of a clicked node before those of the nodes around it, which name their node: "Crash (w1)".
 *
 * @param nodes the outermost node first.
 */
export function combineNestedMenus(
  nodes: readonly Address[],
  itemsOf: (node: Address) => readonly MenuItem[],
  titleOf: (node: Address) => string,
): CombinedMenu {
  const [own, ...outer] = nodes
    .toReversed()
    .map((node) => ({ node, items: itemsOf(node) }))
    .filter(({ items }) => items.length > 0)
  const named = outer.flatMap(({ node, items }) =>
    items.map((item) => ({ ...item, label: `${item.label} (${titleOf(node)})` })),
  )
  return { owner: own?.node ?? nodes[0], items: [...(own?.items ?? []), ...named] }
}
