import type { ListingProcedure } from '../../engine/run/protocol.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { procedure } from '../listing.ts'
import type { PartName } from './names.ts'
import { PROTOCOLS, partScenario } from './parts.ts'

const ADDED: Readonly<Record<PartName, readonly ListingProcedure[]>> = {
  mapreduce: [
    procedure('slots', 'jobtracker on Mesos', {
      ask: 'if a task waits: request resources',
      launched: 'on launch: assign the task',
      lost: 'on task lost: mark worker dead',
      free: 'if a task ends: release resources',
    }),
  ],
  mesos: [],
  chord: [procedure('introduce', 'owner.replicas(key)', { name: 'return owner and its N − 1 successors' })],
  quorum: [
    procedure('place', 'store.request(word)', {
      lookup: 'replicas = lookup(hash(word))',
      ask: 'send put or get to the replicas',
      again: 'on timeout: retry',
    }),
    procedure('share', 'replica.synchronize()', {
      send: 'send my keys to my successors',
      keep: 'store any missing keys',
    }),
  ],
}

/**
 * Returns a lab's listing plus the procedures that the stack adds. Dummy actions are passed because some labs list only
 * the procedures that their actions use.
 */
export function partListing(scenario: Scenario, part: PartName): ListingProcedure[] {
  const actions = ['lookup', 'put', 'get', 'crash'].map((verb) => ({ do: verb }))
  return [...PROTOCOLS[part].listing({ ...partScenario(scenario, part), actions }), ...ADDED[part]]
}
