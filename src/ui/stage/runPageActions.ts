import { type ComponentType, createContext, type ReactNode } from 'react'

/** The run page's parts of the actions. Embeds and comparisons have no actions, so they provide none. */
export const RunPageActionsContext = createContext<{
  /** The element beside the narration, into which the figure renders its actions. */
  readonly target: HTMLElement | null
  /** The right column of the More menu. */
  readonly TryIt?: ComponentType
  /** If true, the first click on a node opens its menu, because the page shows no other actions. */
  readonly opensMenuOnFirstClick?: boolean
}>({ target: null })

/** The figure's part of the More menu: the checkboxes that show or hide its marks. */
export const FigureViewOptionsContext = createContext<ReactNode>(null)
