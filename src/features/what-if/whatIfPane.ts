import { WhatIfPanel } from './WhatIfPanel.tsx'

/** Replaces the sidebar while the "What if?" panel is open. */
export const WHAT_IF_PANE = {
  id: 'Futures',
  label: 'What if?',
  Content: WhatIfPanel,
  kind: 'state',
  showsInPresenterMode: true,
} as const
