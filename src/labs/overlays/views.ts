import type { OverlayConfig } from '../../protocols/overlays/config.ts'
import { getOtherOverlayProperties } from '../../protocols/overlays/properties.ts'
import { dhtCommands } from '../dht/commands.ts'
import { lanes } from '../dht/lanes.ts'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { lessons } from './lessons.ts'
import { OverlayParameters } from './OverlayParameters.tsx'
import { OverlayStage } from './OverlayStage.tsx'
import { OverlayChecks } from './panes/OverlayChecks.tsx'
import { OverlayCode } from './panes/OverlayCode.tsx'
import { OverlayInspector } from './panes/OverlayInspector.tsx'
import { standingOf } from './picture/standing.ts'
import { overlaySigns } from './signs.tsx'

/** The views of the lab for CAN, Pastry, Tapestry and Kademlia. */
export const overlayViews: LabViews = {
  Stage: OverlayStage,
  Parameters: OverlayParameters,
  panes: [
    { id: 'Code', label: 'Code', Content: OverlayCode, kind: 'code' },
    { id: 'State', label: 'State', Content: OverlayInspector, kind: 'state' },
    { id: 'Checks', label: 'Invariants', Content: OverlayChecks, kind: 'state', showsInPresenterMode: true },
  ],
  lessons,
  glossary,
  tryIt: { examples: { disable: 'overlays-can-join' } },
  legend: overlaySigns,
  commands: dhtCommands('overlays', 'Repair all nodes'),
  lanes,
  hiddenProperties: (config) => getOtherOverlayProperties((config as OverlayConfig).overlay),
  laneState: standingOf,
}
