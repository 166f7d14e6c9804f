import { composeBehaviors } from '../../engine/compose/composeBehaviors.ts'
import { type SubprotocolEnvelope, worldOfSubprotocol } from '../../engine/compose/protocolPart.ts'
import type { KernelInstruction } from '../../engine/kernel/instruction.ts'
import type { RandomStream } from '../../engine/kernel/random.ts'
import type { Address, ProtocolBehavior } from '../../engine/kernel/role.ts'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { pseudocodeMutationsOf } from '../../engine/scenario/codeMutations.ts'
import type { ChordState } from '../chord/messages.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../mapreduce/state.ts'
import { createQuorumClientState } from '../quorum/population.ts'
import { createQuorumSettings } from '../quorum/settings.ts'
import {
  MAPREDUCE_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  STORE_CLIENT_ADDRESS,
  SUBPROTOCOL_NAMES,
  SUBPROTOCOLS_BY_NAME,
  type SubprotocolName,
} from './addresses.ts'
import { createChordLayerRole, ringNeighborsOf } from './chordLayer.ts'
import type { CombinedSystemsScenario } from './config.ts'
import type { RequestBetweenLayers, UntypedNodeRole } from './layerRequests.ts'
import { createMapReduceLayerRoles } from './mapReduceLayer.ts'
import { createMesosLayerRole } from './mesosLayer.ts'
import { machineNamesInConfig, PROTOCOLS_BY_LAYER, ringIdOfMachineOrWord, scenarioForSubprotocol } from './parts.ts'
import { createKeyValueStoreClientRole, type KeyValueStoreClientState } from './storeClient.ts'
import { createKeyValueStoreReplicaRole } from './storeReplica.ts'

export const isReplicaMaintenanceRequest = (request: unknown): boolean =>
  ['share', 'neighbours'].includes((request as RequestBetweenLayers).do)

/** Combines the roles of the four labs, each wrapped in the code that connects it to the other layers. */
export function createCombinedSystemsBehavior(
  scenario: CombinedSystemsScenario,
): ProtocolBehavior<unknown, SubprotocolEnvelope, unknown, unknown> {
  const config = scenario.config
  const { parts } = config
  const standaloneBehavior = (part: SubprotocolName) =>
    PROTOCOLS_BY_LAYER[part].behavior(scenarioForSubprotocol(scenario, part))
  const machineOf = (id: DhtId) =>
    machineNamesInConfig(config).find((name) => ringIdOfMachineOrWord(name) === id) as string
  const quorum = createQuorumSettings(scenarioForSubprotocol(scenario, 'quorum').config, pseudocodeMutationsOf({}))
  const [client, replica] = [
    createKeyValueStoreClientRole(quorum, machineOf),
    createKeyValueStoreReplicaRole(quorum, secondsToMicroseconds(parts.chord.stabilize_s), machineOf),
  ]
  const mesos = createMesosLayerRole(standaloneBehavior('mesos').role(MAPREDUCE_MASTER))
  const ring = createChordLayerRole(standaloneBehavior('chord').role(0), quorum.n, machineOf)
  const roles: Readonly<Record<SubprotocolName, (address: Address) => UntypedNodeRole>> = {
    mapreduce: createMapReduceLayerRoles(
      scenarioForSubprotocol(scenario, 'mapreduce').config,
      parts.mapreduce.datanode_timeout_s,
    ),
    mesos: () => mesos,
    chord: () => ring,
    quorum: (address) => (address === STORE_CLIENT_ADDRESS ? client : replica),
  }
  return composeBehaviors(
    new Map(
      SUBPROTOCOL_NAMES.map((part) => [SUBPROTOCOLS_BY_NAME[part], { ...standaloneBehavior(part), role: roles[part] }]),
    ),
    isReplicaMaintenanceRequest,
  )
}

/** Returns the initial nodes of the four labs, with the state fields that the stack adds. */
export function createCombinedSystemsNodes(
  scenario: CombinedSystemsScenario,
  workload: RandomStream,
): Map<Address, unknown> {
  const config = scenario.config
  const nodes = new Map<Address, unknown>()
  for (const part of SUBPROTOCOL_NAMES)
    for (const [local, state] of PROTOCOLS_BY_LAYER[part].initialNodes(
      scenarioForSubprotocol(scenario, part),
      workload,
    ))
      nodes.set(SUBPROTOCOLS_BY_NAME[part].toGlobal(local), state)
  const add = (address: Address, more: object) => nodes.set(address, { ...(nodes.get(address) as object), ...more })
  add(MAPREDUCE_SUBPROTOCOL.toGlobal(MAPREDUCE_MASTER), { slots: {}, slotsAsked: {} })
  add(NAMENODE, { lacking: [] })
  for (const name of machineNamesInConfig(config))
    add(QUORUM_SUBPROTOCOL.toGlobal(name), {
      neighbours: ringNeighborsOf(nodes.get(ringIdOfMachineOrWord(name)) as ChordState),
    })
  return nodes.set(STORE_CLIENT_ADDRESS, {
    ...createQuorumClientState(),
    copies: config.parts.quorum.n,
    errands: [],
    postponed: [],
    lookupTimer: null,
    entry: 0,
  } satisfies KeyValueStoreClientState)
}

export function* instructionsToStartLayers(
  scenario: CombinedSystemsScenario,
  world: World,
): Generator<KernelInstruction<unknown>> {
  for (const part of SUBPROTOCOL_NAMES)
    for (const one of PROTOCOLS_BY_LAYER[part].script?.startupInstructions?.(
      scenarioForSubprotocol(scenario, part),
      worldOfSubprotocol(SUBPROTOCOLS_BY_NAME[part], world),
    ) ?? [])
      if (one.do === 'command') yield { ...one, node: SUBPROTOCOLS_BY_NAME[part].toGlobal(one.node) }
  for (const name of machineNamesInConfig(scenario.config)) {
    yield { do: 'command', node: MAPREDUCE_SUBPROTOCOL.toGlobal(name), command: { do: 'beat' } }
    yield { do: 'command', node: QUORUM_SUBPROTOCOL.toGlobal(name), command: { do: 'round' } }
  }
}
