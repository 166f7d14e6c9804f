import type { OperationId } from '../../../engine/kernel/role.ts'
import type { QuorumClientState, QuorumGetState, QuorumPutState } from '../messages.ts'

/** The number of returned operations that a client keeps, to handle late replies. */
const MAX_RETURNED_OPERATIONS = 8

/** Returns one of the client's operations, or undefined if the client no longer tracks it. */
export function findClientOperation(
  client: QuorumClientState,
  id: OperationId,
): QuorumPutState | QuorumGetState | undefined {
  const found = client.operations[findOperationIndex(client, id)]
  return found?.id === id ? found : undefined
}

/** Records that an operation has returned, and discards the oldest returned operation if there are too many. */
export function markOperationAsReturned(client: QuorumClientState, id: OperationId): void {
  client.returned.push(id)
  if (client.returned.length <= MAX_RETURNED_OPERATIONS) return
  const oldest = client.returned.shift() as OperationId
  client.operations.splice(findOperationIndex(client, oldest), 1)
}

/**
 * Returns the index at which an operation is or would be inserted. Uses binary search, because operations are sorted by
 * id.
 */
function findOperationIndex({ operations }: QuorumClientState, id: OperationId): number {
  let [low, high] = [0, operations.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((operations[middle] as QuorumPutState | QuorumGetState).id < id) low = middle + 1
    else high = middle
  }
  return low
}
