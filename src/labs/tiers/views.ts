import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import { InvariantsPane } from '../../ui/invariants/InvariantsPane.tsx'
import type { LabViews } from '../lab.ts'
import { TiersStage } from './components/TiersStage.tsx'
import { tiersGlossary } from './glossary.ts'
import { tiersLegend } from './legend.tsx'
import { tiersLessons } from './lessons.ts'
import { LoadTestPane } from './panes/LoadTestPane.tsx'
import { TailLatencyPane } from './panes/TailLatencyPane.tsx'
import { TiersCode } from './panes/TiersCode.tsx'
import { TiersInspector } from './panes/TiersInspector.tsx'
import { TiersParameters } from './panes/TiersParameters.tsx'
import { FanOutSlider } from './panes/TiersSliders.tsx'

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
