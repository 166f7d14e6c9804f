import type { World } from '../../engine/kernel/world.ts'
import { worldOfPart } from '../../engine/parts/part.ts'
import type { ChordState } from '../chord/messages.ts'
import { successorsOf } from '../chord/state.ts'
import { ownerIndex } from '../dht/identifiers.ts'
import type { MapReduceState } from '../mapreduce/state.ts'
import { type Cluster, clusterOf } from '../mapreduce/world.ts'
import type { MasterState } from '../mesos/state.ts'
import type { Asked } from '../quorum/messages.ts'
import { isMachine, MAPREDUCE, MESOS, QUORUM, STORE } from './names.ts'
import { ringId } from './parts.ts'
import type { StoreClient } from './storeClient.ts'
import type { StoreReplica } from './storeReplica.ts'

/** The layers from top to bottom. HDFS belongs to the part `mapreduce`. */
export const LAYERS = ['mapreduce', 'mesos', 'hdfs', 'chord', 'quorum'] as const
export type Layer = (typeof LAYERS)[number]

export const machinesIn = ({ addresses }: World<unknown>): string[] =>
  addresses.map((address) => QUORUM.toLocal(address)).filter(isMachine) as string[]
export const isUp = (world: World<unknown>, machine: string): boolean =>
  world.status(MAPREDUCE.toGlobal(machine)) === 'up'
export const jobIn = (world: World<unknown>): Cluster => clusterOf(worldOfPart<MapReduceState>(MAPREDUCE, world))
export const replicaOn = (world: World<unknown>, machine: string): StoreReplica =>
  world.state(QUORUM.toGlobal(machine)) as StoreReplica
export const storeIn = (world: World<unknown>): StoreClient => world.state(STORE) as StoreClient

export const liveRing = (world: World<unknown>): string[] =>
  machinesIn(world)
    .filter((name) => isUp(world, name))
    .sort((a, b) => ringId(a) - ringId(b))

/** Returns the machines that should store a word: its owner among the live machines, and the owner's successors. */
export function homesOf(ring: readonly string[], word: string, copies: number): string[] {
  const first = ring.length === 0 ? 0 : ownerIndex(ringId(word), ring.map(ringId))
  return [...ring, ...ring].slice(first, first + Math.min(copies, ring.length))
}

/** Returns the words for which a put has been issued, with their counts. */
export function wordsPut(world: World<unknown>): Map<string, string> {
  const asked = world.operations.flatMap(({ node, description }) => (node === STORE ? (description as Asked) : []))
  return new Map(asked.flatMap((one): [string, string][] => (one.do === 'put' ? [[one.key, one.value]] : [])))
}

/** Returns the words that are missing from at least one machine that should store them. */
export function wordsLacking(world: World<unknown>): string[] {
  const ring = liveRing(world)
  const { copies } = storeIn(world)
  return [...wordsPut(world).keys()].filter(
    (word) =>
      ring.length === 0 ||
      homesOf(ring, word, copies).some((name) => replicaOn(world, name).copies[word] === undefined),
  )
}

/** Returns whether a layer still considers a machine alive. */
export function countsOn(world: World<unknown>, layer: Layer, machine: string): boolean {
  const others = liveRing(world).filter((name) => name !== machine)
  switch (layer) {
    case 'mapreduce':
      return jobIn(world).master.workers[machine]?.alive === true
    case 'mesos':
      return (world.state(MESOS.toGlobal('master')) as MasterState).agents[machine]?.state === 'active'
    case 'hdfs':
      return jobIn(world).namenode.datanodes[machine]?.alive === true
    case 'chord':
      return others.some((name) => successorsOf(world.state(ringId(name)) as ChordState)[0] === ringId(machine))
    case 'quorum':
      return others.some((name) =>
        replicaOn(world, name)
          .neighbours.successors.slice(0, storeIn(world).copies - 1)
          .includes(ringId(machine)),
      )
  }
}
