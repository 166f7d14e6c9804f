import type { CombinedSystemsAction, CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { COMBINED_SYSTEMS_LAYERS } from '../../protocols/stack/layers.ts'
import { defaultTimelineLaneProvider } from '../../scene/timeline/defaultLanes.ts'
import type { TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'
import { InvariantsPane } from '../../ui/invariants/InvariantsPane.tsx'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { StackStage } from './components/StackStage.tsx'
import { stackGlossary } from './glossary.ts'
import { stackLegend } from './legend.tsx'
import { stackLessons } from './lessons.ts'
import { layerOfNode, STACK_LAYER_TITLES } from './model/layerNodes.ts'
import { isOutageUndetected, machineOutagesOf } from './model/outages.ts'
import { StackLayersPane } from './panes/StackLayersPane.tsx'
import { StackParameters } from './panes/StackParameters.tsx'
import { StackStatePane } from './panes/StackStatePane.tsx'
import { STACK_VIEW_TOGGLES } from './scene.ts'

/** The names of the timeline lanes. “MapReduce” is too long, so that lane is called “Job”. */
const LANES = { ...STACK_LAYER_TITLES, mapreduce: 'Job' }

/** One timeline lane per layer. A lane is red while its layer has not yet detected a machine's crash. */
const stackTimelineLanes: TimelineLaneProvider = {
  ...defaultTimelineLaneProvider,
  lanes: () => COMBINED_SYSTEMS_LAYERS.map((layer) => LANES[layer]),
  shared: {
    laneOf: (node, input) => LANES[layerOfNode(node, input)],
    stateAt: (recording, step, lane) =>
      COMBINED_SYSTEMS_LAYERS.some(
        (layer) =>
          LANES[layer] === lane && machineOutagesOf(recording).some((item) => isOutageUndetected(item, layer, step)),
      )
        ? 'down'
        : 'member',
  },
}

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
  ...stackTimelineLanes,
})
