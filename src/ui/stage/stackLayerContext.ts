import { createContext } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { MenuItem } from '../menus/ContextMenu.tsx'

/**
 * Provided when a lab draws one layer of another lab's run. That run does not support the drawing lab's actions and
 * parameters.
 */
export const StackLayerContext = createContext<{ menuOf(node: Address): readonly MenuItem[] } | undefined>(undefined)
