import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import type { ChordFrame } from '../typedRun.ts'
import { isRingMember } from './membership.ts'

/** Returns the live nodes that have a successor, in ascending order. Only these nodes can answer a join or a lookup. */
export function listJoinedChordNodes(frame: ChordFrame): readonly DhtId[] {
  return liveDhtNodes(frame).filter((id) => frame.state(id)?.successor !== null)
}

/**
 * Returns the node at which a lookup or join starts by default in the forms. This is the selected node if it is a
 * member of the ring, or else the first member.
 */
export function defaultContactNode(
  frame: ChordFrame,
  joined: readonly DhtId[],
  selected: DhtId | undefined,
): DhtId | undefined {
  if (selected !== undefined && joined.includes(selected) && isRingMember(frame, selected)) return selected
  return joined.find((id) => isRingMember(frame, id)) ?? joined[0]
}
