import { type ReactNode, useState } from 'react'
import type { Recording } from '../../engine/record/recording.ts'
import { useHeadlineIfSelectionChanged } from '../../features/logical-time/settings.ts'
import { useAtCursor } from '../../store/player/atCursor.ts'
import { currentConclusion, currentKeyStepHeadline } from '../../store/player/keySteps.ts'
import { useNarratedRun } from '../../store/player/narratedRun.ts'
import { useIsSteppingByKeySteps } from '../../store/player/player.ts'
import { hasRunEnded, isAtEndOfRun } from '../../store/player/runEnd.ts'
import { useCauseExperiments } from '../../store/session/analyzeMainRun.ts'
import { openingOfConclusion } from '../../store/session/conclusionOf.ts'
import { useView } from '../../store/view.ts'
import { StepNarration } from '../../ui/narration/StepNarration.tsx'
import { BuilderNarration } from '../build/BuilderNarration.tsx'
import { useImageCaptureStatus } from '../export/useImageCaptureStatus.ts'
import { OutcomeTableButton } from '../outcome/OutcomeTableButton.tsx'
import styles from './LabRunPage.module.css'
import { RunFailureNotice } from './RunFailureNotice.tsx'
import { isLessonRun, type RunPage } from './useRunPage.ts'

interface RunSentenceProps {
  readonly page: RunPage
  readonly topicLine: ReactNode
  /** The notes below the sentence. */
  readonly children: ReactNode
}

/** The box of the sentence. A conclusion that appears before its cause gets a smaller font, to leave space for it. */
export function RunSentence({ page: { hasActivity, clockRules }, topicLine, children }: RunSentenceProps) {
  const headline = useHeadlineIfSelectionChanged()
  const narrated = useNarratedRun()
  const isTesting = useCauseExperiments()
  const hasConclusion = !hasActivity && narrated !== undefined && currentConclusion(narrated) !== undefined
  const isWaiting = hasConclusion && isTesting
  const [reservedFor, setReservedFor] = useState<Recording>()
  if (isWaiting && openingOfConclusion(narrated) && reservedFor !== narrated.recording)
    setReservedFor(narrated.recording)
  return (
    <div
      className={styles.narration}
      data-conclusion={hasConclusion || clockRules !== undefined || undefined}
      data-reserved={(hasConclusion && reservedFor === narrated.recording) || undefined}
      aria-busy={isWaiting || undefined}
    >
      <div className={styles.topic}>{topicLine}</div>
      <div className={styles.sentence}>
        {clockRules ? <BuilderNarration rules={clockRules} /> : <StepNarration {...{ headline, isTesting }} />}
      </div>
      {children}
    </div>
  )
}

/** Opens the table of the outcome, on a page that shows no summary. */
export function OutcomeButtonBelowSentence({ hasActivity, isOwnSystem }: RunPage) {
  const isExporting = useImageCaptureStatus((status) => status.isCapturing)
  const concluded = useAtCursor((opened, { targetStep }) =>
    hasRunEnded(opened, targetStep) && currentConclusion(opened) ? opened : undefined,
  )
  return concluded && !hasActivity && !isOwnSystem && !isExporting && <OutcomeTableButton opened={concluded} />
}

export function NoticeBelowSentence({
  views,
  run,
  hasActivity,
  isNoticeInSummary,
  namesRemedy,
}: RunPage & { namesRemedy?: boolean }) {
  const narrated = useNarratedRun()
  // A drag changes the narration override in every frame, which must not render the notice.
  const isNarrationOverridden = useView((view) => view.narrationOverride !== undefined)
  const isKeyStepMode = useIsSteppingByKeySteps()
  if (narrated === undefined || isNarrationOverridden || hasActivity) return null
  const isExplainedByLesson =
    isLessonRun(run) && isKeyStepMode && !isAtEndOfRun(narrated) && currentKeyStepHeadline(narrated) !== undefined
  return (
    <RunFailureNotice
      opened={narrated}
      {...{ views, namesRemedy }}
      isSpokenOnly={isNoticeInSummary || isExplainedByLesson}
    />
  )
}
