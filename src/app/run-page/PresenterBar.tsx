import { useState } from 'react'
import type { KeyStepWithStepNumber } from '../../narration/story/keyStepClaims.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { lectureKeyStepsOf } from '../../store/player/lectureKeySteps.ts'
import { useModeOfTimeline, useOpenedStep } from '../../store/player/openedStep.ts'
import { jumpToStep, usePlayer } from '../../store/player/player.ts'
import { getNextStepForPlayback } from '../../store/player/stops.ts'
import { useCurrentLectureStopStore } from '../../store/presentedStop.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import { useIsSummaryOffered } from '../../store/summary.ts'
import { useMeasuredSize } from '../../ui/hooks/useElementSize.ts'
import { DEFAULT_TIMELINE_WIDTH, useStepAxis, useTimelineMarkers } from '../../ui/timeline/axisHooks.ts'
import { KeyStepProgressDots } from '../../ui/timeline/scrubber/KeyStepProgressDots.tsx'
import { TimelineSlider } from '../../ui/timeline/scrubber/TimelineSlider.tsx'
import type { TimelineSliderSizes } from '../../ui/timeline/scrubber/TimelineSliderTrack.tsx'
import { useVisibleStepRange } from '../../ui/timeline/useVisibleStepRange.ts'
import { OpenStepButton } from '../presenter/OpenStepButton.tsx'
import { PresenterFooter } from '../presenter/PresenterFooter.tsx'
import styles from './PresenterBar.module.css'

const TRACK_SIZES = { height: 6, dot: 8, thumb: 12.5 }
const MIN_DOT_GAP = 19
const NONE: readonly never[] = []

/** The footer of a run in presenter mode: the question to the class, and the progress of the run. */
export function PresenterBar() {
  const opened = useLoadedRun()
  const mode = useModeOfTimeline()
  const openedStep = useOpenedStep()
  const isInLecture = useCurrentLectureStopStore((stop) => stop.topic !== undefined)
  const offersSummary = useIsSummaryOffered()
  if (opened === undefined) return <PresenterFooter />
  const { cursor, length } = opened
  const shownKeyStep = openedStep?.keyStep ?? cursor
  const player = usePlayer.getState()
  const keySteps = mode === 'keySteps' ? keyStepsOfRun(opened) : NONE
  // A lecture may list its key steps in any order, and several of them may show the same step.
  const lecture = mode === 'keySteps' && opened.branch === 0 ? lectureKeyStepsOf(opened) : undefined
  const isWaiting = player.isWaitingForRecording()
  const isAtEnd = !isWaiting && !isInLecture && getNextStepForPlayback(opened) <= cursor
  return (
    <PresenterFooter
      question={keySteps.find(({ step }) => step === cursor)?.definition.question}
      status={isWaiting ? 'Simulating…' : isAtEnd ? 'End of run' : undefined}
      progress={
        lecture?.current ? (
          <KeyStepProgressDots
            claims={lecture.stop.beats.map(({ claim }) => claim)}
            currentIndex={lecture.stop.beats.indexOf(lecture.current)}
            onSelect={lecture.onSelect}
          />
        ) : keySteps.length > 0 ? (
          <KeyStepProgressTrack keySteps={keySteps} cursor={shownKeyStep} />
        ) : (
          <CompactTimelineSlider opened={opened} />
        )
      }
      stepControl={<OpenStepButton />}
      canGoBack={isInLecture || !player.isAtStart()}
      canGoForward={!isAtEnd || offersSummary}
      data-step={cursor}
      data-steps={length}
      data-branch={opened.branch}
    />
  )
}

/** The track of a run's key steps. A click on a dot moves the cursor to that key step. */
export function KeyStepProgressTrack({
  keySteps,
  cursor,
}: {
  keySteps: readonly KeyStepWithStepNumber[]
  cursor: number
}) {
  return (
    <KeyStepProgressDots
      claims={keySteps.map(({ definition }) => definition.claim)}
      currentIndex={keySteps.findLastIndex(({ step }) => step <= cursor)}
      onSelect={(index) => jumpToStep(keySteps[index]?.step ?? cursor)}
    />
  )
}

interface CompactTimelineSliderProps {
  opened: LoadedRun
  look?: TimelineSliderSizes
}

/** A timeline slider without labels. It fills the height of its container. */
export function CompactTimelineSlider({ opened, look = TRACK_SIZES }: CompactTimelineSliderProps) {
  const [box, size] = useMeasuredSize()
  const [dragging, setDragging] = useState(false)
  const stepRange = useVisibleStepRange(opened, dragging)
  const axis = useStepAxis(opened, stepRange, size?.width || DEFAULT_TIMELINE_WIDTH)
  const milestones = useTimelineMarkers(opened, axis, { labels: false, dotGap: MIN_DOT_GAP, fonts: true })
  const trackY = (size?.height || 96) / 2
  return (
    <div className={styles.progress} ref={box}>
      <TimelineSlider
        opened={opened}
        axis={axis}
        rows={{ trackY, dragAreaTop: trackY - 19 }}
        sizes={look}
        milestones={milestones}
        forks={NONE}
        violations={NONE}
        origin={box}
        onDragging={setDragging}
      />
    </div>
  )
}
