import { useEffect } from 'react'
import { findNotebookPosition } from '../../../protocols/spark/python/notebook.ts'
import { formatSparkWarning, SPARK_DRIVER_ADDRESS, type SparkDriverState } from '../../../protocols/spark/state.ts'
import { showInfoNotice, useNotices } from '../../../store/notices.ts'
import { useSession } from '../../../store/session/session.ts'
import { useSparkScenario } from '../typedRun.ts'

const MAX_LISTED_WARNINGS = 3

/**
 * Shows the program's first warnings in a notice. The sidebar also lists them, but that list may be scrolled out of
 * view. A notebook's skipped commands get no notice, because they are routine and the notice covers the output files.
 */
export function useProgramWarningNotice(): void {
  const recording = useSession(({ opened }) => (opened?.isRecording ? undefined : opened?.recording))
  const program = useSparkScenario()?.config.program ?? ''
  useEffect(() => {
    const driver = recording?.frame(recording.length).state(SPARK_DRIVER_ADDRESS) as SparkDriverState | undefined
    const lines = (driver?.warnings ?? [])
      .filter(({ code, line }) => code !== 'skippedCommands' || !findNotebookPosition(program, line))
      .slice(0, MAX_LISTED_WARNINGS)
      .map((warning) => formatSparkWarning(warning, program))
    if (lines.length === 0) return
    const id = showInfoNotice('The program has warnings', lines, { isPersistent: true })
    return () => useNotices.getState().dismiss(id)
  }, [recording, program])
}
