import { useMemo } from 'react'
import { useRunWithoutCursor } from '../../store/session/session.ts'
import { SharedLabViewsContext } from '../../ui/narration/useNodeChipStyle.ts'
import { RunPageFeaturesContext } from '../../ui/slots.tsx'
import { RUN_PAGE_FEATURES } from '../features.ts'
import { KeyStepTogglesProvider } from '../presenter/KeyStepScope.tsx'
import styles from './LabRunPage.module.css'
import { LabContext, type LabRunPageProps } from './labContext.ts'
import { RunPageGrid } from './RunPageGrid.tsx'

export { RUN_PAGE_FEATURES }

/** The page for a run of any lab: narration, figure and step controls. The panels open on demand. */
export function LabRunPage(props: LabRunPageProps) {
  const { views } = props
  const run = useRunWithoutCursor()
  const currentLab = useMemo(() => ({ views }), [views])
  if (run === undefined) return <main className={styles.page} />
  return (
    <SharedLabViewsContext value={views}>
      <LabContext value={currentLab}>
        <RunPageFeaturesContext value={RUN_PAGE_FEATURES}>
          <KeyStepTogglesProvider>
            <RunPageGrid {...props} run={run} />
          </KeyStepTogglesProvider>
        </RunPageFeaturesContext>
      </LabContext>
    </SharedLabViewsContext>
  )
}
