import type { OverlayAction, OverlayConfig } from '../../protocols/overlays/config.ts'
import type { OverlayNodeState } from '../../protocols/overlays/peer.ts'
import { inapplicableOverlayProperties } from '../../protocols/overlays/properties.ts'
import { createDhtPaletteCommands } from '../dht/commands.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { OverlayParameterControls } from './components/OverlayParameterControls.tsx'
import { OverlayStage } from './components/OverlayStage.tsx'
import { overlayGlossary } from './glossary.ts'
import { overlayLegend } from './legend.tsx'
import { overlayLessons } from './lessons.ts'
import { getOverlayNodeStatus } from './model/nodeStatus.ts'
import { FIGURE_TOGGLES_BY_DHT } from './model/toggles.ts'
import { OverlayCodePane } from './panes/OverlayCodePane.tsx'
import { OverlayInspector } from './panes/OverlayInspector.tsx'

/** Returns the invariants to hide, because they apply only to other overlays than the one in `config`. */
const hiddenProperties = (config: OverlayConfig) => inapplicableOverlayProperties(config.overlay)

/** The views of the lab for CAN, Pastry, Tapestry and Kademlia. */
export const overlayViews = defineLabViews<OverlayNodeState, OverlayConfig, OverlayAction>({
  Stage: OverlayStage,
  listToggles: ({ config }) => FIGURE_TOGGLES_BY_DHT[config.overlay],
  Parameters: OverlayParameterControls,
  panes: [createCodePane(OverlayCodePane), createSidebarPane('State', OverlayInspector), createInvariantsPane()],
  lessons: overlayLessons,
  glossary: overlayGlossary,
  tryIt: { examples: { disable: 'overlays-can-join' } },
  legend: overlayLegend,
  commands: createDhtPaletteCommands('overlays', 'Repair all nodes'),
  hiddenProperties,
  nodeStatusOf: getOverlayNodeStatus,
})
