import type { OperationId } from '../../engine/kernel/role.ts'
import type { ClientState, GetState, PutState } from './messages.ts'

/** The number of returned operations that a client keeps, to handle late replies. */
const REMEMBERED = 8

/** Returns one of the client's operations, or undefined if the client no longer tracks it. */
export function findOperation(client: ClientState, id: OperationId): PutState | GetState | undefined {
  const found = client.operations[placeOf(client, id)]
  return found?.id === id ? found : undefined
}

/** Records that an operation has returned, and discards the oldest returned operation if there are too many. */
export function noteReturn(client: ClientState, id: OperationId): void {
  client.returned.push(id)
  if (client.returned.length <= REMEMBERED) return
  const oldest = client.returned.shift() as OperationId
  client.operations.splice(placeOf(client, oldest), 1)
}

/**
 * Returns the index at which an operation is or would be inserted. Uses binary search, because operations are sorted by
 * id.
 */
function placeOf({ operations }: ClientState, id: OperationId): number {
  let [low, high] = [0, operations.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((operations[middle] as PutState | GetState).id < id) low = middle + 1
    else high = middle
  }
  return low
}
