import { callSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { TiersState } from './messages.ts'
import { getTiersRequest } from './properties.ts'

/** Returns the requests that got no reply, except those that the user repeated later. */
export function findTiersStuckWork(world: World<TiersState>): StuckWork[] {
  const repairActions = [
    ...(world.networkPartition === undefined ? [] : [{ do: 'heal' }]),
    ...world.addresses
      .filter((name) => world.status(name) === 'crashed')
      .map((name) => ({ do: 'recover', node: name })),
  ]
  const latest = new Map(
    world.operations.map((operation) => [JSON.stringify([operation.node, operation.description]), operation]),
  )
  return [...latest.values()]
    .filter((item) => item.returned_us === undefined)
    .map((item) => ({
      says: say`User ${nodeSegment(item.node)} has received no reply to ${callSegment(`${getTiersRequest(item).do}(${getTiersRequest(item).key})`)}`,
      remedy: {
        label: repairActions.length > 0 ? 'Repair all failures and retry' : 'Retry the request',
        actions: [...repairActions, { ...getTiersRequest(item), user: item.node }],
      },
    }))
}
