// Reports violated invariants while their pane is closed. In one layer of a larger system, they cover the whole run.
import { use } from 'react'
import type { LabViews } from '../../labs/lab.ts'
import { useStoreSelector } from '../../store/runStore.ts'
import { mainSession } from '../../store/session/session.ts'
import { isRelevantViolation, listInvariantsAtCursor } from '../../ui/invariants/invariantRows.ts'
import { FeatureSlot } from '../../ui/slots.tsx'
import { LabContext } from '../run-page/labContext.ts'

function useViewsWithVerdicts(): LabViews | undefined {
  const views = use(LabContext)?.views
  // A run page belongs to one lab, so it calls the same hook in every render.
  const { useHidesVerdicts = () => false } = views ?? {}
  return useHidesVerdicts() ? undefined : views
}

export function useViolationCount(): number {
  const views = useViewsWithVerdicts()
  return useStoreSelector(mainSession, ({ opened }) =>
    views && opened?.frame.revealsFuture ? listInvariantsAtCursor(opened, views).filter(isRelevantViolation).length : 0,
  )
}

export function ViolationAlert() {
  const views = useViewsWithVerdicts()
  const opened = useStoreSelector(mainSession, (session) => session.opened)
  return (
    views && opened && <FeatureSlot name="SidebarAlert" opened={opened} rows={listInvariantsAtCursor(opened, views)} />
  )
}
