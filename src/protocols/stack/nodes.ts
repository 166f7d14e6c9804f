import { composeBehaviors } from '../../engine/compose/composeBehaviors.ts'
import { type PartEnvelope, worldOfPart } from '../../engine/compose/protocolPart.ts'
import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { RandomStream } from '../../engine/kernel/random.ts'
import type { Address, Behavior } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { codeVariantOf } from '../../engine/scenario/codeMutations.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { ChordState } from '../chord/messages.ts'
import type { DhtId } from '../dht/identifiers.ts'
import type { MapReduceConfig } from '../mapreduce/config.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../mapreduce/state.ts'
import type { QuorumConfig } from '../quorum/config.ts'
import { createQuorumClientState } from '../quorum/population.ts'
import { createQuorumSettings } from '../quorum/settings.ts'
import {
  MAPREDUCE_PART,
  QUORUM_PART,
  STACK_PART_NAMES,
  STACK_PARTS,
  STORE_CLIENT,
  type StackPartName,
} from './addresses.ts'
import { createChordLayerRole, ringNeighborsOf } from './chordLayer.ts'
import type { StackConfig } from './config.ts'
import type { AnyRole, LayerRequest } from './layerRequests.ts'
import { createMapReduceLayerRoles } from './mapReduceLayer.ts'
import { createMesosLayerRole } from './mesosLayer.ts'
import { STACK_PART_PROTOCOLS, stackMachineNames, stackPartScenario, stackRingId } from './parts.ts'
import { createStoreClientRole, type StoreClientState } from './storeClient.ts'
import { createStoreReplicaRole } from './storeReplica.ts'

export const isMaintenanceRequest = (request: unknown): boolean =>
  ['share', 'neighbours'].includes((request as LayerRequest).do)

/** Combines the roles of the four labs, each wrapped in the code that connects it to the other layers. */
export function createStackBehavior(scenario: Scenario): Behavior<unknown, PartEnvelope, unknown, unknown> {
  const config = scenario.config as StackConfig
  const { parts } = config
  const standaloneBehavior = (part: StackPartName) =>
    STACK_PART_PROTOCOLS[part].behavior(stackPartScenario(scenario, part))
  const machineOf = (id: DhtId) => stackMachineNames(config).find((name) => stackRingId(name) === id) as string
  const quorum = createQuorumSettings(stackPartScenario(scenario, 'quorum').config as QuorumConfig, codeVariantOf({}))
  const [client, replica] = [
    createStoreClientRole(quorum, machineOf),
    createStoreReplicaRole(quorum, fromSeconds(parts.chord.stabilize_s), machineOf),
  ]
  const mesos = createMesosLayerRole(standaloneBehavior('mesos').role(MAPREDUCE_MASTER))
  const ring = createChordLayerRole(standaloneBehavior('chord').role(0), quorum.n, machineOf)
  const roles: Readonly<Record<StackPartName, (address: Address) => AnyRole>> = {
    mapreduce: createMapReduceLayerRoles(
      stackPartScenario(scenario, 'mapreduce').config as MapReduceConfig,
      parts.mapreduce.datanode_timeout_s,
    ),
    mesos: () => mesos,
    chord: () => ring,
    quorum: (address) => (address === STORE_CLIENT ? client : replica),
  }
  return composeBehaviors(
    new Map(STACK_PART_NAMES.map((part) => [STACK_PARTS[part], { ...standaloneBehavior(part), role: roles[part] }])),
    isMaintenanceRequest,
  )
}

/** Returns the initial nodes of the four labs, with the state fields that the stack adds. */
export function createStackNodes(scenario: Scenario, workload: RandomStream): Map<Address, unknown> {
  const config = scenario.config as StackConfig
  const nodes = new Map<Address, unknown>()
  for (const part of STACK_PART_NAMES)
    for (const [local, state] of STACK_PART_PROTOCOLS[part].initialNodes(stackPartScenario(scenario, part), workload))
      nodes.set(STACK_PARTS[part].toGlobal(local), state)
  const add = (address: Address, more: object) => nodes.set(address, { ...(nodes.get(address) as object), ...more })
  add(MAPREDUCE_PART.toGlobal(MAPREDUCE_MASTER), { slots: {}, slotsAsked: {} })
  add(NAMENODE, { lacking: [] })
  for (const name of stackMachineNames(config))
    add(QUORUM_PART.toGlobal(name), { neighbours: ringNeighborsOf(nodes.get(stackRingId(name)) as ChordState) })
  return nodes.set(STORE_CLIENT, {
    ...createQuorumClientState(),
    copies: config.parts.quorum.n,
    errands: [],
    postponed: [],
    lookupTimer: null,
    entry: 0,
  } satisfies StoreClientState)
}

export function* stackStartInstructions(
  scenario: Scenario,
  world: World<unknown>,
): Generator<KernelInstruction<unknown>> {
  for (const part of STACK_PART_NAMES)
    for (const one of STACK_PART_PROTOCOLS[part].script?.startupInstructions?.(
      stackPartScenario(scenario, part),
      worldOfPart(STACK_PARTS[part], world),
    ) ?? [])
      if (one.do === 'command') yield { ...one, node: STACK_PARTS[part].toGlobal(one.node) }
  for (const name of stackMachineNames(scenario.config as StackConfig)) {
    yield { do: 'command', node: MAPREDUCE_PART.toGlobal(name), command: { do: 'beat' } }
    yield { do: 'command', node: QUORUM_PART.toGlobal(name), command: { do: 'round' } }
  }
}
