import { createArray } from '../../../engine/text/collections.ts'
import type { Rdd, RddDependency } from './types.ts'

/** Returns the dependencies that a task must follow to compute the RDD. A checkpoint ends the lineage. */
export const activeDependenciesOf = ({ dependencies, isCheckpointed }: Rdd): Rdd['dependencies'] =>
  isCheckpointed ? [] : dependencies

/** Returns the partitions of the parent that one partition of the child needs. */
export function parentPartitionsOf(
  dependency: RddDependency,
  partition: number,
  rdds: readonly Rdd[],
): readonly number[] {
  const { partitions } = rdds[dependency.parent] as Rdd
  if (dependency.kind === 'shuffle') return createArray(partitions, (i) => i)
  return dependency.groups?.[partition] ?? [partition - dependency.offset].filter((i) => i >= 0 && i < partitions)
}
