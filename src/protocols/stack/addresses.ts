import type { Subprotocol } from '../../engine/compose/protocolPart.ts'
import type { Address } from '../../engine/kernel/role.ts'
import { typedObjectKeys } from '../../engine/text/collections.ts'

/** The Mesos framework through which MapReduce requests resources. */
export const HADOOP_FRAMEWORK_NAME = 'Hadoop'
export const STORE_CLIENT_ADDRESS = 'store'

export const isMachineName = (name: unknown): boolean => /^w\d$/.test(String(name))

/**
 * Defines how one system (such as Mesos) names its nodes in the combined simulation. A node on a machine gets a prefix:
 * `w1` becomes `agent w1`. `others` gives the addresses of the remaining nodes, such as the master.
 */
function definePart(name: string, nodePrefix: string, others: Readonly<Record<string, string>>): Subprotocol {
  const inners = new Map<Address, string>(Object.entries(others).map(([local, outer]) => [outer, local]))
  const prefix = `${nodePrefix} `
  return {
    name,
    toGlobal: (local) => (Object.hasOwn(others, local) ? (others[local] as string) : prefix + local),
    labelOf: (local) => (Object.hasOwn(others, local) ? (others[local] as string) : String(local)),
    toLocal: (address) =>
      String(address).startsWith(prefix) ? String(address).slice(prefix.length) : inners.get(address),
  }
}

export const MAPREDUCE_SUBPROTOCOL = definePart('mapreduce', 'worker', {
  master: 'jobtracker',
  client: 'client',
  namenode: 'namenode',
})
export const QUORUM_SUBPROTOCOL = definePart('quorum', 'replica', { [STORE_CLIENT_ADDRESS]: STORE_CLIENT_ADDRESS })

/** Chord IDs need no prefix, because no other system uses numbers as addresses. */
export const CHORD_SUBPROTOCOL: Subprotocol = {
  name: 'chord',
  toGlobal: (id) => id,
  toLocal: (address) => (typeof address === 'number' ? address : undefined),
}

const AGENTS = definePart('mesos', 'agent', { master: 'Mesos' })

/**
 * Returns whether a framework may use this name. Frameworks get no prefix, so the name must not collide with any other
 * address.
 */
export const isAllowedMesosFrameworkName = (name: Address): boolean =>
  name !== 'master' &&
  !isMachineName(name) &&
  [MAPREDUCE_SUBPROTOCOL, QUORUM_SUBPROTOCOL, CHORD_SUBPROTOCOL, AGENTS].every(
    (part) => part.toLocal(name) === undefined,
  )

export const MESOS_SUBPROTOCOL: Subprotocol = {
  name: 'mesos',
  toGlobal: (local) => (local === 'master' || isMachineName(local) ? AGENTS.toGlobal(local) : local),
  labelOf: (local) => (local === 'master' ? 'Mesos master' : String(local)),
  toLocal: (address) => AGENTS.toLocal(address) ?? (isAllowedMesosFrameworkName(address) ? address : undefined),
}

export const SUBPROTOCOLS_BY_NAME = {
  mapreduce: MAPREDUCE_SUBPROTOCOL,
  mesos: MESOS_SUBPROTOCOL,
  chord: CHORD_SUBPROTOCOL,
  quorum: QUORUM_SUBPROTOCOL,
} as const
export type SubprotocolName = keyof typeof SUBPROTOCOLS_BY_NAME
export const SUBPROTOCOL_NAMES = typedObjectKeys(SUBPROTOCOLS_BY_NAME)
