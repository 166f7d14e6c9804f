import { createContext, use } from 'react'
import type { Address } from '../../engine/kernel/role.ts'
import type { FigureToggle } from '../stage/figureViews.tsx'

/** A key step shows or hides the card with this toggle. */
export const BELIEFS_TOGGLE: FigureToggle = { name: 'beliefs', label: 'Beliefs', on: false }

export const NodeOfCardContext = createContext<Address | undefined>(undefined)

/** Returns the node whose card is beside the figure. The figure can then omit what the card shows. */
export const useNodeOfCard = (): Address | undefined => use(NodeOfCardContext)
