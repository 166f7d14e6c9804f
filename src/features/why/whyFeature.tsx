import { findNarrationHighlightTargets } from '../../scene/mention.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { createOnDemandPanel } from '../../ui/hooks/loadOnDemand.tsx'
import type { FeaturePropsBySlotName, RunPageFeature } from '../../ui/slots.tsx'
import { showCausesOfMentionedItem, showCausesOfNodeField } from './askWhyAbout.ts'
import { CausalChainTimelineOverlay } from './CausalChainTimelineOverlay.tsx'
import { WhyThisStepSection } from './WhyThisStepSection.tsx'
import { openQuestionInWhyPanel } from './whyStore.ts'

const WhyPanel = createOnDemandPanel('the Why? panel', async () => (await import('./WhyPanel.tsx')).WhyPanel)

/** "Why?": shows the causes and effects of a step, a message or a value. */
export const whyPanelFeature: RunPageFeature = {
  panel: { id: 'Why', label: 'Why?', Content: WhyPanel },
  SidebarFooter: WhyThisStepSection,
  TimelineOverlay: CausalChainTimelineOverlay,
  HoverActions: WhyHoverActions,
  messageMenuItems: ({ sentStep }) => [
    { label: 'Why was it sent?', run: () => openQuestionInWhyPanel({ step: sentStep }) },
  ],
  onFieldClick: showCausesOfNodeField,
}

function WhyHoverActions({ opened, mention }: FeaturePropsBySlotName['HoverActions']) {
  if (mention === undefined)
    return <Button onClick={() => openQuestionInWhyPanel({ tab: 'terms' })}>Open the glossary</Button>
  const askCauses = () => showCausesOfMentionedItem(mention, opened)
  if (mention.kind === 'node') return <Button onClick={askCauses}>Explain this node’s state</Button>
  const askEffects = () =>
    openQuestionInWhyPanel({
      tab: 'effects',
      step: findNarrationHighlightTargets(mention, opened.frame, opened.protocol).origin ?? 0,
    })
  return (
    <>
      <Button onClick={askCauses}>Show causes</Button>
      <Button onClick={askEffects}>Show effects</Button>
    </>
  )
}
