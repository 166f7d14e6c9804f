import { useEffect } from 'react'
import { listJobWarnings } from '../../../protocols/mapreduce/properties.ts'
import { MAPREDUCE_CLIENT, type MapReduceClientState } from '../../../protocols/mapreduce/state.ts'
import { showInfoNotice, useNotices } from '../../../store/notices.ts'
import type { MapReduceRun } from '../typedRun.ts'

/** Shows the warning about the job's functions. A dismissed notice returns only if the warning changes. */
export function useJobWarningNotice(run: MapReduceRun | undefined): void {
  const client = run?.frame.state(MAPREDUCE_CLIENT) as MapReduceClientState | undefined
  const text = client && listJobWarnings(client)[0]?.text
  useEffect(() => {
    if (text === undefined) return
    const id = showInfoNotice('The job has a warning', [text], { isPersistent: true })
    return () => useNotices.getState().dismiss(id)
  }, [text])
}
