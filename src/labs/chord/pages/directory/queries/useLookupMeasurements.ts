import { useEffect, useState } from 'react'
import type {
  InjectedLookupFault,
  LookupMethod,
  LookupMethodSectionState,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import type { LookupSystemSpec } from '../../../../../page-models/chord/directory/lookupSystem.ts'
import {
  getLookupSystemCacheKey,
  type LookupMeasurement,
  lookupMeasurementCache,
  measureLookupSystem,
} from '../../../../../page-models/chord/directory/measureLookupSystem.ts'
import { runCancelable } from '../../../../runCancelable.ts'

/** The measurements of a design with the fault (`now`) and without it (`base`). */
export interface LookupMeasurementWithBaseline {
  readonly now: LookupMeasurement
  readonly base: LookupMeasurement
}

export type MeasurementsByLookupMethod = Partial<Record<LookupMethod, LookupMeasurementWithBaseline>>

/** The ring with successors only comes last, because its long lookups would delay the other results. */
const MEASUREMENT_ORDER: readonly LookupMethod[] = ['directory', 'fingers', 'successors']

/** Wait briefly before measuring, in case the user is still moving the slider. */
const DEBOUNCE_ms = 80

/**
 * Measures the lookup designs in time slices, so that the page stays responsive. The old results remain until the new
 * results are ready. The returned `isCurrent` says whether the results match the current settings. The returned
 * `progress` ranges from 0 to 1, and is undefined while no measurement is running.
 */
export function useLookupMeasurements({ power, trouble }: LookupMethodSectionState) {
  const [pairs, setPairs] = useState<MeasurementsByLookupMethod>({})
  const [progress, setProgress] = useState<number>()
  useEffect(() => {
    const wanted = MEASUREMENT_ORDER.map((design) => systemsOf(design, 2 ** power, trouble))
    const missing = wanted.flat().filter((system) => !lookupMeasurementCache.has(getLookupSystemCacheKey(system)))
    const publish = () => {
      for (const systems of wanted) {
        const [now, base] = systems.map((system) => lookupMeasurementCache.get(getLookupSystemCacheKey(system)))
        if (now && base) setPairs((old) => ({ ...old, [now.system.design]: { now, base } }))
      }
    }
    return runCancelable(async (isCanceled) => {
      publish()
      if (missing.length === 0) return setProgress(undefined)
      await new Promise((resume) => setTimeout(resume, lookupMeasurementCache.size === 0 ? 0 : DEBOUNCE_ms))
      for (const [i, system] of missing.entries()) {
        const reportProgress = (share: number) => setProgress((i + share) / missing.length)
        await measureLookupSystem(system, { progress: reportProgress, cancelled: isCanceled })
        if (isCanceled()) return
        publish()
      }
      setProgress(undefined)
    })
  }, [power, trouble])
  return { pairs, progress, isCurrent }

  function isCurrent(design: LookupMethod): boolean {
    const pair = pairs[design]
    const [now] = systemsOf(design, 2 ** power, trouble)
    return pair !== undefined && getLookupSystemCacheKey(pair.now.system) === getLookupSystemCacheKey(now)
  }
}

/**
 * Returns the two systems to measure for a design: with the fault and without it. The fault "wrecked" corrupts fingers,
 * so it is ignored for a design without fingers.
 */
function systemsOf(
  design: LookupMethod,
  nodes: number,
  trouble: InjectedLookupFault,
): [now: LookupSystemSpec, base: LookupSystemSpec] {
  const base: LookupSystemSpec = { design, nodes, trouble: 'none' }
  return [trouble === 'wrecked' && design !== 'fingers' ? base : { design, nodes, trouble }, base]
}
