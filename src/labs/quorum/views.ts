import { defaultLaneSource } from '../../scene/plainLanes.ts'
import type { LabViews } from '../lab.ts'
import { glossary } from './glossary.ts'
import { HistoryPane } from './history/HistoryPane.tsx'
import { lessons } from './lessons.ts'
import { OddsPane } from './panes/OddsPane.tsx'
import { QuorumChecks } from './panes/QuorumChecks.tsx'
import { QuorumInspector } from './panes/QuorumInspector.tsx'
import { SizesPane } from './panes/SizesPane.tsx'
import { QuorumCode } from './QuorumCode.tsx'
import { QuorumParameters } from './QuorumParameters.tsx'
import { QuorumStage } from './QuorumStage.tsx'
import { quorumSigns } from './signs.tsx'
import { SliderScreen } from './sliders/SliderScreen.tsx'
import { isSliderRun } from './sliders/sliderRun.ts'

export const quorumViews: LabViews = {
  Stage: QuorumStage,
  Parameters: QuorumParameters,
  intro: { isFor: isSliderRun, Screen: SliderScreen },
  lessons,
  compareView: { Sliders: SizesPane },
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Sizes', label: 'Sizes', Content: SizesPane, kind: 'state' },
    { id: 'Code', label: 'Code', Content: QuorumCode, kind: 'code', onlyNarrow: true },
    { id: 'State', label: 'State', Content: QuorumInspector, kind: 'state', tabbed: true },
    {
      id: 'History',
      label: 'History',
      collapsedLabel: 'Show history and staleness',
      Content: HistoryPane,
      kind: 'state',
      tabbed: true,
      showsInPresenterMode: true,
    },
    { id: 'Odds', label: 'Staleness', Content: OddsPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Checks', label: 'Invariants', Content: QuorumChecks, kind: 'state', showsInPresenterMode: true },
  ],
  glossary,
  legend: quorumSigns,
  ...defaultLaneSource,
}
