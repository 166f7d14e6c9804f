import type { Address } from '../../engine/kernel/role.ts'
import type { ProtocolPart } from '../../engine/parts/part.ts'

/** The Mesos framework through which MapReduce requests resources. */
export const HADOOP = 'Hadoop'
export const STORE = 'store'

export const isMachine = (name: unknown): boolean => /^w\d$/.test(String(name))

/**
 * Defines a part's addresses in the kernel. Nodes on machines get a prefix, as in `agent w1`, and `others` maps the
 * remaining nodes to their addresses.
 */
function partOf(name: string, onMachine: string, others: Readonly<Record<string, string>>): ProtocolPart {
  const inners = new Map<Address, string>(Object.entries(others).map(([local, outer]) => [outer, local]))
  const prefix = `${onMachine} `
  return {
    name,
    toGlobal: (local) => (Object.hasOwn(others, local) ? (others[local] as string) : prefix + local),
    labelOf: (local) => (Object.hasOwn(others, local) ? (others[local] as string) : String(local)),
    toLocal: (address) =>
      String(address).startsWith(prefix) ? String(address).slice(prefix.length) : inners.get(address),
  }
}

export const MAPREDUCE = partOf('mapreduce', 'worker', {
  master: 'jobtracker',
  client: 'client',
  namenode: 'namenode',
})
export const QUORUM = partOf('quorum', 'replica', { [STORE]: STORE })

/** Chord IDs need no prefix, because no other part uses numeric addresses. */
export const CHORD: ProtocolPart = {
  name: 'chord',
  toGlobal: (id) => id,
  toLocal: (address) => (typeof address === 'number' ? address : undefined),
}

const AGENTS = partOf('mesos', 'agent', { master: 'Mesos' })

/**
 * Returns whether a framework may use this name. Frameworks get no prefix, so the name must not collide with any other
 * address.
 */
export const isFramework = (name: Address): boolean =>
  name !== 'master' &&
  !isMachine(name) &&
  [MAPREDUCE, QUORUM, CHORD, AGENTS].every((part) => part.toLocal(name) === undefined)

export const MESOS: ProtocolPart = {
  name: 'mesos',
  toGlobal: (local) => (local === 'master' || isMachine(local) ? AGENTS.toGlobal(local) : local),
  labelOf: (local) => (local === 'master' ? 'Mesos master' : String(local)),
  toLocal: (address) => AGENTS.toLocal(address) ?? (isFramework(address) ? address : undefined),
}

export const PARTS = { mapreduce: MAPREDUCE, mesos: MESOS, chord: CHORD, quorum: QUORUM } as const
export type PartName = keyof typeof PARTS
export const PART_NAMES = Object.keys(PARTS) as readonly PartName[]
