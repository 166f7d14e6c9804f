import { findOperationById, type UserOperation, type World } from './world.ts'

/**
 * Follows the operations of a running world. Each call of the returned function lists the operations that have started
 * or returned since the previous call, in invocation order. It reads only the new and the pending operations.
 */
export function createOperationChangePoller(world: Pick<World, 'operations'>): () => UserOperation[] {
  let known = 0
  let pending: UserOperation[] = []
  return () => {
    const { operations } = world
    const current = ({ id }: UserOperation) => findOperationById(operations, id) as UserOperation
    const returned = pending.filter((operation) => current(operation) !== operation).map(current)
    if (returned.length === 0 && known === operations.length) return returned
    const started = operations.slice(known)
    known = operations.length
    pending = [...pending.map(current), ...started].filter(({ returned_us }) => returned_us === undefined)
    return [...returned, ...started]
  }
}

/** Summaries are cached only for lists of at least this many operations. For shorter lists, recomputing is cheaper. */
const MIN_REMEMBERED_OPERATIONS = 64

/**
 * Returns a function that summarizes a world's list of operations. For the list of a running world, it updates the
 * previous summary, so callers must not keep or modify the result.
 *
 * @param add Adds an operation to the summary. An operation that was added while pending is added again after it has
 * returned.
 */
export function createOperationSummarizer<T>(
  createEmpty: () => T,
  add: (summary: T, operation: UserOperation) => void,
): (operations: readonly UserOperation[]) => T {
  const remembered = new WeakMap<readonly UserOperation[], { summary: T; changes: () => UserOperation[] }>()
  return (operations) => {
    if (operations.length >= MIN_REMEMBERED_OPERATIONS && !remembered.has(operations))
      remembered.set(operations, { summary: createEmpty(), changes: createOperationChangePoller({ operations }) })
    const known = remembered.get(operations)
    const summary = known?.summary ?? createEmpty()
    for (const operation of known?.changes() ?? operations) add(summary, operation)
    return summary
  }
}

/** Adds an operation to a list in invocation order, or replaces the list's earlier version of the operation. */
export function upsertInInvocationOrder(list: UserOperation[], operation: UserOperation): void {
  const position = list.findLastIndex(({ id }) => id <= operation.id)
  if (list[position]?.id === operation.id) list[position] = operation
  else list.splice(position + 1, 0, operation)
}
