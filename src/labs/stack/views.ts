import { Checks } from '../../ui/Checks.tsx'
import { CodePane } from '../../ui/CodePane.tsx'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { layerLanes } from './lanes.ts'
import { lessons } from './lessons.ts'
import { LayersPane } from './panes/LayersPane.tsx'
import { StatePane } from './panes/StatePane.tsx'
import { StackParameters } from './StackParameters.tsx'
import { StackStage } from './StackStage.tsx'
import { stackSigns } from './signs.tsx'

/** The page of the whole stack. */
export const stackViews: LabViews = {
  Stage: StackStage,
  Parameters: StackParameters,
  panes: [
    { id: 'Layers', label: 'Layers', Content: LayersPane, kind: 'state', tabbed: true, projected: true },
    { id: 'State', label: 'State', Content: StatePane, kind: 'state', onlyNarrow: true },
    { id: 'Code', label: 'Code', Content: CodePane, kind: 'code', tabbed: true },
    { id: 'Checks', label: 'Invariants', Content: Checks, kind: 'state', tabbed: true, projected: true },
  ],
  lessons,
  glossary,
  signs: stackSigns,
  ...layerLanes,
}
