import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import type { LabViews } from '../lab.ts'
import { codePane, invariantsPane, statePane } from '../sidebarPanes.tsx'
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
    codePane(TiersCode, { tabbed: true }),
    statePane('State', TiersInspector, { tabbed: true }),
    statePane('Tail', TailLatencyPane, { label: 'Latency', tabbed: true, showsInPresenterMode: true }),
    statePane('Load', LoadTestPane, { tabbed: true, showsInPresenterMode: true }),
    invariantsPane(),
  ],
  glossary: tiersGlossary,
  tryIt: { examples: { disable: 'tiers-hedged' } },
  legend: tiersLegend,
  ...defaultLaneSource,
}
