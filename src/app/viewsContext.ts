import { createContext } from 'react'
import type { LabViews } from '../labs/lab.ts'

/** The views of the lab on screen, for the panes that all labs share. */
export const ViewsContext = createContext<LabViews | undefined>(undefined)
