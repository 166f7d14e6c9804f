import { worldOfPart } from '../../engine/compose/protocolPart.ts'
import type { World } from '../../engine/kernel/world.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorListOf } from '../chord/state.ts'
import { findKeyOwnerIndex } from '../dht/identifiers.ts'
import { type MapReduceCluster, mapReduceClusterOf } from '../mapreduce/cluster.ts'
import type { MapReduceState } from '../mapreduce/state.ts'
import type { MesosMasterState } from '../mesos/state.ts'
import type { QuorumRequest } from '../quorum/messages.ts'
import { isStackMachineName, MAPREDUCE_PART, MESOS_PART, QUORUM_PART, STORE_CLIENT } from './addresses.ts'
import { stackRingId } from './parts.ts'
import type { StoreClientState } from './storeClient.ts'
import type { StoreReplicaState } from './storeReplica.ts'

/** The layers from top to bottom. HDFS belongs to the part `mapreduce`. */
export const STACK_LAYERS = ['mapreduce', 'mesos', 'hdfs', 'chord', 'quorum'] as const
export type StackLayer = (typeof STACK_LAYERS)[number]

export const stackMachinesIn = ({ addresses }: World<unknown>): string[] =>
  addresses.map((address) => QUORUM_PART.toLocal(address)).filter(isStackMachineName) as string[]
export const isStackMachineUp = (world: World<unknown>, machine: string): boolean =>
  world.status(MAPREDUCE_PART.toGlobal(machine)) === 'up'
export const mapReduceClusterIn = (world: World<unknown>): MapReduceCluster =>
  mapReduceClusterOf(worldOfPart<MapReduceState>(MAPREDUCE_PART, world))
export const storeReplicaOn = (world: World<unknown>, machine: string): StoreReplicaState =>
  world.state(QUORUM_PART.toGlobal(machine)) as StoreReplicaState
export const storeClientIn = (world: World<unknown>): StoreClientState => world.state(STORE_CLIENT) as StoreClientState

export const liveMachinesInRingOrder = (world: World<unknown>): string[] =>
  stackMachinesIn(world)
    .filter((name) => isStackMachineUp(world, name))
    .sort((a, b) => stackRingId(a) - stackRingId(b))

/** Returns the machines that should store a word: its owner among the live machines, and the owner's successors. */
export function replicaMachinesOf(ring: readonly string[], word: string, copies: number): string[] {
  const first = ring.length === 0 ? 0 : findKeyOwnerIndex(stackRingId(word), ring.map(stackRingId))
  return [...ring, ...ring].slice(first, first + Math.min(copies, ring.length))
}

/** Returns the words for which a put has been issued, with their counts. */
export function writtenWordCounts(world: World<unknown>): Map<string, string> {
  const requests = world.operations.flatMap(({ node, description }) =>
    node === STORE_CLIENT ? (description as QuorumRequest) : [],
  )
  return new Map(
    requests.flatMap((request): [string, string][] => (request.do === 'put' ? [[request.key, request.value]] : [])),
  )
}

/** Returns the words that are missing from at least one machine that should store them. */
export function underReplicatedWords(world: World<unknown>): string[] {
  const ring = liveMachinesInRingOrder(world)
  const { copies } = storeClientIn(world)
  return [...writtenWordCounts(world).keys()].filter(
    (word) =>
      ring.length === 0 ||
      replicaMachinesOf(ring, word, copies).some((name) => storeReplicaOn(world, name).copies[word] === undefined),
  )
}

/** Returns whether a layer still considers a machine alive. */
export function layerConsidersAlive(world: World<unknown>, layer: StackLayer, machine: string): boolean {
  const others = liveMachinesInRingOrder(world).filter((name) => name !== machine)
  switch (layer) {
    case 'mapreduce':
      return mapReduceClusterIn(world).master.workers[machine]?.alive === true
    case 'mesos':
      return (world.state(MESOS_PART.toGlobal('master')) as MesosMasterState).agents[machine]?.state === 'active'
    case 'hdfs':
      return mapReduceClusterIn(world).namenode.datanodes[machine]?.alive === true
    case 'chord':
      return others.some(
        (name) => successorListOf(world.state(stackRingId(name)) as ChordState)[0] === stackRingId(machine),
      )
    case 'quorum':
      return others.some((name) =>
        storeReplicaOn(world, name)
          .neighbours.successors.slice(0, storeClientIn(world).copies - 1)
          .includes(stackRingId(machine)),
      )
  }
}
