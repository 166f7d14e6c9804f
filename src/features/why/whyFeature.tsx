import { resolveMention } from '../../scene/mention.ts'
import { Button } from '../../ui/controls/Button.tsx'
import type { Feature, SlotProps } from '../../ui/slots.tsx'
import { askWhyAboutField, askWhyAboutMention } from './askWhyAbout.ts'
import { CausalChainOverlay } from './CausalChainOverlay.tsx'
import { WhyPanel } from './WhyPanel.tsx'
import { WhyButton, WhyThisStep } from './WhyThisStep.tsx'
import { askWhy } from './whyStore.ts'

/** "Why?": shows the causes and effects of a step, a message or a value. */
export const whyFeature: Feature = {
  panel: { id: 'Why', label: 'Why?', Content: WhyPanel, kind: 'state' },
  NarrationAction: () => <WhyButton label="Why this step?" />,
  SidebarFooter: WhyThisStep,
  TimelineOverlay: CausalChainOverlay,
  HoverActions: WhyHoverActions,
  messageMenuItems: ({ sentStep }) => [{ label: 'Why was it sent?', run: () => askWhy({ step: sentStep }) }],
  onFieldClick: askWhyAboutField,
}

function WhyHoverActions({ opened, mention }: SlotProps['HoverActions']) {
  if (mention === undefined) return <Button onClick={() => askWhy({ tab: 'terms' })}>Open the glossary</Button>
  const askCauses = () => askWhyAboutMention(mention, opened)
  if (mention.kind === 'node') return <Button onClick={askCauses}>Explain this node’s state</Button>
  const askEffects = () =>
    askWhy({ tab: 'effects', step: resolveMention(mention, opened.frame, opened.protocol).origin ?? 0 })
  return (
    <>
      <Button onClick={askCauses}>Show causes</Button>
      <Button onClick={askEffects}>Show effects</Button>
    </>
  )
}
