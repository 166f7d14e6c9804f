import type { DhtId } from '../../dht/identifiers.ts'
import { type ChordQuery, MAX_QUERY_PATH_LENGTH } from '../messages.ts'

/**
 * Returns the query with node `id` appended to its path. Also adds the timeouts at the previous node to the query's
 * total. Timeouts on the last hop, to the key's owner, are not added.
 */
export function addNodeToQueryPath(arriving: ChordQuery, id: DhtId, isOwner = false): ChordQuery {
  const query = isOwner ? arriving : withTimeoutsAccumulated(arriving)
  const { path } = query
  if (path[path.length - 1] === id) return query
  if (path.length >= MAX_QUERY_PATH_LENGTH) return { ...query, skipped: (query.skipped ?? 0) + 1 }
  // Copy field by field, because this runs on every hop and a spread of this many fields is several times slower.
  return {
    do: query.do,
    key: query.key,
    value: query.value,
    origin: query.origin,
    operation: query.operation,
    path: extended(path, id),
    skipped: query.skipped,
    finger: query.finger,
    pass: query.pass,
    routing: query.routing,
    timeouts: query.timeouts,
    lastTimeouts: query.lastTimeouts,
  }
}

/** Returns the path with one more node. Preallocating the array takes half as long as a spread. */
function extended(path: readonly DhtId[], id: DhtId): DhtId[] {
  const { length } = path
  // oxlint-disable-next-line unicorn/no-new-array -- the argument is the length of the array, not its only element
  const longer = new Array<DhtId>(length + 1)
  for (let i = 0; i < length; i++) longer[i] = path[i] as DhtId
  longer[length] = id
  return longer
}

/** Moves the timeouts of the previous node (`lastTimeouts`) into the running total (`timeouts`). */
function withTimeoutsAccumulated(query: ChordQuery): ChordQuery {
  const { timeouts = 0, lastTimeouts = 0 } = query
  return lastTimeouts === 0 ? query : { ...query, timeouts: timeouts + lastTimeouts, lastTimeouts: 0 }
}
