import { useEffect, useState } from 'react'
import { createYieldControl, ExperimentCanceledError } from '../../../experiments/experiment.ts'
import { type Field, fieldOf, type Means, meansOf } from './field.ts'

/**
 * Builds the five networks and then measures their means, in short time slices. Changing an argument cancels the work.
 * `share` is the progress of the build, from 0 to 1.
 */
export function useField(nodes: number, fail: number): { field?: Field; means?: readonly Means[]; share: number } {
  const [done, setDone] = useState<{ field: Field; means?: readonly Means[] }>()
  const [share, setShare] = useState(0)
  useEffect(() => {
    let isOver = false
    const cancelled = () => isOver
    const compute = async () => {
      const field = await fieldOf(nodes, fail, createYieldControl({ progress: setShare, cancelled }))
      if (isOver) return
      setDone({ field })
      setShare(0)
      const means = await meansOf(field, createYieldControl({ progress: () => {}, cancelled }))
      if (!isOver) setDone({ field, means })
    }
    compute().catch((error: unknown) => {
      if (!(error instanceof ExperimentCanceledError)) throw error
    })
    return () => {
      isOver = true
    }
  }, [nodes, fail])
  return { ...done, share }
}
