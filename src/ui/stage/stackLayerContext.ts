import { createContext } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'

/**
 * Defined while a lab's figure draws one system (layer) of a run that combines several systems. The lab's own actions
 * and parameters do not apply to such a run, so `menuOf` supplies the node menus.
 */
export const NodeMenusInStackLayerContext = createContext<{ menuOf(node: Address): readonly MenuItem[] } | undefined>(
  undefined,
)
