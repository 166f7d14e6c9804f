import type { SparkAction, SparkConfig } from '../../protocols/spark/config.ts'
import type { SparkNodeState } from '../../protocols/spark/state.ts'
import { defineLabViews } from '../lab.ts'
import { SparkLabStage } from './components/SparkLabStage.tsx'
import { SparkParameterControls } from './controls/SparkParameterControls.tsx'
import { sparkGlossary } from './glossary.ts'
import { sparkLegend } from './legend.tsx'
import { sparkLessons } from './lessons.ts'
import { LINEAGE_TOGGLES } from './model/lineageToggles.ts'
import { sparkPanes } from './panes/sparkPanes.tsx'

export const sparkViews = defineLabViews<SparkNodeState, SparkConfig, SparkAction>({
  Stage: SparkLabStage,
  listToggles: () => LINEAGE_TOGGLES,
  Parameters: SparkParameterControls,
  refusedCode: {
    path: 'config.program',
    prepare: async (refused) => (await import('./editor/refusedProgram.ts')).createFallbackForInvalidProgram(refused),
  },
  panes: sparkPanes,
  lessons: sparkLessons,
  // This lab has no text of its own for a violation, so the page shows a general notice with the invariant's name.
  describeViolation: () => undefined,
  glossary: sparkGlossary,
  legend: sparkLegend,
})
