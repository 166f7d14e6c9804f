import type { OperationId } from '../kernel/role.ts'

/**
 * The ids of operations that start during a search are above this number. No other number in a state is this large, so
 * an operation id can be recognized by its value.
 */
const FIRST_OPERATION_ID = 2 ** 40

const OPERATION_IDS_PER_NODE = 2 ** 20

/**
 * Returns the id of the `count`th operation that a node starts during a search. The id does not depend on events at
 * other nodes.
 */
export const modelCheckerOperationId = (index: number, count: number): OperationId =>
  FIRST_OPERATION_ID + index * OPERATION_IDS_PER_NODE + count

export const isModelCheckerOperationId = (value: unknown): boolean =>
  typeof value === 'number' && value > FIRST_OPERATION_ID
