import { range } from 'd3-array'
import { findOperationById } from '../../../engine/kernel/world.ts'
import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { simulateSmallHadoopRun } from '../simulateSmallRun.ts'

export const SCALE_OUT_TASK_COUNTS = [1, 2, 4, 8, 16, 32] as const
const CLUSTER_SIZES = [1, 2, 4, 8, 16] as const
/** The assumed duration of each map task, and of the single reducer. */
const TASK_s = 60

export const scaleOutUrlCodec = createUrlCodecFromFields<{ tasks: number }>({
  tasks: urlChoiceField<number>(SCALE_OUT_TASK_COUNTS, 16),
})

export interface ScaleOutJobTime {
  readonly workers: number
  readonly minutes: number
}

/** Simulates the same job on clusters of different sizes. Each worker runs one task at a time. */
export function simulateScaleOut(tasks: number): ScaleOutJobTime[] {
  return CLUSTER_SIZES.map((workers) => {
    const config = {
      input: { pairs: range(tasks).map(() => [['key', 1]]) },
      workers: range(workers).map((i) => ({ name: `w${i + 1}`, slots: 1 })),
      replication: Math.min(3, workers),
      heartbeat_s: TASK_s,
      timeout_s: 3 * TASK_s,
      costs: { task_start_s: TASK_s },
    }
    const { cluster, operations } = simulateSmallHadoopRun(config, [{ do: 'submit' }])
    const job = findOperationById(operations, cluster.master.job?.operation ?? 0)
    if (job?.returned_us === undefined) throw new Error('The job did not finish')
    return { workers, minutes: Math.round((job.returned_us - job.invoked_us) / 60e6) }
  })
}

/**
 * Computes the results of the page "Scale out" for a URL state. `minutes` has the job time for each number of workers.
 */
export async function computeScaleOutPageResults(urlState: string): Promise<RunResultSnapshot> {
  const { tasks } = scaleOutUrlCodec.read(urlState)
  return {
    tasks,
    minutes: Object.fromEntries(simulateScaleOut(tasks).map(({ workers, minutes }) => [workers, minutes])),
  }
}
