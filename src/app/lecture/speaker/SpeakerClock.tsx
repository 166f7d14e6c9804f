import { useEffect, useState } from 'react'
import { create } from 'zustand'
import { persist } from 'zustand/middleware'
import { createPersistOptions } from '../../../store/drafts/persistOptions.ts'
import { Button } from '../../../ui/controls/Button.tsx'
import { handlePasteIntoIntegerField } from '../../../ui/controls/pasteHandlers.ts'
import styles from './SpeakerView.module.css'
import {
  computeTimeAheadOfSchedule,
  DEFAULT_CLASS_MINUTES,
  formatElapsedTime,
  formatTimeAheadOfSchedule,
  formatTimeOfDay,
  type LectureProgressInScreens,
  MINUTE_ms,
} from './schedule.ts'

/** The length that the lecturer has typed, and the suggestion that it replaces. It is stored for this window only. */
const usePlannedDuration = create<{ readonly minutes: number; readonly replacedMinutes: number }>()(
  persist(
    () => ({ minutes: DEFAULT_CLASS_MINUTES, replacedMinutes: DEFAULT_CLASS_MINUTES }),
    createPersistOptions('planned', () => sessionStorage),
  ),
)

const MAX_PLANNED_MINUTES = 600

interface SpeakerClockProps {
  readonly progress: LectureProgressInScreens | undefined
  readonly suggestedMinutes: number
}

/** Shows the elapsed time, the time of day, and whether the lecture is on schedule. */
export function SpeakerClock({ progress, suggestedMinutes }: SpeakerClockProps) {
  const now = useNow()
  const [start, setStart] = useState({ at_ms: now, done: progress?.done })
  // A lecture may resume in the middle. Screens from an earlier session do not count toward this session's time.
  if (start.done === undefined && progress !== undefined) setStart({ ...start, done: progress.done })
  const typed = usePlannedDuration()
  const minutes = typed.replacedMinutes === suggestedMinutes ? typed.minutes : suggestedMinutes
  const planned_ms = minutes * MINUTE_ms
  const elapsed_ms = now - start.at_ms
  const ahead_ms = progress && computeTimeAheadOfSchedule(elapsed_ms, planned_ms, progress, start.done ?? 0)
  const end_ms = start.at_ms + planned_ms
  return (
    <section className={styles.clock} aria-label="Clock">
      <p className={styles.times}>
        <time role="timer" translate="no">
          {formatElapsedTime(elapsed_ms)}
        </time>
        <span>
          <b>{formatTimeOfDay(now)}</b>
          Planned end: {formatTimeOfDay(end_ms)}
        </span>
      </p>
      <progress max={planned_ms} value={Math.min(elapsed_ms, planned_ms)} aria-label="Elapsed time" />
      {ahead_ms !== undefined && (
        <div className={styles.due} title="Progress through the lecture">
          <i style={{ left: `${Math.min(100, (100 * (elapsed_ms + ahead_ms)) / planned_ms)}%` }} />
        </div>
      )}
      <p className={styles.pacing}>
        {ahead_ms !== undefined && (
          <>
            <b>{formatTimeAheadOfSchedule(ahead_ms)}.</b> At this pace, you will finish at{' '}
            {formatTimeOfDay(end_ms - ahead_ms)}.
          </>
        )}
      </p>
      <p className={styles.plan}>
        <label>
          Planned length
          <input
            key={suggestedMinutes}
            type="number"
            onPaste={handlePasteIntoIntegerField}
            min={1}
            max={MAX_PLANNED_MINUTES}
            defaultValue={minutes}
            onChange={({ target }) => {
              if (target.validity.valid && target.value !== '')
                usePlannedDuration.setState({ minutes: target.valueAsNumber, replacedMinutes: suggestedMinutes })
            }}
            onKeyDown={({ key, currentTarget }) => key === 'Enter' && currentTarget.blur()}
          />
          min
        </label>
        <Button onClick={() => setStart({ at_ms: Date.now(), done: progress?.done })}>Restart the timer</Button>
      </p>
    </section>
  )
}

function useNow(): number {
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 250)
    return () => clearInterval(timer)
  }, [])
  return now
}
