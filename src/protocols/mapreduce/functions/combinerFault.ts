import { pairsIn } from '../pairs.ts'
import { directCount } from '../properties.ts'
import type { Pair } from '../state.ts'
import { shownValue, toText } from '../text.ts'
import { type Cluster, contentOf, outputBlocks } from '../world.ts'

/** Describes how a user-defined combiner changed the result of a job, and why that is wrong. */
export interface CombinerFault {
  readonly change: string
  readonly reason: string
}

const REASON =
  'A combiner must not change the result. For example, an average of averages is wrong when the groups have different sizes. To compute an average, emit the sum and the count instead.'

/**
 * Compares the job's output with a run without the combiner. Returns undefined if they match or the job is not done.
 */
export function combinerFault({ client, master, namenode, workers }: Cluster): CombinerFault | undefined {
  const { job } = master
  if (client.own === undefined || job?.phase !== 'done') return undefined
  if (!job.maps.some(({ report }) => report !== null && report.combineInputRecords > 0)) return undefined
  const { counts, hasFailed } = directCount(client)
  if (hasFailed) return undefined
  const pairs = job.reduces.flatMap((_, reduce): Pair[] => {
    const blocks = outputBlocks(namenode, reduce)
    return pairsIn((blocks && contentOf(blocks, workers)) ?? '')
  })
  const changed = pairs.filter(([key, value]) => counts.get(toText(key)) !== value)
  const [first] = changed
  if (first === undefined) return undefined
  const others = changed.length - 1
  const key = toText(first[0])
  const more = others === 0 ? '' : `. The result also differs for ${others} other ${others === 1 ? 'key' : 'keys'}`
  const right = shownValue(counts.get(key) ?? 'nothing')
  return {
    change: `The combiner changes the result: key "${key}" gets ${shownValue(first[1])} with the combiner and ${right} without it${more}`,
    reason: REASON,
  }
}
