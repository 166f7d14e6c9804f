import { useEffect, useState } from 'react'
import { Button } from '../../../ui/controls/Button.tsx'
import { useExperimentRuns } from '../model/experimentRunsStore.ts'
import { formatExperimentProgress, formatProgressForScreenReader } from '../model/text.ts'
import styles from './ExperimentProgressBar.module.css'

/**
 * Shows the progress of the current experiment. It is always rendered, so that the layout does not shift when a run
 * starts or ends.
 */
export function ExperimentProgressBar() {
  const { work, cancel } = useExperimentRuns()
  const running = work?.state === 'running'
  const now_ms = useClock(running)
  return (
    <div className={styles.progress} data-progress>
      <p className={work?.state === 'failed' ? styles.failed : undefined} data-work={work?.state ?? 'none'}>
        {work === undefined ? (
          'No experiment has run yet.'
        ) : (
          <>
            <b>{formatExperimentProgress(work, now_ms)}</b> {work.title}
          </>
        )}
      </p>
      <Button className={running ? '' : styles.idle} disabled={!running} onClick={cancel}>
        Cancel
      </Button>
      <progress
        aria-label="Progress of the experiment"
        data-running={running}
        max={1}
        value={work === undefined || work.state === 'failed' ? 0 : work.share}
      />
      <p className="visually-hidden" role="status">
        {work && formatProgressForScreenReader(work)}
      </p>
    </div>
  )
}

/** The interval at which the elapsed time is updated. */
const TICK_ms = 200

function useClock(on: boolean): number {
  const [now_ms, setNow] = useState(() => performance.now())
  useEffect(() => {
    if (!on) return
    const tick = () => setNow(performance.now())
    tick()
    const timer = setInterval(tick, TICK_ms)
    return () => clearInterval(timer)
  }, [on])
  return now_ms
}
