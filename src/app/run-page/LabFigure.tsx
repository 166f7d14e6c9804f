import { memo } from 'react'
import { LogicalTimeDiagramOrChildren } from '../../features/logical-time/logicalTimeFeature.tsx'
import type { LabViews } from '../../labs/lab.ts'
import { FigureWithBeliefs } from '../../ui/beliefs/FigureWithBeliefs.tsx'
import { SessionBeforeDeliveryProvider } from '../presenter/KeyStepScope.tsx'

interface LabFigureProps {
  readonly views: LabViews
  /** Whether a panel is open beside the figure. */
  readonly hasPanel?: boolean
}

/** The lab's figure, or the logical time diagram in its place. It follows the cursor by itself. */
export const LabFigure = memo(function LabFigure({ views: { Stage, beliefs }, hasPanel = false }: LabFigureProps) {
  return (
    <SessionBeforeDeliveryProvider>
      <LogicalTimeDiagramOrChildren>
        {beliefs ? (
          <FigureWithBeliefs source={beliefs} hasPanel={hasPanel}>
            <Stage />
          </FigureWithBeliefs>
        ) : (
          <Stage />
        )}
      </LogicalTimeDiagramOrChildren>
    </SessionBeforeDeliveryProvider>
  )
})
