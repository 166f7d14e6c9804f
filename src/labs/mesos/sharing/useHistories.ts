import { useEffect, useState } from 'react'
import { type History, historyOf } from './history.ts'
import { type Applied, REMEDIES, type Remedy } from './load.ts'
import { formatApplied } from './place.ts'

/** The size of the cache below, which keeps the most recently used run last. */
const KEPT = 24
const known = new Map<string, History>()

/** Forecasts are computed only after the playhead has been still for this long. */
const STANDS_ms = 350

/** The runs that are being computed. Each has callbacks that report whether its callers still need it. */
const underWay = new Map<string, { readonly found: Promise<History | undefined>; readonly wanted: (() => boolean)[] }>()

function compute(applied: readonly Applied[], isWanted: () => boolean): Promise<History | undefined> {
  const key = formatApplied(applied)
  const other = underWay.get(key)
  if (other !== undefined) {
    other.wanted.push(isWanted)
    return other.found
  }
  const wanted = [isWanted]
  const rest = async () => {
    // Yield to keep the page responsive.
    await new Promise((resume) => setTimeout(resume, 0))
    if (wanted.some((one) => one())) return true
    underWay.delete(key)
    return false
  }
  const found = historyOf(applied, rest).finally(() => underWay.delete(key))
  underWay.set(key, { found, wanted })
  return found
}

/**
 * Returns the run with the given remedies, from the cache if possible. Returns undefined if all callers canceled it.
 */
export async function recall(applied: readonly Applied[], isWanted: () => boolean): Promise<History | undefined> {
  const key = formatApplied(applied)
  const history = known.get(key) ?? (await compute(applied, isWanted))
  if (history === undefined) return undefined
  known.delete(key)
  known.set(key, history)
  for (const oldest of known.keys()) if (known.size > KEPT) known.delete(oldest)
  return history
}

/** Returns the run with the applied remedies. The previous run stays until the new one has been computed. */
export function useHistory(applied: readonly Applied[]): History | undefined {
  const [history, setHistory] = useState(known.get(formatApplied(applied)))
  useEffect(() => {
    let over = false
    void recall(applied, () => !over).then((found) => {
      if (found && !over) setHistory(found)
    })
    return () => {
      over = true
    }
  }, [applied])
  return history
}

export type Futures = Readonly<Partial<Record<Remedy, History>>>

/**
 * Returns the run that would result from applying each remedy now. The forecasts are computed one at a time, starting
 * with the selected remedy.
 */
export function useFutures(
  applied: readonly Applied[],
  now_s: number,
  tried: Remedy | undefined,
  isWanted: boolean,
): Futures {
  const key = `${now_s} ${formatApplied(applied)}`
  const [futures, setFutures] = useState<{ readonly key: string; readonly found: Futures }>()
  useEffect(() => {
    if (!isWanted) return
    let over = false
    const compute = async () => {
      for (const remedy of new Set([...(tried ? [tried] : []), ...REMEDIES])) {
        if (applied.some((one) => one.remedy === remedy)) continue
        const history = await recall([...applied, { remedy, at_s: now_s }], () => !over)
        if (over) return
        setFutures((old) => ({
          key,
          found: { ...(old?.key === key ? old.found : {}), [remedy]: history },
        }))
      }
    }
    const timer = setTimeout(() => void compute(), STANDS_ms)
    return () => {
      over = true
      clearTimeout(timer)
    }
  }, [key, applied, now_s, tried, isWanted])
  return futures?.key === key ? futures.found : {}
}
