import { ArrowLeft } from 'lucide-react'
import type { ReactNode } from 'react'
import { builtInScenarioNameOf, type RunWithoutCursor } from '../../store/session/openRun.ts'
import { findPageThatOpenedRun } from '../../store/url/runOrigin.ts'
import { useIsPresenting } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { navigateToPath } from '../routing/openPath.ts'
import styles from './TopicBreadcrumb.module.css'

const LABELS = { problem: 'Back to the problem', live: 'Back to the live system' }

/**
 * If a problem or a live system opened this run, adds a button before `children` that returns to
 * that page. In presenter mode, only a live system has the button.
 */
export function BackToExerciseLink({ opened, children }: { opened: RunWithoutCursor; children: ReactNode }) {
  const presenting = useIsPresenting()
  const isLesson = (opened.scenario.own_lesson ?? builtInScenarioNameOf(opened)) !== undefined
  const origin = isLesson ? undefined : findPageThatOpenedRun(opened.scenario)
  if (origin === undefined || (presenting && origin.kind !== 'live')) return children
  return (
    <div className={styles.withBackButton} data-run-origin>
      <Button onClick={() => navigateToPath(origin.hash.slice(1))}>
        <ArrowLeft size={16} />
        {LABELS[origin.kind]}
      </Button>
      {children}
    </div>
  )
}
