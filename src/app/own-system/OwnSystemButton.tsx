import type { ReactElement, ReactNode } from 'react'
import { findCourseTopicOfScenario } from '../../labs/topics.ts'
import { SYSTEM_LOADERS } from '../../problems/systems.ts'
import { isEmbedded } from '../../store/embedded.ts'
import { showLoadErrorNotice } from '../../store/notices.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import { builtInScenarioNameOf } from '../../store/session/openRun.ts'
import { useIsPresenting, useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import type { RunPage } from '../run-page/useRunPage.ts'
import styles from './OwnSystem.module.css'
import { findSystemLessonOfRun, runOwnLessonCommand } from './ownLessons.ts'

interface OwnSystemAction {
  readonly children: string
  onClick(): void
}

function findAction({ run, isOwnSystem }: RunPage): OwnSystemAction | undefined {
  const lesson = findSystemLessonOfRun(run)
  if (lesson !== undefined)
    return { children: 'Use my numbers', onClick: () => runOwnLessonCommand('askForOwnNumbers', lesson, run.scenario) }
  const topic = isOwnSystem ? findCourseTopicOfScenario(run.scenario, builtInScenarioNameOf(run)) : undefined
  if (topic === undefined || !(topic.id in SYSTEM_LOADERS)) return undefined
  return {
    children: 'Ask a question about this',
    onClick: () =>
      void import('./askAboutSystem.ts')
        .then(({ askAboutSystem }) => askAboutSystem(topic.id))
        .catch(() => showLoadErrorNotice('the problems')),
  }
}

/** Adds a button after the topic line: "Use my numbers" in a lesson, or the way from Build your own to the problems. */
export function OwnSystemButton({ page, children }: { page: RunPage; children: ReactElement }): ReactNode {
  const isInLecture = useCurrentLectureStopStore(({ topic }) => topic !== undefined)
  const isExporting = useImageCaptureStatus(({ isCapturing }) => isCapturing)
  const isPredicting = useView(({ revealsFuture }) => !revealsFuture)
  const isHidden = useIsPresenting() || isInLecture || isEmbedded || isExporting || isPredicting || page.isLayer
  const action = isHidden ? undefined : findAction(page)
  if (action === undefined) return children
  return (
    <div className={styles.topicLine} data-own-system>
      {children}
      <Button {...action} className={styles.button} data-control />
    </div>
  )
}
