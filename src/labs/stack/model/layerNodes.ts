import type { SubprotocolEnvelope } from '../../../engine/compose/protocolPart.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import type { HdfsMessage, HdfsTimer } from '../../../protocols/hdfs/messages.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { SubprotocolName } from '../../../protocols/stack/addresses.ts'
import {
  HADOOP_FRAMEWORK_NAME,
  MAPREDUCE_SUBPROTOCOL,
  MESOS_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  STORE_CLIENT_ADDRESS,
  SUBPROTOCOLS_BY_NAME,
} from '../../../protocols/stack/addresses.ts'
import type { CombinedSystemsConfig } from '../../../protocols/stack/config.ts'
import type { CombinedSystemsLayer } from '../../../protocols/stack/layers.ts'
import { machineNamesInConfig, nodeAddressesOnMachine, ringIdOfMachineOrWord } from '../../../protocols/stack/parts.ts'

export const STACK_LAYER_TITLES: Readonly<Record<CombinedSystemsLayer, string>> = {
  mapreduce: 'MapReduce',
  mesos: 'Mesos',
  hdfs: 'HDFS',
  chord: 'Chord',
  quorum: 'Quorum',
}

export const MASTER_NODE_BY_LAYER: Readonly<Partial<Record<CombinedSystemsLayer, Address>>> = {
  mapreduce: MAPREDUCE_SUBPROTOCOL.toGlobal(MAPREDUCE_MASTER),
  mesos: MESOS_SUBPROTOCOL.toGlobal(MAPREDUCE_MASTER),
  hdfs: NAMENODE,
}

export function clientsOfLayer(layer: CombinedSystemsLayer, { parts }: CombinedSystemsConfig): string[] {
  const frameworks = [HADOOP_FRAMEWORK_NAME, ...namesOfItems(parts.mesos.frameworks)]
  return {
    mapreduce: [MAPREDUCE_CLIENT],
    mesos: frameworks,
    hdfs: [MAPREDUCE_CLIENT],
    chord: [],
    quorum: [STORE_CLIENT_ADDRESS],
  }[layer]
}

export const findMachineOfNode = (
  node: Address | null | undefined,
  config: CombinedSystemsConfig,
): string | undefined =>
  machineNamesInConfig(config).find((name) => nodeAddressesOnMachine(name).some((item) => item === node))

export const subprotocolOfLayer = (layer: CombinedSystemsLayer): SubprotocolName =>
  layer === 'hdfs' ? 'mapreduce' : layer

export function nodeOfLayerOnMachine(layer: CombinedSystemsLayer, machine: string): Address {
  return layer === 'chord'
    ? ringIdOfMachineOrWord(machine)
    : SUBPROTOCOLS_BY_NAME[subprotocolOfLayer(layer)].toGlobal(machine)
}

const HDFS_EVENT_KINDS: ReadonlySet<string | undefined> = new Set<(HdfsMessage | HdfsTimer)['kind']>([
  'allocate',
  'allocated',
  'write',
  'stored',
  'complete',
  'completed',
  'locate',
  'located',
  'read',
  'data',
  'heartbeat',
  'copy',
  'replica',
  'received',
  'discard',
  'noWrite',
  'noRead',
  'noRelay',
  'beat',
])

/** Returns the kind of a step's message or timer, if the step has one. */
export const kindOfStackInput = (input: unknown) => (input as Partial<SubprotocolEnvelope> | null | undefined)?.kind

/**
 * Returns the layer that a node belongs to. Workers and the client belong to both MapReduce and HDFS. For them, the
 * layer depends on `input`, the message or timer that they are handling.
 */
export function layerOfNode(node: Address, input?: unknown): CombinedSystemsLayer {
  if (typeof node === 'number') return 'chord'
  if (QUORUM_SUBPROTOCOL.toLocal(node) !== undefined) return 'quorum'
  if (MAPREDUCE_SUBPROTOCOL.toLocal(node) === undefined) return 'mesos'
  return node === NAMENODE || HDFS_EVENT_KINDS.has(kindOfStackInput(input)) ? 'hdfs' : 'mapreduce'
}
