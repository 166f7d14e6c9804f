import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { isRingMember } from './membership.ts'
import { sortRingIds } from './ringSnapshot.ts'

/** Returns the live nodes that have a successor, in ascending order. Only these nodes can answer a join or a lookup. */
export function listJoinedChordNodes(frame: Frame<ChordState>): readonly DhtId[] {
  const hasJoined = (id: DhtId) => frame.status(id) === 'up' && (frame.state(id) as ChordState).successor !== null
  return sortRingIds((frame.addresses as readonly DhtId[]).filter(hasJoined))
}

/**
 * Returns the node at which a lookup or join starts by default in the forms. This is the selected node if it is a
 * member of the ring, or else the first member.
 */
export function defaultContactNode(
  frame: Frame<ChordState>,
  joined: readonly DhtId[],
  selected: DhtId | undefined,
): DhtId | undefined {
  if (selected !== undefined && joined.includes(selected) && isRingMember(frame, selected)) return selected
  return joined.find((id) => isRingMember(frame, id)) ?? joined[0]
}
