import { type ClusterSharingHistory, simulateClusterSharing } from './history.ts'
import { formatAppliedRemedies } from './urlState.ts'
import type { AppliedStarvationRemedy } from './workload.ts'

/** The maximum number of runs that `historyCache` keeps. The least recently used run is removed first. */
const MAX_CACHED_RUNS = 24
const historyCache = new Map<string, ClusterSharingHistory>()

/** The runs that are being computed. Each has callbacks that report whether its callers still need it. */
const pendingRuns = new Map<
  string,
  { readonly found: Promise<ClusterSharingHistory | undefined>; readonly wanted: (() => boolean)[] }
>()

function compute(
  applied: readonly AppliedStarvationRemedy[],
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
  applied: readonly AppliedStarvationRemedy[],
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

export const getCachedClusterSharingHistory = (
  applied: readonly AppliedStarvationRemedy[],
): ClusterSharingHistory | undefined => historyCache.get(formatAppliedRemedies(applied))
