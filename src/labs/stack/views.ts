import type { CombinedSystemsAction, CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { InvariantsPane } from '../../ui/invariants/InvariantsPane.tsx'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { StackStage } from './components/StackStage.tsx'
import { stackGlossary } from './glossary.ts'
import { stackLegend } from './legend.tsx'
import { stackLessons } from './lessons.ts'
import { StackLayersPane } from './panes/StackLayersPane.tsx'
import { StackParameters } from './panes/StackParameters.tsx'
import { StackStatePane } from './panes/StackStatePane.tsx'
import { STACK_VIEW_TOGGLES } from './scene.ts'

const LAYERS_PANE = createSidebarPane('Layers', StackLayersPane, { showsInPresenterMode: true })

export const combinedSystemsViews = defineLabViews<unknown, CombinedSystemsConfig, CombinedSystemsAction>({
  Stage: StackStage,
  listToggles: () => STACK_VIEW_TOGGLES,
  Parameters: StackParameters,
  panes: [
    createCodePane(),
    LAYERS_PANE,
    createSidebarPane('State', StackStatePane),
    createInvariantsPane(InvariantsPane),
  ],
  lessons: stackLessons,

  glossary: stackGlossary,
  legend: stackLegend,
})
