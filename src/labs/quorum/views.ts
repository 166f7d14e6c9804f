import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import type { LabViews } from '../lab.ts'
import { QuorumStage } from './components/QuorumStage.tsx'
import { quorumGlossary } from './glossary.ts'
import { QuorumHistoryPane } from './history/QuorumHistoryPane.tsx'
import { quorumLegend } from './legend.tsx'
import { quorumLessons } from './lessons.ts'
import { QuorumCode } from './panes/QuorumCode.tsx'
import { QuorumInspector } from './panes/QuorumInspector.tsx'
import { QuorumInvariantsPane } from './panes/QuorumInvariantsPane.tsx'
import { QuorumParameters } from './panes/QuorumParameters.tsx'
import { QuorumSizesPane } from './panes/QuorumSizesPane.tsx'
import { StalenessPane } from './panes/StalenessPane.tsx'
import { QuorumSliderScreen } from './sliders/QuorumSliderScreen.tsx'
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
