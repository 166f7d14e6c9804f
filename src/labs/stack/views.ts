import type { Scenario } from '../../engine/scenario/scenario.ts'
import { InvariantsPane } from '../../ui/Checks.tsx'
import { CodePane } from '../../ui/CodePane.tsx'
import type { LabViews, Pane } from '../lab.ts'
import { glossary } from './glossary.ts'
import { layerLanes } from './lanes.ts'
import { lessons } from './lessons.ts'
import { LayersPane } from './panes/LayersPane.tsx'
import { StatePane } from './panes/StatePane.tsx'
import { StackParameters } from './StackParameters.tsx'
import { StackStage } from './StackStage.tsx'
import { stackSigns } from './signs.tsx'

const LAYERS_PANE: Pane = {
  id: 'Layers',
  label: 'Layers',
  Content: LayersPane,
  kind: 'state',
  showsInPresenterMode: true,
}

const hasCrash = ({ actions }: Scenario) => actions.some((action) => action.do === 'crash')
const hasNoCrash = (scenario: Scenario) => !hasCrash(scenario)

export const stackViews: LabViews = {
  Stage: StackStage,
  Parameters: StackParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: CodePane, kind: 'code', appliesTo: hasNoCrash },
    { ...LAYERS_PANE, appliesTo: hasNoCrash },
    // The table of crash effects needs the whole height, so the code moves to a tab.
    { ...LAYERS_PANE, tabbed: true, appliesTo: hasCrash },
    { id: 'Code', label: 'Code', Content: CodePane, kind: 'code', tabbed: true, appliesTo: hasCrash },
    { id: 'State', label: 'State', Content: StatePane, kind: 'state', onlyNarrow: true },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: InvariantsPane,
      kind: 'state',
      tabbed: true,
      showsInPresenterMode: true,
    },
  ],
  lessons,
  hasOpenEndedOperations: true,
  glossary,
  legend: stackSigns,
  ...layerLanes,
}
