import { type ReactNode, Suspense } from 'react'
import { lazyComponent } from '../../ui/lazyComponent.ts'
import type { SidebarPane } from '../../ui/panes/sidebarPane.ts'
import type { RunPageFeature } from '../../ui/slots.tsx'
import { showLogicalTime, useLogicalTimeSettings } from './settings.ts'

const LazyFigure = lazyComponent(
  async () => (await import('./LogicalTimeDiagramWithControls.tsx')).LogicalTimeDiagramWithControls,
)
const LazyPane = lazyComponent(async () => (await import('./LogicalTimeEventsPane.tsx')).LogicalTimeEventsPane)

/** "Logical time": timestamps, happens-before and cuts on a large space-time diagram of the run. */
export const logicalTimeFeature: RunPageFeature = {
  tryIt: [
    {
      id: 'logical-time',
      title: 'Show logical time',
      description: 'See timestamps, concurrent events and cuts.',
      plan: ({ views }) => (views.tryIt?.hasNoNetwork ? undefined : { start: () => showLogicalTime() }),
    },
  ],
}

/** Fills the side panel while the user has chosen events in the diagram. */
export const LOGICAL_TIME_EVENTS_PANE: SidebarPane = {
  id: 'Events',
  label: 'Events',
  Content: () => (
    <Suspense fallback={<div aria-busy="true" />}>
      <LazyPane />
    </Suspense>
  ),
}

/** Shows the logical time diagram while it is open, and otherwise its children: the lab's own figure. */
export function LogicalTimeDiagramOrChildren({ children }: { children: ReactNode }) {
  const settings = useLogicalTimeSettings()
  if (settings === undefined) return children
  return (
    <Suspense fallback={<div aria-busy="true" />}>
      <LazyFigure settings={settings} />
    </Suspense>
  )
}
