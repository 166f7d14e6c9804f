import type { WebTiersAction, WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import { cloudGlossaryTerms } from '../../scene/glossary/cloud.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { WebTiersStage } from './components/WebTiersStage.tsx'
import { webTiersLegend } from './legend.tsx'
import { tiersLessons } from './lessons.ts'
import { LoadTestPane } from './panes/LoadTestPane.tsx'
import { TailLatencyPane } from './panes/TailLatencyPane.tsx'
import { FanOutSlider } from './panes/TiersSliders.tsx'
import { WebTiersCodePane } from './panes/WebTiersCodePane.tsx'
import { WebTiersInspector } from './panes/WebTiersInspector.tsx'
import { WebTiersParameters } from './panes/WebTiersParameters.tsx'
import { WEB_TIERS_TOGGLES } from './toggles.ts'

const tiersGlossary: Glossary = { ...commonGlossaryTerms, ...cloudGlossaryTerms }

export const webTiersViews = defineLabViews<WebTiersNodeState, WebTiersConfig, WebTiersAction>({
  Stage: WebTiersStage,
  listToggles: () => WEB_TIERS_TOGGLES,
  Parameters: WebTiersParameters,
  QuickSettings: FanOutSlider,
  compareView: { Sliders: FanOutSlider },
  lessons: tiersLessons,
  panes: [
    createCodePane(WebTiersCodePane),
    createSidebarPane('State', WebTiersInspector),
    createSidebarPane('Tail', TailLatencyPane, { label: 'Latency', showsInPresenterMode: true }),
    createSidebarPane('Load', LoadTestPane, { showsInPresenterMode: true }),
    createInvariantsPane(),
  ],
  glossary: tiersGlossary,
  tryIt: { examples: { disable: 'tiers-hedged' } },
  legend: webTiersLegend,
})
