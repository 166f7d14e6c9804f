import { useEffect } from 'react'
import { formatSparkWarning, SPARK_DRIVER_ADDRESS, type SparkDriverState } from '../../../protocols/spark/state.ts'
import { showInfoNotice, useNotices } from '../../../store/notices.ts'
import { useSession } from '../../../store/session/session.ts'

const MAX_LISTED_WARNINGS = 3

/**
 * Shows the program's first warnings in a notice. The sidebar also lists them, but that list may be scrolled out of
 * view.
 */
export function useProgramWarningNotice(): void {
  const recording = useSession(({ opened }) => (opened?.isRecording ? undefined : opened?.recording))
  useEffect(() => {
    const driver = recording?.frame(recording.length).state(SPARK_DRIVER_ADDRESS) as SparkDriverState | undefined
    if (driver?.warnings === undefined) return
    const lines = driver.warnings.slice(0, MAX_LISTED_WARNINGS).map(formatSparkWarning)
    const id = showInfoNotice('The program has warnings', lines, { isPersistent: true })
    return () => useNotices.getState().dismiss(id)
  }, [recording])
}
