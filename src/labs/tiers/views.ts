import type { TiersConfig } from '../../protocols/tiers/config.ts'
import type { TiersNodeState } from '../../protocols/tiers/messages.ts'
import { cloudGlossaryTerms } from '../../scene/glossary/cloud.ts'
import { commonGlossaryTerms } from '../../scene/glossary/common.ts'
import type { Glossary } from '../../scene/glossary/terms.ts'
import { defaultTimelineLaneProvider } from '../../scene/timeline/defaultLanes.ts'
import { defineLabViews } from '../lab.ts'
import { createCodePane, createInvariantsPane, createSidebarPane } from '../sidebarPanes.tsx'
import { TiersStage } from './components/TiersStage.tsx'
import { tiersLegend } from './legend.tsx'
import { tiersLessons } from './lessons.ts'
import { LoadTestPane } from './panes/LoadTestPane.tsx'
import { TailLatencyPane } from './panes/TailLatencyPane.tsx'
import { TiersCodePane } from './panes/TiersCodePane.tsx'
import { TiersInspector } from './panes/TiersInspector.tsx'
import { TiersParameters } from './panes/TiersParameters.tsx'
import { FanOutSlider } from './panes/TiersSliders.tsx'
import { TIERS_TOGGLES } from './toggles.ts'

const tiersGlossary: Glossary = { ...commonGlossaryTerms, ...cloudGlossaryTerms }

export const tiersViews = defineLabViews<TiersNodeState, TiersConfig>({
  Stage: TiersStage,
  listToggles: () => TIERS_TOGGLES,
  Parameters: TiersParameters,
  QuickSettings: FanOutSlider,
  compareView: { Sliders: FanOutSlider },
  lessons: tiersLessons,
  panes: [
    createCodePane(TiersCodePane, { tabbed: true }),
    createSidebarPane('State', TiersInspector, { tabbed: true }),
    createSidebarPane('Tail', TailLatencyPane, { label: 'Latency', tabbed: true, showsInPresenterMode: true }),
    createSidebarPane('Load', LoadTestPane, { tabbed: true, showsInPresenterMode: true }),
    createInvariantsPane(),
  ],
  glossary: tiersGlossary,
  tryIt: { examples: { disable: 'tiers-hedged' } },
  legend: tiersLegend,
  ...defaultTimelineLaneProvider,
})
