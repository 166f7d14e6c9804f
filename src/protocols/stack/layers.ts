import { worldOfSubprotocol } from '../../engine/compose/protocolPart.ts'
import { createOperationSummarizer, upsertInInvocationOrder } from '../../engine/kernel/operationChanges.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { withoutItem } from '../../engine/text/collections.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorListOf } from '../chord/state.ts'
import { findKeyOwnerIndex } from '../dht/identifiers.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../mapreduce/cluster.ts'
import type { MapReduceState } from '../mapreduce/state.ts'
import type { MesosMasterState } from '../mesos/state.ts'
import type { QuorumRequest } from '../quorum/messages.ts'
import {
  isMachineName,
  MAPREDUCE_SUBPROTOCOL,
  MESOS_SUBPROTOCOL,
  QUORUM_SUBPROTOCOL,
  STORE_CLIENT_ADDRESS,
} from './addresses.ts'
import { ringIdOfMachineOrWord } from './parts.ts'
import type { KeyValueStoreClientState } from './storeClient.ts'
import type { KeyValueStoreReplicaState } from './storeReplica.ts'

/** The systems from top to bottom. HDFS is shown as its own layer, but the MapReduce protocol simulates it. */
export const COMBINED_SYSTEMS_LAYERS = ['mapreduce', 'mesos', 'hdfs', 'chord', 'quorum'] as const
export type CombinedSystemsLayer = (typeof COMBINED_SYSTEMS_LAYERS)[number]

export const machineNamesInWorld = ({ addresses }: World): string[] =>
  addresses.map((address) => QUORUM_SUBPROTOCOL.toLocal(address)).filter(isMachineName) as string[]
export const isMachineUp = (world: World, machine: string): boolean =>
  isNodeUp(world, MAPREDUCE_SUBPROTOCOL.toGlobal(machine))
export const getMapReduceClusterInStack = (world: World): MapReduceCluster =>
  mapReduceClusterOf(worldOfSubprotocol<MapReduceState>(MAPREDUCE_SUBPROTOCOL, world))
export const getStoreReplicaOnMachine = (world: World, machine: string): KeyValueStoreReplicaState =>
  world.state(QUORUM_SUBPROTOCOL.toGlobal(machine)) as KeyValueStoreReplicaState
export const getStoreClientState = (world: World): KeyValueStoreClientState =>
  world.state(STORE_CLIENT_ADDRESS) as KeyValueStoreClientState

export const liveMachinesInRingOrder = (world: World): string[] =>
  machineNamesInWorld(world)
    .filter((name) => isMachineUp(world, name))
    .sort((a, b) => ringIdOfMachineOrWord(a) - ringIdOfMachineOrWord(b))

/** Returns the machines that should store a word: its owner among the live machines, and the owner's successors. */
export function replicaMachinesForWord(ring: readonly string[], word: string, copies: number): string[] {
  const first = ring.length === 0 ? 0 : findKeyOwnerIndex(ringIdOfMachineOrWord(word), ring.map(ringIdOfMachineOrWord))
  return [...ring, ...ring].slice(first, first + Math.min(copies, ring.length))
}

const listStorePuts = createOperationSummarizer<UserOperation[]>(
  () => [],
  (puts, operation) => {
    if (operation.node === STORE_CLIENT_ADDRESS && (operation.description as QuorumRequest).do === 'put')
      upsertInInvocationOrder(puts, operation)
  },
)

/** Returns the words for which a put has been issued, with their counts. */
export function wordCountsWrittenToStore(world: World): Map<string, string> {
  const puts = listStorePuts(world.operations).map(({ description }) => description as QuorumRequest & { do: 'put' })
  return new Map(puts.map(({ key, value }) => [key, value]))
}

/**
 * Returns the words that are missing from at least one machine that should store them.
 *
 * @param isAccepted Whether a stored count is good enough. By default, any count is.
 */
export function underReplicatedWords(
  world: World,
  isAccepted: (word: string, count: string) => boolean = () => true,
): string[] {
  const ring = liveMachinesInRingOrder(world)
  const { copies } = getStoreClientState(world)
  return [...wordCountsWrittenToStore(world).keys()].filter(
    (word) =>
      ring.length === 0 ||
      replicaMachinesForWord(ring, word, copies).some((name) => {
        const stored = getStoreReplicaOnMachine(world, name).copies[word]
        return stored === undefined || !isAccepted(word, stored.value)
      }),
  )
}

/** Returns whether a layer still considers a machine alive. */
export function layerConsidersMachineAlive(world: World, layer: CombinedSystemsLayer, machine: string): boolean {
  const others = withoutItem(liveMachinesInRingOrder(world), machine)
  switch (layer) {
    case 'mapreduce':
      return getMapReduceClusterInStack(world).master.workers[machine]?.alive === true
    case 'mesos':
      return (world.state(MESOS_SUBPROTOCOL.toGlobal('master')) as MesosMasterState).agents[machine]?.state === 'active'
    case 'hdfs':
      return getMapReduceClusterInStack(world).namenode.datanodes[machine]?.alive === true
    case 'chord':
      return others.some(
        (name) =>
          successorListOf(world.state(ringIdOfMachineOrWord(name)) as ChordState)[0] === ringIdOfMachineOrWord(machine),
      )
    case 'quorum':
      // With N = 1, a replica shares its keys with no successor, but it still tracks the first one.
      return others.some((name) =>
        getStoreReplicaOnMachine(world, name)
          .neighbours.successors.slice(0, Math.max(1, getStoreClientState(world).copies - 1))
          .includes(ringIdOfMachineOrWord(machine)),
      )
  }
}

export function listJobTasksInStack(world: World) {
  const { maps = [], reduces = [] } = getMapReduceClusterInStack(world).master.job ?? {}
  return [...maps, ...reduces]
}
