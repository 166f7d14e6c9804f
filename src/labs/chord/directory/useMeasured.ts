import { useEffect, useState } from 'react'
import { ExperimentCanceledError } from '../../../experiments/experiment.ts'
import type { System } from './designs.ts'
import { known, type Measured, measure, nameOf } from './measure.ts'
import { DESIGNS, type Design, type QueriesPlace } from './place.ts'

/** The measurements of a design with the fault (`now`) and without it (`base`). */
export interface Pair {
  readonly now: Measured
  readonly base: Measured
}

/** Wait briefly before measuring, in case the user is still moving the slider. */
const PAUSE_ms = 80

/**
 * Measures the designs in time slices, so that the page stays responsive. A design keeps its old results until the new
 * ones are ready, and `isCurrent` says whether they match the current state. `progress` ranges from 0 to 1, and is
 * undefined while no measurement is running.
 */
export function useMeasured({ power, trouble }: QueriesPlace): {
  readonly pairs: Readonly<Partial<Record<Design, Pair>>>
  readonly progress: number | undefined
  isCurrent(design: Design): boolean
} {
  const [pairs, setPairs] = useState<Partial<Record<Design, Pair>>>({})
  const [progress, setProgress] = useState<number>()
  useEffect(() => {
    let over = false
    const wanted = DESIGNS.map((design) => systemsOf(design, 2 ** power, trouble))
    const missing = wanted.flat().filter((system) => !known.has(nameOf(system)))
    const publish = () => {
      for (const [now, base] of wanted) {
        const pair = { now: known.get(nameOf(now)), base: known.get(nameOf(base)) }
        if (isWhole(pair)) setPairs((old) => ({ ...old, [now.design]: pair }))
      }
    }
    const run = async () => {
      publish()
      if (missing.length === 0) return setProgress(undefined)
      await new Promise((resume) => setTimeout(resume, known.size === 0 ? 0 : PAUSE_ms))
      for (const [i, system] of missing.entries()) {
        const at = (share: number) => setProgress((i + share) / missing.length)
        await measure(system, { progress: at, cancelled: () => over })
        if (over) return
        publish()
      }
      setProgress(undefined)
    }
    run().catch((error: unknown) => {
      if (!(error instanceof ExperimentCanceledError)) throw error
    })
    return () => {
      over = true
    }
  }, [power, trouble])
  return { pairs, progress, isCurrent }

  function isCurrent(design: Design): boolean {
    const pair = pairs[design]
    const [now] = systemsOf(design, 2 ** power, trouble)
    return pair !== undefined && nameOf(pair.now.system) === nameOf(now)
  }
}

function isWhole(pair: { now: Measured | undefined; base: Measured | undefined }): pair is Pair {
  return pair.now !== undefined && pair.base !== undefined
}

/** Returns a design with and without the fault. Wrong fingers affect only the design that has fingers. */
function systemsOf(design: Design, nodes: number, trouble: QueriesPlace['trouble']): [now: System, base: System] {
  const base: System = { design, nodes, trouble: 'none' }
  return [trouble === 'wrecked' && design !== 'fingers' ? base : { design, nodes, trouble }, base]
}
