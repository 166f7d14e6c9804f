import { ArrowLeft, ArrowRight } from 'lucide-react'
import { useRef, useState } from 'react'
import { type PlacedBeat, shortClaim } from '../../scene/beats.ts'
import { beatsOf } from '../../store/beats.ts'
import { besideStop, goOn, isLastStop } from '../../store/lecture.ts'
import type { Opened } from '../../store/opened.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { useSize } from '../useSize.ts'
import { BeatTrack } from './BeatTrack.tsx'
import styles from './PresenterBar.module.css'
import { Scrubber } from './Scrubber.tsx'
import type { TrackLook } from './Track.tsx'
import { useStepWindow } from './useStepWindow.ts'
import { UNMEASURED, useAxis, useMilestones } from './useTrace.ts'
import { grouped, shortWords } from './words.ts'

const LOOK = { height: 6, dot: 8, thumb: 12.5 }
const DOT_GAP = 19
const NONE: readonly never[] = []

/** The timeline of a projection: what was before, what comes next, and how far the run is. */
export function PresenterBar() {
  const opened = useSession((session) => session.opened)
  const pace = usePlayer((player) => player.pace)
  if (opened === undefined) return <section className={styles.bar} aria-label="Timeline" />
  const { cursor, length, recording } = opened
  const { back, forward } = usePlayer.getState()
  const beats = pace === 'beats' ? beatsOf(opened) : NONE
  const next = recording.stopAfter(cursor)
  const { before, after } = beats.length > 0 ? besideBeat(beats, opened) : besideEvent(opened)
  const player = usePlayer.getState()
  const isOver = !player.isAhead() && (next <= cursor || player.beatsAreOver())
  const stop = isOver ? besideStop(1) : undefined
  const stopBefore = cursor === 0 ? besideStop(-1) : undefined
  const question = beats.find(({ step }) => step === cursor)?.beat.question
  return (
    <section
      className={styles.bar}
      aria-label="Timeline"
      data-step={cursor}
      data-steps={length}
      data-branch={opened.branch}
    >
      <div className={styles.side}>
        <button
          type="button"
          className={styles.button}
          aria-label="Step back"
          title="Step back (←)"
          disabled={cursor === 0 && stopBefore === undefined}
          onClick={stopBefore ? () => goOn(-1) : back}
        >
          <ArrowLeft aria-hidden="true" />
        </button>
        <span className={styles.words}>{question === undefined ? before : <b>{question}</b>}</span>
      </div>
      {beats.length > 0 ? <Beats beats={beats} cursor={cursor} /> : <Progress opened={opened} />}
      <div className={`${styles.side} ${styles.coming}`}>
        <span className={styles.words}>
          {(after ?? stop) === undefined ? (
            player.isAhead() ? (
              'Simulating…'
            ) : (
              lastWords(length - cursor, cursor)
            )
          ) : (
            <>
              Next: <b>{after ?? stop?.question}</b>
            </>
          )}
        </span>
        <button
          type="button"
          className={styles.button}
          aria-label="Step forward"
          title="Step forward (→)"
          disabled={isOver && stop === undefined && !isLastStop()}
          onClick={isOver && (stop !== undefined || isLastStop()) ? () => goOn(1) : forward}
        >
          <ArrowRight aria-hidden="true" />
        </button>
      </div>
    </section>
  )
}

/** What was before and what comes, in words; undefined where there is nothing. */
interface Beside {
  readonly before: string | undefined
  readonly after: string | undefined
}

function besideEvent({ cursor, recording, protocol, frame }: Opened): Beside {
  const words = (index: number) => {
    const step = recording.step(index)
    return step && shortWords(step, protocol)
  }
  const stop = recording.stopBefore(cursor)
  const next = recording.stopAfter(cursor)
  return {
    before: stop > 0 ? words(stop) : cursor > 0 ? 'Start of run' : undefined,
    after: next > cursor ? (frame.foretells ? words(next) : '?') : undefined,
  }
}

function besideBeat(beats: readonly PlacedBeat[], { cursor, frame }: Opened): Beside {
  const before = beats.findLast(({ step }) => step < cursor)?.beat
  const next = beats.find(({ step }) => step > cursor)?.beat
  return {
    before: before && shortClaim(before.claim),
    after: next && (frame.foretells ? shortClaim(next.claim) : '?'),
  }
}

function lastWords(routine: number, cursor: number): string {
  return routine === 0 ? `End of run (step ${grouped(cursor)})` : 'End of run'
}

/** The beats of a run, each to be gone to. */
export function Beats({ beats, cursor }: { beats: readonly PlacedBeat[]; cursor: number }) {
  return (
    <BeatTrack
      claims={beats.map(({ beat }) => beat.claim)}
      now={beats.findLastIndex(({ step }) => step <= cursor)}
      onGo={(beat) => usePlayer.getState().seek(beats[beat]?.step ?? cursor)}
    />
  )
}

/** The track alone, as high as the box that it is in. */
export function Progress({ opened, look = LOOK }: { opened: Opened; look?: TrackLook }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useSize(box)
  const [dragging, setDragging] = useState(false)
  const window = useStepWindow(opened, dragging)
  const axis = useAxis(opened, window, size?.width || UNMEASURED.width)
  const milestones = useMilestones(opened, axis, { labels: false, dotGap: DOT_GAP, fonts: true })
  const trackY = (size?.height || 96) / 2
  return (
    <div className={styles.progress} ref={box}>
      <Scrubber
        opened={opened}
        axis={axis}
        rows={{ trackY, gripTop: trackY - 19, lineTop: undefined }}
        look={look}
        milestones={milestones}
        forks={NONE}
        violations={NONE}
        origin={box}
        onDragging={setDragging}
      />
    </div>
  )
}
