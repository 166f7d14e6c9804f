import { createContext, type ReactNode } from 'react'
import type { ActionEntries } from '../menus/actionEntries.ts'

/** The run page's parts of the actions. Embeds and comparisons have no actions, so they provide none. */
export const RunPageActionsContext = createContext<{
  /** The element beside the narration, into which the figure renders its actions. */
  readonly target: HTMLElement | null
  /** The entries at the end of every More menu. */
  readonly sharedEntries?: ActionEntries
}>({ target: null })

/** The switch between the figure's named views, which the action bar shows. */
export const FigureViewSwitchContext = createContext<ReactNode>(null)
