import type { OverlayConfig } from '../../protocols/overlays/config.ts'
import { getOtherOverlayProperties } from '../../protocols/overlays/properties.ts'
import { createDhtCommands } from '../dht/commands.ts'
import { dhtTimelineLanes } from '../dht/lanes.ts'
import type { LabViews } from '../lab.ts'
import { OverlayParameters } from './components/OverlayParameters.tsx'
import { OverlayStage } from './components/OverlayStage.tsx'
import { overlayGlossary } from './glossary.ts'
import { overlayLegend } from './legend.tsx'
import { overlayLessons } from './lessons.ts'
import { getOverlayNodeStatus } from './model/nodeStatus.ts'
import { OverlayCode } from './panes/OverlayCode.tsx'
import { OverlayInspector } from './panes/OverlayInspector.tsx'
import { OverlayInvariants } from './panes/OverlayInvariants.tsx'

/** The views of the lab for CAN, Pastry, Tapestry and Kademlia. */
export const overlayViews: LabViews = {
  Stage: OverlayStage,
  Parameters: OverlayParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: OverlayCode, kind: 'code' },
    { id: 'State', label: 'State', Content: OverlayInspector, kind: 'state' },
    { id: 'Checks', label: 'Invariants', Content: OverlayInvariants, kind: 'state', showsInPresenterMode: true },
  ],
  lessons: overlayLessons,
  glossary: overlayGlossary,
  tryIt: { examples: { disable: 'overlays-can-join' } },
  legend: overlayLegend,
  commands: createDhtCommands('overlays', 'Repair all nodes'),
  lanes: dhtTimelineLanes,
  hiddenProperties: (config) => getOtherOverlayProperties((config as OverlayConfig).overlay),
  laneState: getOverlayNodeStatus,
}
