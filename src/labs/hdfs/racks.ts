import { distinctItems } from '../../engine/text/collections.ts'
import { type MapReduceConfig, workerConfigsOf } from '../../protocols/mapreduce/config.ts'

/** Returns the names of the racks, in the order of their first datanodes. */
export function listRackNames(config: MapReduceConfig): string[] {
  return distinctItems(workerConfigsOf(config).map(({ rack }) => rack))
}

/**
 * Returns the configuration with its datanodes spread evenly over `count` racks. Consecutive datanodes share a rack.
 */
export function withRackCount(config: MapReduceConfig, count: number): MapReduceConfig {
  const racks = listRackNames(config).slice(0, count)
  const prefix = (racks[0] ?? 'rack1').replace(/\d+$/, '')
  for (let i = 1; racks.length < count; i++) if (!racks.includes(`${prefix}${i}`)) racks.push(`${prefix}${i}`)
  const workers = workerConfigsOf(config)
  return {
    ...config,
    workers: workers.map((worker, i) => ({
      ...worker,
      rack: racks[Math.floor((i * count) / workers.length)] as string,
    })),
  }
}
