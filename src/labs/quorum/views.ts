import { defaultLaneSource } from '../../scene/plainLanes.ts'
import type { LabViews } from '../lab.ts'
import { quorumGlossary } from './glossary.ts'
import { QuorumHistoryPane } from './history/HistoryPane.tsx'
import { quorumLessons } from './lessons.ts'
import { StalenessPane } from './panes/OddsPane.tsx'
import { QuorumInvariantsPane } from './panes/QuorumChecks.tsx'
import { QuorumInspector } from './panes/QuorumInspector.tsx'
import { QuorumSizesPane } from './panes/SizesPane.tsx'
import { QuorumCode } from './QuorumCode.tsx'
import { QuorumParameters } from './QuorumParameters.tsx'
import { QuorumStage } from './QuorumStage.tsx'
import { quorumLegend } from './signs.tsx'
import { QuorumSliderScreen } from './sliders/SliderScreen.tsx'
import { isQuorumSliderRun } from './sliders/sliderRun.ts'

export const quorumViews: LabViews = {
  Stage: QuorumStage,
  Parameters: QuorumParameters,
  intro: { isFor: isQuorumSliderRun, Screen: QuorumSliderScreen },
  lessons: quorumLessons,
  compareView: { Sliders: QuorumSizesPane },
  loadQuestions: () => import('./questions.ts'),
  panes: [
    { id: 'Sizes', label: 'Sizes', Content: QuorumSizesPane, kind: 'state' },
    { id: 'Code', label: 'Code', Content: QuorumCode, kind: 'code', onlyNarrow: true },
    { id: 'State', label: 'State', Content: QuorumInspector, kind: 'state', tabbed: true },
    {
      id: 'History',
      label: 'History',
      collapsedLabel: 'Show history and staleness',
      Content: QuorumHistoryPane,
      kind: 'state',
      tabbed: true,
      showsInPresenterMode: true,
    },
    { id: 'Odds', label: 'Staleness', Content: StalenessPane, kind: 'state', tabbed: true, showsInPresenterMode: true },
    { id: 'Checks', label: 'Invariants', Content: QuorumInvariantsPane, kind: 'state', showsInPresenterMode: true },
  ],
  glossary: quorumGlossary,
  legend: quorumLegend,
  ...defaultLaneSource,
}
