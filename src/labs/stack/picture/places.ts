import type { Address } from '../../../engine/kernel/role.ts'
import type { HdfsMessage, HdfsTimer } from '../../../protocols/mapreduce/hdfs/messages.ts'
import { CLIENT, MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { StackConfig } from '../../../protocols/stack/config.ts'
import type { Layer } from '../../../protocols/stack/layers.ts'
import { HADOOP, MAPREDUCE, MESOS, QUORUM, STORE } from '../../../protocols/stack/names.ts'
import { machinesOf, nodesOn, ringId } from '../../../protocols/stack/parts.ts'

export const TITLES: Readonly<Record<Layer, string>> = {
  mapreduce: 'MapReduce',
  mesos: 'Mesos',
  hdfs: 'HDFS',
  chord: 'Chord',
  quorum: 'Quorum',
}

export const MASTERS: Readonly<Partial<Record<Layer, Address>>> = {
  mapreduce: MAPREDUCE.toGlobal(MASTER),
  mesos: MESOS.toGlobal(MASTER),
  hdfs: NAMENODE,
}

export function clientsOf(layer: Layer, { parts }: StackConfig): string[] {
  const frameworks = [HADOOP, ...parts.mesos.frameworks.map(({ name }) => name)]
  return { mapreduce: [CLIENT], mesos: frameworks, hdfs: [CLIENT], chord: [], quorum: [STORE] }[layer]
}

export const machineOf = (node: Address | null | undefined, config: StackConfig): string | undefined =>
  machinesOf(config).find((name) => nodesOn(name).some((one) => one === node))

export const nodeOf = (layer: Layer, machine: string): Address =>
  layer === 'chord'
    ? ringId(machine)
    : { mapreduce: MAPREDUCE, mesos: MESOS, hdfs: MAPREDUCE, quorum: QUORUM }[layer].toGlobal(machine)

const OF_HDFS = new Set<(HdfsMessage | HdfsTimer)['kind']>([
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

/** Workers and the client belong to both MapReduce and HDFS, so the message or timer determines the layer. */
export function layerOf(node: Address, input?: unknown): Layer {
  if (typeof node === 'number') return 'chord'
  if (QUORUM.toLocal(node) !== undefined) return 'quorum'
  if (MAPREDUCE.toLocal(node) === undefined) return 'mesos'
  return node === NAMENODE || OF_HDFS.has(Object(input).kind) ? 'hdfs' : 'mapreduce'
}
