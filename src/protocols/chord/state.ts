import type { DhtId } from '../dht/identifiers.ts'
import { inHalfOpenInterval } from '../dht/identifiers.ts'
import type { ChordKeyValueStore, ChordMessage, ChordState } from './messages.ts'

/** The part of a node's state that holds its successor list. */
export type SuccessorPointers = Readonly<Pick<ChordState, 'successor' | 'backups'>>

const NO_NODES: readonly DhtId[] = Object.freeze([])
/**
 * An empty key-value store. All nodes without keys share this frozen object, so `storeChordKeys` replaces it instead of
 * writing to it.
 */
export const EMPTY_KEY_VALUE_STORE: Record<DhtId, string> = Object.freeze({})

/** Returns the state of a node that has not joined a ring. */
export function emptyChordState(): ChordState {
  return { successor: null, predecessor: null, backups: NO_NODES, fingers: NO_NODES, keys: EMPTY_KEY_VALUE_STORE }
}

/** Clears a node's successor list, predecessor and fingers, but keeps its keys. */
export function clearChordPointers(n: ChordState): void {
  n.successor = null
  n.predecessor = null
  n.backups = NO_NODES
  n.fingers = NO_NODES
}

/** Returns the node's successor list, nearest first. The list is empty if the node has not joined a ring. */
export function successorListOf(n: SuccessorPointers): DhtId[] {
  return n.successor === null ? [] : [n.successor, ...n.backups]
}

/** Sets the successor list to the first `length` entries of `list`, which must not be empty. */
export function setSuccessorList(n: ChordState, list: readonly DhtId[], length: number): void {
  n.successor = list[0] as DhtId
  n.backups = length <= 1 || list.length <= 1 ? NO_NODES : Object.freeze(list.slice(1, length))
}

/** Whether a key lies in the range that node `self` owns, (predecessor, self]. False if the node has no predecessor. */
export function isInOwnKeyRange(key: DhtId, { predecessor }: ChordState, self: DhtId): boolean {
  return predecessor !== null && inHalfOpenInterval(key, predecessor, self)
}

/** Stores key-value pairs, overwriting any existing values. */
export function storeChordKeys(n: ChordState, keys: ChordKeyValueStore): void {
  if (isKeyValueStoreEmpty(n.keys)) n.keys = { ...keys }
  else Object.assign(n.keys, keys)
}

/** Returns the keys that a message transfers to a new owner. */
export function keysTransferredByMessage(message: ChordMessage): ChordKeyValueStore {
  return message.kind === 'transfer' || message.kind === 'leaving' ? message.keys : EMPTY_KEY_VALUE_STORE
}

export function isKeyValueStoreEmpty(keys: ChordKeyValueStore): boolean {
  for (const _ in keys) return false
  return true
}
