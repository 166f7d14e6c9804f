import { defaultLaneSource } from '../../scene/timeline/defaultLanes.ts'
import type { LabViews } from '../lab.ts'
import { codePane, invariantsPane, statePane } from '../sidebarPanes.tsx'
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
    statePane('Sizes', QuorumSizesPane),
    codePane(QuorumCode, { onlyNarrow: true }),
    statePane('State', QuorumInspector, { tabbed: true }),
    statePane('History', QuorumHistoryPane, {
      collapsedLabel: 'Show history and staleness',
      tabbed: true,
      showsInPresenterMode: true,
    }),
    statePane('Odds', StalenessPane, { label: 'Staleness', tabbed: true, showsInPresenterMode: true }),
    invariantsPane(QuorumInvariantsPane),
  ],
  glossary: quorumGlossary,
  legend: quorumLegend,
  ...defaultLaneSource,
}
