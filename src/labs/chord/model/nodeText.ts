import { type Notation, PLAIN_NOTATION } from '../../../engine/record/notation.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { NodeChipStyle } from '../../../ui/narration/NodeChip.tsx'
import type { RingNodeStatus } from './ringSnapshot.ts'

/** Formats the range of keys between a node's predecessor and the node, such as "45 to 58" (CS162 slide 10). */
export function formatOwnedKeyRange(
  id: DhtId,
  state: ChordState,
  size: number,
  { formatKey }: Notation = PLAIN_NOTATION,
): string {
  if (state.predecessor === null) return 'unknown'
  if (state.predecessor === id) return 'all keys'
  const first = (state.predecessor + 1) % size
  return first === id ? formatKey(id) : `${formatKey(first)} to ${formatKey(id)}`
}

/** Formats the keys in (`predecessor`, `id`] for a sentence, such as "keys 4 to 21". */
export function formatKeysAfter(predecessor: DhtId, id: DhtId, size: number): string {
  if (predecessor === id) return 'all keys'
  const first = (predecessor + 1) % size
  return first === id ? `key ${id}` : `keys ${first} to ${id}`
}

export function chipStyleForRingNodeStatus(status: RingNodeStatus): NodeChipStyle {
  if (status === 'left') return 'faint'
  return status === 'member' ? 'plain' : status
}

/** Formats the value of a pointer, which is an identifier or null. */
export function formatNodeIdOrNil(pointer: unknown, { formatNode }: Notation): string {
  return typeof pointer === 'number' ? formatNode(pointer) : 'nil'
}
