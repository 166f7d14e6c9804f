import { useEffect, useState } from 'react'
import { createYieldControl, ExperimentCanceledError } from '../../../../experiments/experiment.ts'
import { buildDhtNetworks, type DhtMeanMetrics, type DhtNetworks, measureDhtMeans } from './model/dhtNetworks.ts'

/**
 * Builds the five networks and then measures their means, in short time slices. Changing an argument cancels the work.
 * `share` is the progress of the build, from 0 to 1.
 */
export function useDhtNetworks(
  nodes: number,
  fail: number,
): { field?: DhtNetworks; means?: readonly DhtMeanMetrics[]; share: number } {
  const [done, setDone] = useState<{ field: DhtNetworks; means?: readonly DhtMeanMetrics[] }>()
  const [share, setShare] = useState(0)
  useEffect(() => {
    let isCanceled = false
    const cancelled = () => isCanceled
    const compute = async () => {
      const field = await buildDhtNetworks(nodes, fail, createYieldControl({ progress: setShare, cancelled }))
      if (isCanceled) return
      setDone({ field })
      setShare(0)
      const means = await measureDhtMeans(field, createYieldControl({ progress: () => {}, cancelled }))
      if (!isCanceled) setDone({ field, means })
    }
    compute().catch((error: unknown) => {
      if (!(error instanceof ExperimentCanceledError)) throw error
    })
    return () => {
      isCanceled = true
    }
  }, [nodes, fail])
  return { ...done, share }
}
