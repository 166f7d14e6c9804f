import { useEffect, useState } from 'react'
import { runCancelable } from '../../../runCancelable.ts'
import { type ClusterSharingHistory, simulateClusterSharing } from './history.ts'
import { formatAppliedRemedies } from './urlState.ts'
import { type AppliedRemedy, STARVATION_REMEDIES, type StarvationRemedy } from './workload.ts'

/** The most runs that `historyCache` keeps. The least recently used run is removed first. */
const MAX_CACHED_RUNS = 24
const historyCache = new Map<string, ClusterSharingHistory>()

/** Forecasts are computed only after the playhead has been still for this long. */
const FORECAST_DELAY_ms = 350

/** The runs that are being computed. Each has callbacks that report whether its callers still need it. */
const pendingRuns = new Map<
  string,
  { readonly found: Promise<ClusterSharingHistory | undefined>; readonly wanted: (() => boolean)[] }
>()

function compute(
  applied: readonly AppliedRemedy[],
  isWanted: () => boolean,
): Promise<ClusterSharingHistory | undefined> {
  const key = formatAppliedRemedies(applied)
  const other = pendingRuns.get(key)
  if (other !== undefined) {
    other.wanted.push(isWanted)
    return other.found
  }
  const wanted = [isWanted]
  const shouldContinue = async () => {
    // Yield to keep the page responsive.
    await new Promise((resume) => setTimeout(resume, 0))
    if (wanted.some((item) => item())) return true
    pendingRuns.delete(key)
    return false
  }
  const found = simulateClusterSharing(applied, shouldContinue).finally(() => pendingRuns.delete(key))
  pendingRuns.set(key, { found, wanted })
  return found
}

/**
 * Returns the run with the given remedies, from the cache if possible. Returns undefined if all callers canceled it.
 */
export async function loadClusterSharingHistory(
  applied: readonly AppliedRemedy[],
  isWanted: () => boolean,
): Promise<ClusterSharingHistory | undefined> {
  const key = formatAppliedRemedies(applied)
  const history = historyCache.get(key) ?? (await compute(applied, isWanted))
  if (history === undefined) return undefined
  historyCache.delete(key)
  historyCache.set(key, history)
  for (const oldest of historyCache.keys()) if (historyCache.size > MAX_CACHED_RUNS) historyCache.delete(oldest)
  return history
}

/** Returns the run with the applied remedies. The previous run stays until the new one has been computed. */
export function useClusterSharingHistory(applied: readonly AppliedRemedy[]): ClusterSharingHistory | undefined {
  const [history, setHistory] = useState(historyCache.get(formatAppliedRemedies(applied)))
  useEffect(() => {
    return runCancelable(async (isCanceled) => {
      const found = await loadClusterSharingHistory(applied, () => !isCanceled())
      if (found && !isCanceled()) setHistory(found)
    })
  }, [applied])
  return history
}

export type RemedyForecasts = Readonly<Partial<Record<StarvationRemedy, ClusterSharingHistory>>>

/**
 * Returns the run that would result from applying each remedy now. The forecasts are computed one at a time, starting
 * with the selected remedy.
 */
export function useRemedyForecasts(
  applied: readonly AppliedRemedy[],
  now_s: number,
  tried: StarvationRemedy | undefined,
  isWanted: boolean,
): RemedyForecasts {
  const key = `${now_s} ${formatAppliedRemedies(applied)}`
  const [forecasts, setForecasts] = useState<{ readonly key: string; readonly found: RemedyForecasts }>()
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
