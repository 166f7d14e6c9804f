import { callSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { StuckWork } from '../../engine/run/protocol.ts'
import type { TiersState } from './messages.ts'
import { askedOf } from './properties.ts'

/** Returns the requests that got no reply, except those that the user repeated later. */
export function stuck(world: World<TiersState>): StuckWork[] {
  const mending = [
    ...(world.networkPartition === undefined ? [] : [{ do: 'heal' }]),
    ...world.addresses
      .filter((name) => world.status(name) === 'crashed')
      .map((name) => ({ do: 'recover', node: name })),
  ]
  const latest = new Map(world.operations.map((one) => [JSON.stringify([one.node, one.description]), one]))
  return [...latest.values()]
    .filter((one) => one.returned_us === undefined)
    .map((one) => ({
      says: say`User ${nodeSegment(one.node)} has received no reply to ${callSegment(`${askedOf(one).do}(${askedOf(one).key})`)}`,
      remedy: {
        label: mending.length > 0 ? 'Repair all failures and retry' : 'Retry the request',
        actions: [...mending, { ...askedOf(one), user: one.node }],
      },
    }))
}
