import type { MapReduceConfig } from '../../protocols/mapreduce/config.ts'

/** The cluster of the word count lesson. Its workers are slow enough for the tasks to be visible on the timeline. */
export const DEFAULT_JOB_CLUSTER = {
  replication: 2,
  workers: 6,
  heartbeat_s: 1,
  timeout_s: 3,
  slowstart: 1,
  speculative: false,
  costs: { read_mb_s: 1, map_mb_s: 1e-5, reduce_mb_s: 1e-5, net_mb_s: 1e-3, task_start_s: 1 },
} as const

/** The input size that the speeds in `DEFAULT_JOB_CLUSTER` are tuned for. */
export const DEFAULT_JOB_INPUT_BYTES = 81

/**
 * Multiplies the speeds of the disks, the network and the workers by `factor`, so that a larger text takes as long as
 * the previous text.
 */
export function scaleJobCosts(costs: MapReduceConfig['costs'], factor: number): MapReduceConfig['costs'] {
  const scaled = { ...costs }
  for (const rate of ['read_mb_s', 'map_mb_s', 'reduce_mb_s', 'net_mb_s'] as const)
    scaled[rate] = Math.min(1e6, costs[rate] * factor)
  return scaled
}
