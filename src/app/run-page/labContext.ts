import { createContext } from 'react'
import type { LabViews } from '../../labs/lab.ts'

export interface CurrentLab {
  readonly views: LabViews
}

/** Provides the current lab to the panes that all labs share. */
export const LabContext = createContext<CurrentLab | undefined>(undefined)
