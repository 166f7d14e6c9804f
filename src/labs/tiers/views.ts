import { defaultLaneSource } from '../../scene/plainLanes.ts'
import { InvariantsPane } from '../../ui/Checks.tsx'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { lessons } from './lessons.ts'
import { LoadPane } from './panes/LoadPane.tsx'
import { FanOutSlider } from './panes/Sliders.tsx'
import { TailPane } from './panes/TailPane.tsx'
import { TiersCode } from './panes/TiersCode.tsx'
import { TiersInspector } from './panes/TiersInspector.tsx'
import { tiersSigns } from './signs.tsx'
import { TiersParameters } from './TiersParameters.tsx'
import { TiersStage } from './TiersStage.tsx'

export const tiersViews: LabViews = {
  Stage: TiersStage,
  Parameters: TiersParameters,
  QuickSettings: FanOutSlider,
  compareView: { Sliders: FanOutSlider },
  lessons,
  panes: [
    { id: 'Code', label: 'Code', Content: TiersCode, kind: 'code', tabbed: true },
    { id: 'State', label: 'State', Content: TiersInspector, kind: 'state', tabbed: true },
    { id: 'Tail', label: 'Latency', Content: TailPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Load', label: 'Load', Content: LoadPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Checks', label: 'Invariants', Content: InvariantsPane, kind: 'state', showsInPresenterMode: true },
  ],
  glossary,
  tryIt: { examples: { disable: 'tiers-hedged' } },
  legend: tiersSigns,
  ...defaultLaneSource,
}
