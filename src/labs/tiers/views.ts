import { defaultLaneSource } from '../../scene/plainLanes.ts'
import { InvariantsPane } from '../../ui/Checks.tsx'
import type { LabViews } from '../lab.ts'
import { tiersGlossary } from './glossary.ts'
import { tiersLessons } from './lessons.ts'
import { LoadTestPane } from './panes/LoadPane.tsx'
import { FanOutSlider } from './panes/Sliders.tsx'
import { TailLatencyPane } from './panes/TailPane.tsx'
import { TiersCode } from './panes/TiersCode.tsx'
import { TiersInspector } from './panes/TiersInspector.tsx'
import { tiersLegend } from './signs.tsx'
import { TiersParameters } from './TiersParameters.tsx'
import { TiersStage } from './TiersStage.tsx'

export const tiersViews: LabViews = {
  Stage: TiersStage,
  Parameters: TiersParameters,
  QuickSettings: FanOutSlider,
  compareView: { Sliders: FanOutSlider },
  lessons: tiersLessons,
  panes: [
    { id: 'Code', label: 'Code', Content: TiersCode, kind: 'code', tabbed: true },
    { id: 'State', label: 'State', Content: TiersInspector, kind: 'state', tabbed: true },
    { id: 'Tail', label: 'Latency', Content: TailLatencyPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Load', label: 'Load', Content: LoadTestPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Checks', label: 'Invariants', Content: InvariantsPane, kind: 'state', showsInPresenterMode: true },
  ],
  glossary: tiersGlossary,
  tryIt: { examples: { disable: 'tiers-hedged' } },
  legend: tiersLegend,
  ...defaultLaneSource,
}
