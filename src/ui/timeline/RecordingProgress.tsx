import { useEffect, useState } from 'react'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useSession } from '../../store/session/session.ts'
import styles from './Timeline.module.css'

/** A recording that finishes within this time shows no progress indicator, which would only flicker. */
const SHOW_DELAY_ms = 200

/**
 * Shows the progress of a long recording, with a Stop button. At the end of a stopped recording, shows a Continue
 * button.
 */
export function RecordingProgress({ opened }: { opened: LoadedRun }) {
  const cancelRecording = useSession((session) => session.cancelRecording)
  const resumeRecording = useSession((session) => session.resumeRecording)
  const { recording, isRecording, length, cursor } = opened
  const shown = useHasLasted(isRecording ? recording : undefined)
  if (!isRecording && !recording.complete && cursor === length) {
    return (
      <div className={styles.progress}>
        <span>The run is not finished</span>
        <button
          type="button"
          className={styles.cancel}
          title="Simulate more steps of this run"
          onClick={resumeRecording}
        >
          Continue
        </button>
      </div>
    )
  }
  if (!shown) return null
  return (
    <div className={styles.progress}>
      <span role="status">Simulating…</span>
      <span>{formatWithSeparators(length)} steps</span>
      <button
        type="button"
        className={styles.cancel}
        title="Stop simulating and keep the steps so far"
        onClick={cancelRecording}
      >
        Stop
      </button>
    </div>
  )
}

/** Whether `subject` is defined and has been the same object for at least `SHOW_DELAY_ms`. */
function useHasLasted(subject: object | undefined): boolean {
  const [lasting, setLasting] = useState<object>()
  useEffect(() => {
    if (subject === undefined) return
    const waiting = setTimeout(() => setLasting(subject), SHOW_DELAY_ms)
    return () => clearTimeout(waiting)
  }, [subject])
  return subject !== undefined && lasting === subject
}
