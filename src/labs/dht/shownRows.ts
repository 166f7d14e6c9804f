import { bisectLeft } from 'd3-array'
import type { Id } from '../../protocols/dht/identifiers.ts'

/** A table of more nodes takes longer to draw than a step may. */
const MOST_ROWS = 200

/**
 * The nodes that the table of a ring has rows for: all of a small ring; of a larger one those of the event and the
 * selected one, each with the node before and after it, in ascending order.
 *
 * @param ids every node, in ascending order.
 */
export function shownRows(ids: readonly Id[], inFocus: readonly Id[], selected: Id | undefined): readonly Id[] {
  if (ids.length <= MOST_ROWS) return ids
  const { length } = ids
  const places = (selected === undefined ? inFocus : [...inFocus, selected]).flatMap((id) => {
    const at = bisectLeft(ids, id)
    const after = ids[at] === id ? at + 1 : at
    return [at - 1, ...(ids[at] === id ? [at] : []), after].map((place) => (place + length) % length)
  })
  return [...new Set(places)].sort((a, b) => a - b).map((place) => ids[place] as Id)
}
