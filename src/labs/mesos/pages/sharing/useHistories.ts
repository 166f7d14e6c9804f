import { useEffect, useState } from 'react'
import type { ClusterSharingHistory } from '../../../../page-models/mesos/sharing/history.ts'
import {
  getCachedClusterSharingHistory,
  loadClusterSharingHistory,
} from '../../../../page-models/mesos/sharing/historyCache.ts'
import { formatAppliedRemedies } from '../../../../page-models/mesos/sharing/urlState.ts'
import {
  type AppliedStarvationRemedy,
  STARVATION_REMEDIES,
  type StarvationRemedy,
} from '../../../../page-models/mesos/sharing/workload.ts'
import { runCancelable } from '../../../runCancelable.ts'

/** Simulating the remedies is slow, so it starts only after the playhead has not moved for this long. */
const FORECAST_DELAY_ms = 350

/** Returns the run with the applied remedies. The previous run stays until the new one has been computed. */
export function useClusterSharingHistory(
  applied: readonly AppliedStarvationRemedy[],
): ClusterSharingHistory | undefined {
  const [history, setHistory] = useState(getCachedClusterSharingHistory(applied))
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      const found = await loadClusterSharingHistory(applied, () => !isCanceled())
      if (found && !isCanceled()) setHistory(found)
    })
  }, [applied])
  return history
}

export type ForecastsByStarvationRemedy = Readonly<Partial<Record<StarvationRemedy, ClusterSharingHistory>>>

/**
 * Returns the run that would result from applying each remedy now. The forecasts are computed one at a time, starting
 * with the selected remedy.
 */
export function useStarvationRemedyForecasts(
  applied: readonly AppliedStarvationRemedy[],
  now_s: number,
  tried: StarvationRemedy | undefined,
  isWanted: boolean,
): ForecastsByStarvationRemedy {
  const key = `${now_s} ${formatAppliedRemedies(applied)}`
  const [forecasts, setForecasts] = useState<{ readonly key: string; readonly found: ForecastsByStarvationRemedy }>()
  useEffect(() => {
    if (!isWanted) return
    return runCancelable(async (isCanceled) => {
      await new Promise((resume) => setTimeout(resume, FORECAST_DELAY_ms))
      if (isCanceled()) return
      for (const remedy of new Set([...(tried ? [tried] : []), ...STARVATION_REMEDIES])) {
        if (applied.some((item) => item.remedy === remedy)) continue
        const history = await loadClusterSharingHistory([...applied, { remedy, at_s: now_s }], () => !isCanceled())
        if (isCanceled()) return
        setForecasts((old) => ({ key, found: { ...(old?.key === key ? old.found : {}), [remedy]: history } }))
      }
    })
  }, [key, applied, now_s, tried, isWanted])
  return forecasts?.key === key ? forecasts.found : {}
}
