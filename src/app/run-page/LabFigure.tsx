import { memo } from 'react'
import { LogicalTimeDiagramOrChildren } from '../../features/logical-time/logicalTimeFeature.tsx'
import type { LabViews } from '../../labs/lab.ts'
import { SessionBeforeDeliveryProvider } from '../presenter/KeyStepScope.tsx'

/** The lab's figure, or the logical time diagram in its place. It follows the cursor by itself. */
export const LabFigure = memo(function LabFigure({ views }: { views: LabViews }) {
  return (
    <SessionBeforeDeliveryProvider>
      <LogicalTimeDiagramOrChildren>
        <views.Stage />
      </LogicalTimeDiagramOrChildren>
    </SessionBeforeDeliveryProvider>
  )
})
