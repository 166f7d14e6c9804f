import { createContext } from 'react'
import type { BuiltIn, LabViews } from '../labs/lab.ts'

export interface ShownLab {
  readonly views: LabViews
  readonly scenarios: readonly BuiltIn[]
}

/** Provides the current lab to the panes that all labs share. */
export const LabContext = createContext<ShownLab | undefined>(undefined)
