import { sort } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { type DhtId, inHalfOpenInterval } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { getOldAndNewStoredKeys } from '../../dht/storedKeyChange.ts'
import { findChordLookupTarget } from './keyShapes.ts'
import { placeReplicaSlots, type ReplicaSlot, type RingAroundReplicas } from './replicaSlots.ts'

interface StoredKey {
  readonly node: DhtId
  readonly key: DhtId
  readonly label: string
  /** `own` if the node owns the key, or `copy` for a replica. */
  readonly kind: 'own' | 'copy'
  /** Whether the current event adds the key to the node or removes it. */
  readonly tone: 'plain' | 'come' | 'gone'
}

/** A stored key, drawn beside the node that stores it. With a label such as "+3", it represents several keys. */
export interface StoredKeyShape extends StoredKey, ReplicaSlot {}

/**
 * The maximum number of keys drawn, because more would hide the ring. Above this limit, only the keys that the step
 * adds or removes are drawn.
 */
const MAX_SHAPES = 48
const MAX_PER_NODE = 4

/** Lays out the keys beside the nodes that store them. With `showsLost`, a crashed node's keys appear as removed. */
export function layOutKeysBesideNodes(
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  ring: RingAroundReplicas,
  showsLost = false,
): StoredKeyShape[] {
  const { notation } = ring.viewport.layout
  const all = ring.nodes.map(({ id }) => listKeysOfNode(id))
  const isCrowded = all.flatMap((keys) => keys.slice(0, MAX_PER_NODE)).length > MAX_SHAPES
  const stores = isCrowded ? all.map((keys) => keys.filter(({ tone }) => tone !== 'plain')) : all
  const counts = stores.map(({ length }) => Math.min(length, MAX_PER_NODE))
  const labels = stores.flatMap((keys) => [...keys.map(({ label }) => label), `+${keys.length}`])
  const sought = findChordLookupTarget(focus)?.key
  const shapes = placeReplicaSlots(ring, counts, labels).flatMap((slots, i) => {
    const keys = stores[i] as StoredKey[]
    const ranked = sort(keys, ({ key, tone }) => (key === sought ? 0 : tone === 'plain' ? 2 : 1))
    const hasRest = slots.length > 1 && slots.length < keys.length
    const rest = ranked.splice(slots.length - Number(hasRest))
    const shown = keys.filter((key) => ranked.includes(key))
    if (hasRest) shown.push({ ...(rest[0] as StoredKey), label: `+${rest.length}`, tone: 'plain' })
    return shown.map((key, j) => ({ ...key, ...(slots[j] as ReplicaSlot) }))
  })
  return shapes.slice(0, MAX_SHAPES)

  function listKeysOfNode(id: DhtId): StoredKey[] {
    const state = world.state(id)
    const isUp = isNodeUp(world, id)
    if (state === undefined || !(isUp || showsLost)) return []
    const { before, after, all } = getOldAndNewStoredKeys(focus, id, state.keys)
    const moved = findFieldChangeInCurrentStep(focus, id, 'predecessor')
    const oldPredecessor = moved === undefined ? state.predecessor : (moved.before as DhtId | null)
    return all.map((text): StoredKey => {
      const tone = text in before ? (isUp && text in after ? 'plain' : 'gone') : 'come'
      const key = Number(text)
      const predecessor = tone === 'gone' ? oldPredecessor : state.predecessor
      const owns = predecessor === null || inHalfOpenInterval(key, predecessor, id)
      return { node: id, key, label: notation?.formatKey(key) ?? text, kind: owns ? 'own' : 'copy', tone }
    })
  }
}
