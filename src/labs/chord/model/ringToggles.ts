import type { ChordConfig } from '../../../protocols/chord/config.ts'

/** The optional parts of the ring figure that are switched on. */
export interface ChordToggleVisibility {
  readonly keys: boolean
  readonly ownership: boolean
  /** Show the successor pointers of all nodes, not only of the nodes in the current event. */
  readonly pointers: boolean
  /** Show the path that the message has taken so far. */
  readonly route: boolean
  /** Show the fingers of the selected node, if the ring uses fingers. */
  readonly fingers?: boolean
}

const KEYS_TOGGLE = { name: 'keys', label: 'Keys', on: true } as const
const COMMON_TOGGLES = [
  { name: 'ownership', label: 'Key ranges', on: true },
  { name: 'route', label: 'Lookup path', on: true },
  { name: 'pointers', label: 'All successors', on: false },
] as const

const FINGERS_TOGGLE = { name: 'fingers', label: 'Finger table', on: true } as const
const LISTS_TOGGLE = { name: 'lists', label: 'Successor lists', on: false } as const

/**
 * Returns the layer switches in menu order. The finger table is offered only if lookups use fingers, and the successor
 * lists only if a node keeps several successors.
 */
export function listChordToggles({ routing, successors }: Pick<ChordConfig, 'routing' | 'successors'>) {
  return [
    KEYS_TOGGLE,
    ...(routing === 'finger' ? [FINGERS_TOGGLE] : []),
    ...COMMON_TOGGLES,
    ...(successors > 1 ? [LISTS_TOGGLE] : []),
  ]
}
