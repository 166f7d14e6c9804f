import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { defineProcedure } from '../defineProcedure.ts'
import type { StackPartName } from './addresses.ts'
import { STACK_PART_PROTOCOLS, stackPartScenario } from './parts.ts'

const ADDED_PROCEDURES: Readonly<Record<StackPartName, readonly ListingProcedure[]>> = {
  mapreduce: [
    defineProcedure('slots', 'jobtracker on Mesos', {
      ask: 'if a task waits: request resources',
      launched: 'on launch: assign the task',
      lost: 'on task lost: mark worker dead',
      free: 'if a task ends: release resources',
    }),
  ],
  mesos: [],
  chord: [defineProcedure('introduce', 'owner.replicas(key)', { name: 'return owner and its N − 1 successors' })],
  quorum: [
    defineProcedure('place', 'store.request(word)', {
      lookup: 'replicas = lookup(hash(word))',
      ask: 'send put or get to the replicas',
      again: 'on timeout: retry',
    }),
    defineProcedure('share', 'replica.synchronize()', {
      send: 'send my keys to my successors',
      keep: 'store any missing keys',
    }),
  ],
}

/**
 * Returns a lab's listing plus the procedures that the stack adds. Dummy actions are passed because some labs list only
 * the procedures that their actions use.
 */
export function stackPartListing(scenario: Scenario, part: StackPartName): ListingProcedure[] {
  const actions = ['lookup', 'put', 'get', 'crash'].map((verb) => ({ do: verb }))
  return [
    ...STACK_PART_PROTOCOLS[part].listing({ ...stackPartScenario(scenario, part), actions }),
    ...ADDED_PROCEDURES[part],
  ]
}
