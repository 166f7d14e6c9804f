import type { Scenario } from '../../engine/scenario/scenario.ts'
import { InvariantsPane } from '../../ui/invariants/InvariantsPane.tsx'
import { CodePane } from '../../ui/panes/CodePane.tsx'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import type { LabViews } from '../lab.ts'
import { StackStage } from './components/StackStage.tsx'
import { stackGlossary } from './glossary.ts'
import { stackLayerLanes } from './lanes.ts'
import { stackLegend } from './legend.tsx'
import { stackLessons } from './lessons.ts'
import { StackLayersPane } from './panes/StackLayersPane.tsx'
import { StackParameters } from './panes/StackParameters.tsx'
import { StackStatePane } from './panes/StackStatePane.tsx'

const LAYERS_PANE: SidebarPane = {
  id: 'Layers',
  label: 'Layers',
  Content: StackLayersPane,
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
    { id: 'State', label: 'State', Content: StackStatePane, kind: 'state', onlyNarrow: true },
    {
      id: 'Checks',
      label: 'Invariants',
      Content: InvariantsPane,
      kind: 'state',
      tabbed: true,
      showsInPresenterMode: true,
    },
  ],
  lessons: stackLessons,
  hasOpenEndedOperations: true,
  glossary: stackGlossary,
  legend: stackLegend,
  ...stackLayerLanes,
}
