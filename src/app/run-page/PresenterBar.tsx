import { ArrowLeft, ArrowRight } from 'lucide-react'
import { useRef, useState } from 'react'
import type { LocatedKeyStep } from '../../scene/keyStepClaims.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import { usePlayer } from '../../store/player/player.ts'
import { nextPlaybackStop } from '../../store/player/stops.ts'
import type { OpenRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import { showSummary, useRunSummary } from '../../store/summary.ts'
import { useView } from '../../store/view.ts'
import { useElementSize } from '../../ui/hooks/useElementSize.ts'
import { DEFAULT_PLOT_SIZE, usePlacedMilestones, useStepAxis } from '../../ui/timeline/axisHooks.ts'
import { KeyStepTrack } from '../../ui/timeline/scrubber/KeyStepTrack.tsx'
import { Scrubber } from '../../ui/timeline/scrubber/Scrubber.tsx'
import type { ScrubberSizes } from '../../ui/timeline/scrubber/ScrubberTrack.tsx'
import { describeStepBriefly } from '../../ui/timeline/timelineText.ts'
import { useStepWindow } from '../../ui/timeline/useStepWindow.ts'
import { adjacentLectureStop, isLastLectureStop, stepThroughLecture } from '../lecture/lectureStore.ts'
import styles from './PresenterBar.module.css'

const TRACK_SIZES = { height: 6, dot: 8, thumb: 12.5 }
const MIN_DOT_GAP = 19
const NONE: readonly never[] = []

/** The footer of presenter mode: the question to the class or a hint at the next step, and the progress of the run. */
export function PresenterBar() {
  const opened = useSession((session) => session.opened)
  const mode = usePlayer((player) => player.steppingMode)
  const isSummaryAvailable = useRunSummary(({ isAvailable }) => isAvailable)
  const isSummaryOpen = useView((view) => view.pane === 'Summary')
  if (opened === undefined) return <section className={styles.bar} aria-label="Timeline" />
  const { cursor, length } = opened
  const player = usePlayer.getState()
  const keySteps = mode === 'beats' ? keyStepsOfRun(opened) : NONE
  const isAtEnd = nextPlaybackStop(opened) <= cursor
  const isOver = !player.isWaitingForRecording() && (isAtEnd || player.isPastKeySteps())
  const lectureStop = isOver ? adjacentLectureStop(1) : undefined
  const continuesLecture = isOver && (lectureStop !== undefined || isLastLectureStop())
  const isSummaryNext = isSummaryAvailable && !isSummaryOpen
  const hasStopBefore = player.isAtStart() && adjacentLectureStop(-1) !== undefined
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
      {keySteps.length > 0 ? <RunKeyStepTrack beats={keySteps} cursor={cursor} /> : <CompactScrubber opened={opened} />}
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

function formatNextEvent({ cursor, recording, protocol, frame }: OpenRun): string | undefined {
  const next = recording.stopAfter(cursor)
  const step = next > cursor ? recording.step(next) : undefined
  return step && (frame.revealsFuture ? describeStepBriefly(step, protocol) : '?')
}

/** The label names the next key step without giving away its headline. */
function formatNextKeyStep(keySteps: readonly LocatedKeyStep[], { cursor, frame }: OpenRun): string | undefined {
  const index = keySteps.findIndex(({ step }) => step > cursor)
  const next = keySteps[index]?.beat
  return next && (frame.revealsFuture ? (next.label ?? `Key step ${index + 1}`) : '?')
}

/** The track of a run's key steps. A click on a dot moves the cursor to that key step. */
export function RunKeyStepTrack({ beats, cursor }: { beats: readonly LocatedKeyStep[]; cursor: number }) {
  return (
    <KeyStepTrack
      claims={beats.map(({ beat }) => beat.claim)}
      currentIndex={beats.findLastIndex(({ step }) => step <= cursor)}
      onSelect={(beat) => usePlayer.getState().seek(beats[beat]?.step ?? cursor)}
    />
  )
}

/** The scrubber without the diagram and labels. It fills the height of its container. */
export function CompactScrubber({ opened, look = TRACK_SIZES }: { opened: OpenRun; look?: ScrubberSizes }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [dragging, setDragging] = useState(false)
  const window = useStepWindow(opened, dragging)
  const axis = useStepAxis(opened, window, size?.width || DEFAULT_PLOT_SIZE.width)
  const milestones = usePlacedMilestones(opened, axis, { labels: false, dotGap: MIN_DOT_GAP, fonts: true })
  const trackY = (size?.height || 96) / 2
  return (
    <div className={styles.progress} ref={box}>
      <Scrubber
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
