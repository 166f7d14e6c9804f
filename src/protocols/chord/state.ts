import type { Id } from '../dht/identifiers.ts'
import type { ChordState, Store } from './messages.ts'

/** The part of a node's state that holds its successor list. */
export type Pointers = Readonly<Pick<ChordState, 'successor' | 'backups'>>

const NO_NODES: readonly Id[] = Object.freeze([])
/**
 * The store of all nodes that have no keys. It is shared and frozen, so `storeChordKeys` replaces it before writing.
 */
const NO_KEYS: Record<Id, string> = Object.freeze({})

/** Returns the state of a node that has not joined a ring. */
export function emptyState(): ChordState {
  return { successor: null, predecessor: null, backups: NO_NODES, fingers: NO_NODES, keys: NO_KEYS }
}

/** Clears a node's successor list, predecessor and fingers, but keeps its keys. */
export function forgetRing(n: ChordState): void {
  n.successor = null
  n.predecessor = null
  n.backups = NO_NODES
  n.fingers = NO_NODES
}

/** Returns the node's successor list, nearest first. The list is empty if the node has not joined a ring. */
export function successorsOf(n: Pointers): Id[] {
  return n.successor === null ? [] : [n.successor, ...n.backups]
}

/** Sets the successor list to the first `length` entries of `list`, which must not be empty. */
export function setSuccessors(n: ChordState, list: readonly Id[], length: number): void {
  n.successor = list[0] as Id
  n.backups = length <= 1 || list.length <= 1 ? NO_NODES : Object.freeze(list.slice(1, length))
}

/** Stores key-value pairs, overwriting any existing values. */
export function storeKeys(n: ChordState, keys: Store): void {
  if (isEmpty(n.keys)) n.keys = { ...keys }
  else Object.assign(n.keys, keys)
}

export function isEmpty(keys: Store): boolean {
  for (const _ in keys) return false
  return true
}
