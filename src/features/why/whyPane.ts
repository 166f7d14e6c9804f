import { WhyPanel } from './WhyPanel.tsx'

/** Replaces the sidebar while the "Why?" panel is open. */
export const WHY_PANE = {
  id: 'Why',
  label: 'Why?',
  Content: WhyPanel,
  kind: 'state',
  showsInPresenterMode: true,
} as const
