import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { RandomStream } from '../../engine/kernel/random.ts'
import type { Address, Behavior } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { type PartEnvelope, worldOfPart } from '../../engine/parts/part.ts'
import { composeBehaviors } from '../../engine/parts/together.ts'
import { codeVariantOf } from '../../engine/scenario/bends.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ChordState } from '../chord/messages.ts'
import type { Id } from '../dht/identifiers.ts'
import type { MapReduceConfig } from '../mapreduce/config.ts'
import { MASTER, NAMENODE } from '../mapreduce/state.ts'
import type { QuorumConfig } from '../quorum/config.ts'
import { newClient } from '../quorum/population.ts'
import { quorumOf } from '../quorum/quorum.ts'
import type { StackConfig } from './config.ts'
import type { AnyRole, Handover } from './handovers.ts'
import { jobRoles } from './jobLayer.ts'
import { mesosRole } from './mesosLayer.ts'
import { MAPREDUCE, PART_NAMES, PARTS, type PartName, QUORUM, STORE } from './names.ts'
import { machinesOf, PROTOCOLS, partScenario, ringId } from './parts.ts'
import { neighboursOf, ringRole } from './ringLayer.ts'
import { type StoreClient, storeClient } from './storeClient.ts'
import { storeReplica } from './storeReplica.ts'

export const isUpkeep = (handover: unknown): boolean => ['share', 'neighbours'].includes((handover as Handover).do)

/** Combines the roles of the four labs, each wrapped in the code that connects it to the other layers. */
export function behaviour(scenario: Scenario): Behavior<unknown, PartEnvelope, unknown, unknown> {
  const config = scenario.config as StackConfig
  const { parts } = config
  const alone = (part: PartName) => PROTOCOLS[part].behavior(partScenario(scenario, part))
  const machineOf = (id: Id) => machinesOf(config).find((name) => ringId(name) === id) as string
  const quorum = quorumOf(partScenario(scenario, 'quorum').config as QuorumConfig, codeVariantOf({}))
  const [client, replica] = [
    storeClient(quorum, machineOf),
    storeReplica(quorum, fromSeconds(parts.chord.stabilize_s), machineOf),
  ]
  const mesos = mesosRole(alone('mesos').role(MASTER))
  const ring = ringRole(alone('chord').role(0), quorum.n, machineOf)
  const roles: Readonly<Record<PartName, (address: Address) => AnyRole>> = {
    mapreduce: jobRoles(
      partScenario(scenario, 'mapreduce').config as MapReduceConfig,
      parts.mapreduce.datanode_timeout_s,
    ),
    mesos: () => mesos,
    chord: () => ring,
    quorum: (address) => (address === STORE ? client : replica),
  }
  return composeBehaviors(
    new Map(PART_NAMES.map((part) => [PARTS[part], { ...alone(part), role: roles[part] }])),
    isUpkeep,
  )
}

/** Returns the initial nodes of the four labs, with the state fields that the stack adds. */
export function population(scenario: Scenario, workload: RandomStream): Map<Address, unknown> {
  const config = scenario.config as StackConfig
  const nodes = new Map<Address, unknown>()
  for (const part of PART_NAMES)
    for (const [local, state] of PROTOCOLS[part].initialNodes(partScenario(scenario, part), workload))
      nodes.set(PARTS[part].toGlobal(local), state)
  const add = (address: Address, more: object) => nodes.set(address, { ...(nodes.get(address) as object), ...more })
  add(MAPREDUCE.toGlobal(MASTER), { slots: {}, slotsAsked: {} })
  add(NAMENODE, { lacking: [] })
  for (const name of machinesOf(config))
    add(QUORUM.toGlobal(name), { neighbours: neighboursOf(nodes.get(ringId(name)) as ChordState) })
  return nodes.set(STORE, {
    ...newClient(),
    copies: config.parts.quorum.n,
    errands: [],
    postponed: [],
    lookupTimer: null,
    entry: 0,
  } satisfies StoreClient)
}

export function* opening(scenario: Scenario, world: World<unknown>): Generator<KernelInstruction<unknown>> {
  for (const part of PART_NAMES)
    for (const one of PROTOCOLS[part].startupInstructions?.(
      partScenario(scenario, part),
      worldOfPart(PARTS[part], world),
    ) ?? [])
      if (one.do === 'command') yield { ...one, node: PARTS[part].toGlobal(one.node) }
  for (const name of machinesOf(scenario.config as StackConfig)) {
    yield { do: 'command', node: MAPREDUCE.toGlobal(name), command: { do: 'beat' } }
    yield { do: 'command', node: QUORUM.toGlobal(name), command: { do: 'round' } }
  }
}
