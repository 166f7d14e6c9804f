import type { World } from '../../../engine/kernel/world.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatCacheAndShuffleFileCounts } from '../../../narration/spark/phrases.ts'
import { partitionAndShuffleFileStatusesOf } from '../../../protocols/spark/partitionStatus.ts'
import type { SparkNodeState } from '../../../protocols/spark/state.ts'

/** Says which data a run computed more than once, and why. Returns undefined if it repeated no work. */
export function describeRepeatedSparkWork(world: World<SparkNodeState>): string | undefined {
  const data = partitionAndShuffleFileStatusesOf(world)
  const partitions = [...data.partitions.values()]
  const restored = formatCacheAndShuffleFileCounts(
    partitions.filter(({ status, lostOn }) => status === 'cached' && lostOn !== null).length,
    [...data.shuffleFiles.values()].filter(({ status, lostOn }) => status === 'stored' && lostOn !== null).length,
  )
  if (restored !== '') return `Spark used the lineage to recompute the lost data: ${restored}.`
  const uncached = partitions.filter(({ recomputed }) => recomputed === 'notCached').length
  return uncached === 0
    ? undefined
    : `Spark computed ${formatCount(uncached, 'partition')} again, because no cache held the records.`
}
