import { createContext } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'

/**
 * Provided when a lab's figure shows one layer of the lab that combines all systems. The figure's own actions and
 * parameters do not apply there, so `menuOf` supplies the node menus.
 */
export const WholeStackLayerContext = createContext<{ menuOf(node: Address): readonly MenuItem[] } | undefined>(
  undefined,
)
