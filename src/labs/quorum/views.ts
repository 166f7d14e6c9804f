import type { QuorumAction, QuorumConfig } from '../../protocols/quorum/config.ts'
import type { QuorumNodeState } from '../../protocols/quorum/messages.ts'
import { createOnDemandPanel } from '../../ui/hooks/loadOnDemand.tsx'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { quorumBeliefs } from './beliefs/clientBeliefs.ts'
import { quorumBuilderRules } from './builder/rules.ts'
import { QuorumStage } from './components/QuorumStage.tsx'
import { quorumGlossary } from './glossary.ts'
import { quorumLegend } from './legend.tsx'
import { quorumLessons } from './lessons.ts'
import { formatMessageWithKind } from './model/messageWithKind.ts'
import { formatQuorumViolationLabel } from './model/violationText.ts'
import { QuorumCodePane } from './panes/QuorumCodePane.tsx'
import { QuorumInspector } from './panes/QuorumInspector.tsx'
import { QuorumInvariantsPane } from './panes/QuorumInvariantsPane.tsx'
import { QuorumParameterControls, QuorumParametersWithoutSizes } from './panes/QuorumParameterControls.tsx'
import { QuorumSizesPane } from './panes/QuorumSizesPane.tsx'
import { QuorumSliderScreen } from './sliders/QuorumSliderScreen.tsx'
import { isQuorumSliderRun } from './sliders/sliderRun.ts'
import { QUORUM_TOGGLES } from './toggles.ts'

const QuorumHistoryPane = createOnDemandPanel(
  'the History panel',
  async () => (await import('./history/QuorumHistoryPane.tsx')).QuorumHistoryPane,
)
const StalenessPane = createOnDemandPanel(
  'the Staleness panel',
  async () => (await import('./panes/StalenessPane.tsx')).StalenessPane,
)

export const quorumViews = defineLabViews<QuorumNodeState, QuorumConfig, QuorumAction>({
  Stage: QuorumStage,
  listToggles: () => QUORUM_TOGGLES,
  Parameters: QuorumParameterControls,
  intro: { isFor: isQuorumSliderRun, Screen: QuorumSliderScreen },
  lessons: quorumLessons,
  compareView: { Sliders: QuorumSizesPane, Parameters: QuorumParametersWithoutSizes },
  loadQuestions: () => import('./questions.ts'),
  formatViolation: formatQuorumViolationLabel,
  beliefs: quorumBeliefs,
  builder: quorumBuilderRules,
  panes: [
    createSidebarPane('Sizes', QuorumSizesPane),
    createCodePane(QuorumCodePane),
    createSidebarPane('State', QuorumInspector),
    createSidebarPane('History', QuorumHistoryPane, {
      showsInPresenterMode: true,
    }),
    createSidebarPane('Odds', StalenessPane, { label: 'Staleness', showsInPresenterMode: true }),
    createInvariantsPane(QuorumInvariantsPane),
  ],
  glossary: quorumGlossary,
  tryIt: { crashLabel: 'Crash' },
  formatMessage: formatMessageWithKind,
  legend: quorumLegend,
})
