import { ArrowLeft, ArrowRight } from 'lucide-react'
import { useRef, useState } from 'react'
import type { LocatedKeyStep } from '../../scene/keyStepClaims.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { usePlayer } from '../../store/player/player.ts'
import { nextPlaybackStop } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { showSummary, useRunSummaryAvailability } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import { useElementSize } from '../../ui/hooks/useElementSize.ts'
import { DEFAULT_PLOT_SIZE, useStepAxis, useTimelineMarkers } from '../../ui/timeline/axisHooks.ts'
import { KeyStepDotsTrack } from '../../ui/timeline/scrubber/KeyStepDotsTrack.tsx'
import { TimelineSlider } from '../../ui/timeline/scrubber/TimelineSlider.tsx'
import type { TimelineSliderSizes } from '../../ui/timeline/scrubber/TimelineSliderTrack.tsx'
import { describeStepBriefly } from '../../ui/timeline/timelineText.ts'
import { useVisibleStepRange } from '../../ui/timeline/useVisibleStepRange.ts'
import { adjacentLectureItem, isAtLastLectureItem, stepThroughLecture } from '../lecture/lectureStore.ts'
import styles from './PresenterBar.module.css'

const TRACK_SIZES = { height: 6, dot: 8, thumb: 12.5 }
const MIN_DOT_GAP = 19
const NONE: readonly never[] = []

/** The footer of presenter mode: the question to the class or a hint at the next step, and the progress of the run. */
export function PresenterBar() {
  const opened = useSession((session) => session.opened)
  const mode = usePlayer((player) => player.steppingMode)
  const isSummaryAvailable = useRunSummaryAvailability(({ isAvailable }) => isAvailable)
  const isSummaryOpen = useView((view) => view.pane === 'Summary')
  if (opened === undefined) return <section className={styles.bar} aria-label="Timeline" />
  const { cursor, length } = opened
  const player = usePlayer.getState()
  const keySteps = mode === 'beats' ? keyStepsOfRun(opened) : NONE
  const isAtEnd = nextPlaybackStop(opened) <= cursor
  const isOver = !player.isWaitingForRecording() && (isAtEnd || player.isPastKeySteps())
  const lectureStop = isOver ? adjacentLectureItem(1) : undefined
  const continuesLecture = isOver && (lectureStop !== undefined || isAtLastLectureItem())
  const isSummaryNext = isSummaryAvailable && !isSummaryOpen
  const hasStopBefore = player.isAtStart() && adjacentLectureItem(-1) !== undefined
  const question = keySteps.find(({ step }) => step === cursor)?.beat.question
  const ending = isSummaryNext ? 'Summary' : isAtEnd ? undefined : 'Last step'
  const next =
    lectureStop?.question ??
    (keySteps.length > 0 ? formatNextKeyStep(keySteps, opened) : formatNextEvent(opened)) ??
    (continuesLecture || player.isWaitingForRecording() ? undefined : ending)
  return (
    <section
      className={styles.bar}
      aria-label="Timeline"
      data-step={cursor}
      data-steps={length}
      data-branch={opened.branch}
    >
      <p className={styles.caption}>
        {question !== undefined ? (
          <>
            <span>Question</span> <b>{question}</b>
          </>
        ) : next !== undefined ? (
          <>
            <span>Next:</span> {next}
          </>
        ) : player.isWaitingForRecording() ? (
          'Simulating…'
        ) : (
          'End of run'
        )}
      </p>
      {keySteps.length > 0 ? (
        <KeyStepProgressTrack beats={keySteps} cursor={cursor} />
      ) : (
        <CompactTimelineSlider opened={opened} />
      )}
      <button
        type="button"
        className={`${styles.button} ${styles.back}`}
        aria-label="Step back"
        title="Step back (←)"
        disabled={player.isAtStart() && !hasStopBefore}
        onClick={hasStopBefore ? () => stepThroughLecture(-1) : player.back}
      >
        <ArrowLeft aria-hidden="true" />
      </button>
      <button
        type="button"
        className={styles.button}
        aria-label="Step forward"
        title="Step forward (→)"
        disabled={isOver && isAtEnd && !continuesLecture && !isSummaryNext}
        onClick={continuesLecture ? () => stepThroughLecture(1) : isOver && isAtEnd ? showSummary : player.forward}
      >
        <ArrowRight aria-hidden="true" />
      </button>
    </section>
  )
}

function formatNextEvent({ cursor, recording, protocol, frame }: LoadedRun): string | undefined {
  const next = recording.stopAfter(cursor)
  const step = next > cursor ? recording.step(next) : undefined
  return step && (frame.revealsFuture ? describeStepBriefly(step, protocol) : '?')
}

/**
 * Returns a short label for the next key step. It does not use the headline, which would tell the audience what happens
 * next.
 */
function formatNextKeyStep(keySteps: readonly LocatedKeyStep[], { cursor, frame }: LoadedRun): string | undefined {
  const index = keySteps.findIndex(({ step }) => step > cursor)
  const next = keySteps[index]?.beat
  return next && (frame.revealsFuture ? (next.label ?? `Key step ${index + 1}`) : '?')
}

/** The track of a run's key steps. A click on a dot moves the cursor to that key step. */
export function KeyStepProgressTrack({ beats, cursor }: { beats: readonly LocatedKeyStep[]; cursor: number }) {
  return (
    <KeyStepDotsTrack
      claims={beats.map(({ beat }) => beat.claim)}
      currentIndex={beats.findLastIndex(({ step }) => step <= cursor)}
      onSelect={(beat) => usePlayer.getState().seek(beats[beat]?.step ?? cursor)}
    />
  )
}

interface CompactTimelineSliderProps {
  opened: LoadedRun
  look?: TimelineSliderSizes
}

/** A timeline slider without the diagram and labels. It fills the height of its container. */
export function CompactTimelineSlider({ opened, look = TRACK_SIZES }: CompactTimelineSliderProps) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [dragging, setDragging] = useState(false)
  const stepRange = useVisibleStepRange(opened, dragging)
  const axis = useStepAxis(opened, stepRange, size?.width || DEFAULT_PLOT_SIZE.width)
  const milestones = useTimelineMarkers(opened, axis, { labels: false, dotGap: MIN_DOT_GAP, fonts: true })
  const trackY = (size?.height || 96) / 2
  return (
    <div className={styles.progress} ref={box}>
      <TimelineSlider
        opened={opened}
        axis={axis}
        rows={{ trackY, dragAreaTop: trackY - 19, lineTop: undefined }}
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
