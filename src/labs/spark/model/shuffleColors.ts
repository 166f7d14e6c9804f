import type { SparkRecord } from '../../../protocols/spark/program/types.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import type { LineageModel } from './lineageModel.ts'

/** A block of a shuffle file, its arrow and its keys have the color of the partition that fetches the block. */
export const toneOfShuffleTarget = (partition: number) => `category${getCategoryStyleForIndex(partition)}` as const

const keyOf = (record: SparkRecord | undefined) => JSON.stringify(Array.isArray(record) ? record[0] : record)

/** Returns the partition to which the shuffle files of `rdd` send a record's key. */
export function findTargetOfShuffledRecord(
  model: LineageModel,
  rdd: number,
  record: SparkRecord | undefined,
): number | undefined {
  for (const file of model.shuffleFiles.values()) {
    const blocks = file.status === 'stored' && file.task.rdd === rdd ? file.blocks : []
    const target = blocks.findIndex(({ sample }) => sample.some((other) => keyOf(other) === keyOf(record)))
    if (target >= 0) return target
  }
  return undefined
}
