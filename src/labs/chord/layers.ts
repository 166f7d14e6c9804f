import type { ChordConfig } from '../../protocols/chord/config.ts'

/** What is drawn of a frame besides the nodes. */
export interface Layers {
  readonly keys: boolean
  readonly ownership: boolean
  /** The successors of all nodes, not only of those in the event. */
  readonly pointers: boolean
  /** The way of the message so far. */
  readonly route: boolean
  /** The fingers of the selected node, on a ring that has them. */
  readonly fingers?: boolean
}

const KEYS = { name: 'keys', label: 'Keys', on: true } as const
const REST = [
  { name: 'ownership', label: 'Key ranges', on: true },
  { name: 'route', label: 'Lookup path', on: true },
  { name: 'pointers', label: 'All successors', on: false },
  { name: 'table', label: 'Table view', on: false },
] as const

const BY_SUCCESSORS = [KEYS, ...REST] as const
const BY_FINGERS = [KEYS, { name: 'fingers', label: 'Finger table', on: true }, ...REST] as const

/** What the ring can show, in the order of the switches. There are fingers where lookups travel by them. */
export function layersOf(routing: ChordConfig['routing'] | undefined) {
  return routing === 'finger' ? BY_FINGERS : BY_SUCCESSORS
}
