import type { PseudocodeProcedure } from '../../engine/run/protocol.ts'
import { definePseudocodeProcedure } from '../definePseudocodeProcedure.ts'
import type { SubprotocolName } from './addresses.ts'
import type { CombinedSystemsScenario } from './config.ts'
import { PROTOCOLS_BY_LAYER, scenarioForSubprotocol } from './parts.ts'

const ADDED_PROCEDURES: Readonly<Record<SubprotocolName, readonly PseudocodeProcedure[]>> = {
  mapreduce: [
    definePseudocodeProcedure('slots', 'jobtracker on Mesos', {
      ask: 'if a task waits: request resources',
      launched: 'on launch: assign the task',
      lost: 'on task lost: mark worker dead',
      free: 'if a task ends: release resources',
    }),
  ],
  mesos: [],
  chord: [
    definePseudocodeProcedure('introduce', 'owner.replicas(key)', { name: 'return owner and its N − 1 successors' }),
  ],
  quorum: [
    definePseudocodeProcedure('place', 'store.request(word)', {
      lookup: 'replicas = lookup(hash(word))',
      ask: 'send put or get to the replicas',
      again: 'on timeout: retry',
    }),
    definePseudocodeProcedure('share', 'replica.synchronize()', {
      send: 'send my keys to my successors',
      keep: 'store any missing keys',
    }),
  ],
}

/**
 * Returns one system's pseudocode, plus the procedures that connect it to the other systems. Some labs list only the
 * procedures that a scenario's actions use, so dummy actions are passed to get them all.
 */
export function pseudocodeForSubprotocol(
  scenario: CombinedSystemsScenario,
  part: SubprotocolName,
): PseudocodeProcedure[] {
  const actions = ['lookup', 'put', 'get', 'crash'].map((verb) => ({ do: verb }))
  return [
    ...PROTOCOLS_BY_LAYER[part].listing({ ...scenarioForSubprotocol(scenario, part), actions }),
    ...ADDED_PROCEDURES[part],
  ]
}
