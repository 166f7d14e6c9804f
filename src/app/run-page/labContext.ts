import { type ComponentType, createContext, type ReactNode } from 'react'
import type { Lab, LabViews } from '../../labs/lab.ts'

export interface LabRunPageProps {
  readonly lab: Pick<Lab, 'id' | 'title'>
  readonly views: LabViews
  /**
   * Set when the page shows only one layer of a run. The open panel, such as "What if?", is wrapped in this component
   * so that it still sees all layers.
   */
  readonly WholeRunScope?: ComponentType<{ children: ReactNode }>
  /** Content shown above the stage and the sidebar. */
  readonly children?: ReactNode
}

export interface CurrentLab {
  readonly views: LabViews
}

/** Provides the current lab to the panes that all labs share. */
export const LabContext = createContext<CurrentLab | undefined>(undefined)
