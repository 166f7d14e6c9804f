import type { SparkAction, SparkConfig } from '../../../protocols/spark/config.ts'
import type { SidebarPane } from '../../../ui/panes/sidebarPane.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../../sidebarPanes.tsx'
import { BytesReadComparisonPane } from './BytesReadComparisonPane.tsx'
import { findBytesReadBenchmarkForScenario } from './comparedRuns.ts'
import { SparkProgramPane } from './SparkProgramPane.tsx'
import { SparkStatePane } from './SparkStatePane.tsx'

export const sparkPanes: readonly SidebarPane<SparkConfig, SparkAction>[] = [
  createCodePane(SparkProgramPane),
  createSidebarPane('State', SparkStatePane),
  createSidebarPane('Load', BytesReadComparisonPane, {
    label: 'Bytes',
    appliesTo: (scenario) => findBytesReadBenchmarkForScenario(scenario) !== undefined,
    showsInPresenterMode: true,
  }),
  createInvariantsPane(),
]
