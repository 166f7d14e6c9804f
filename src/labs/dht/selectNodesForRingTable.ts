import { bisectLeft } from 'd3-array'
import type { DhtId } from '../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../protocols/dht/identifiers.ts'

/**
 * The maximum number of nodes for which the table lists every node. A larger table would take too long to render at
 * every step.
 */
const MAX_ROWS = 200

/**
 * Returns the nodes for the table view of a ring, in ascending order. A small ring lists all nodes. A large ring lists
 * the nodes in the event and the selected node, each with its two neighbors.
 *
 * @param ids all nodes, in ascending order.
 */
export function selectNodesForRingTable(
  ids: readonly DhtId[],
  inFocus: readonly DhtId[],
  selected: DhtId | undefined,
): readonly DhtId[] {
  if (ids.length <= MAX_ROWS) return ids
  const { length } = ids
  const indexes = (selected === undefined ? inFocus : [...inFocus, selected]).flatMap((id) => {
    const at = bisectLeft(ids, id)
    return (ids[at] === id ? [at - 1, at, at + 1] : [at - 1, at]).map((index) => (index + length) % length)
  })
  return sortIdsAscending(new Set(indexes)).map((index) => ids[index] as DhtId)
}
