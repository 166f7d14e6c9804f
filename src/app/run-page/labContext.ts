import { createContext } from 'react'
import type { BuiltInScenario, LabViews } from '../../labs/lab.ts'

export interface CurrentLab {
  readonly views: LabViews
  readonly scenarios: readonly BuiltInScenario[]
}

/** Provides the current lab to the panes that all labs share. */
export const LabContext = createContext<CurrentLab | undefined>(undefined)
