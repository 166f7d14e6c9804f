import { range, sort } from 'd3-array'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { fingerStart } from '../../../protocols/chord/node/fixFingers.ts'
import { type DhtId, findKeyOwner } from '../../../protocols/dht/identifiers.ts'
import { liveDhtNodes } from '../../../protocols/dht/liveNodes.ts'
import { getRingNodeStatus, isShallowEqualList, type RingNodeStatus } from '../model/ringSnapshot.ts'
import { membersOf } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'
import { findMovedRanges, type MovedRange, type OutdatedFinger } from './movedRanges.ts'

export interface FingerOfRun {
  readonly start: DhtId
  /** Undefined if the entry is empty. */
  readonly node: DhtId | undefined
  /** Present if the entry has changed. It is null if the entry was empty. */
  readonly old?: DhtId | null
  /** Whether the last step made the change. */
  readonly isChanging?: boolean
  /** Whether the entry points to another node than the first live node at or after its start. */
  readonly isStale: boolean
}

export interface TableOfRun {
  readonly id: DhtId
  readonly status: RingNodeStatus
  /** A crashed node has no entries. */
  readonly fingers: readonly FingerOfRun[]
}

export interface AllFingers {
  /** The listed tables, in ascending order. */
  readonly tables: readonly TableOfRun[]
  /** Present if the ring is too large to list every table. `omitted` counts the relevant tables that did not fit. */
  readonly excerpt: { readonly total: number; readonly omitted: number } | undefined
  readonly movedRanges: readonly MovedRange[]
  /** The live nodes whose tables have an empty entry. */
  readonly incomplete: readonly DhtId[]
}

interface AllFingersOptions {
  readonly bits: number
  /** Changes after this step are marked. */
  readonly since: number
  /** The nodes that an excerpt lists in any case. */
  readonly featured: readonly DhtId[]
  /** Whether to leave out every comparison with the correct fingers, because it would answer a question. */
  readonly hidesTruth: boolean
}

const MAX_NODES_IN_FULL_LIST = 16
const MAX_TABLES_IN_EXCERPT = 32

interface StaleCache {
  readonly members: readonly DhtId[]
  readonly tables: Map<DhtId, { readonly fingers: readonly DhtId[]; readonly stale: readonly OutdatedFinger[] }>
}

const staleCaches = new WeakMap<object, StaleCache>()

/** A step changes at most one table and rarely the members, so a large ring is not checked again after each step. */
function createStaleFingerFinder(frame: ChordFrame, size: number) {
  const members = membersOf(frame)
  const known = staleCaches.get(frame.recording)
  const cache: StaleCache = known && isShallowEqualList(known.members, members) ? known : { members, tables: new Map() }
  staleCaches.set(frame.recording, cache)
  const findOutdated = (id: DhtId, fingers: readonly DhtId[]): OutdatedFinger[] =>
    fingers
      .map((node, i) => ({ node, start: fingerStart(id, i, size) }))
      .filter(({ node, start }) => node !== (findKeyOwner(start, members) ?? node))
  function findStale(id: DhtId, fingers: readonly DhtId[]): readonly OutdatedFinger[] {
    const table = cache.tables.get(id)
    if (table?.fingers === fingers) return table.stale
    const stale = findOutdated(id, fingers)
    cache.tables.set(id, { fingers, stale })
    return stale
  }
  return { findStale, findOutdated }
}

/** Compares every finger table of a frame with the correct table and with the table at an earlier step. */
export function describeAllFingers(frame: ChordFrame, options: AllFingersOptions): AllFingers {
  const { bits, since, featured, hidesTruth } = options
  const { findStale, findOutdated } = createStaleFingerFinder(frame, 2 ** bits)
  const fingersAt = (id: DhtId, step: number) => frame.recording.stateAt(id, step)?.fingers ?? []
  const fingersOf = (id: DhtId) => frame.state(id)?.fingers ?? []
  const live = liveDhtNodes(frame)
  const crashed = (frame.addresses as readonly DhtId[]).filter((id) => isNodeCrashed(frame, id))
  const changed = live.filter((id) => !isShallowEqualList(fingersAt(id, since), fingersOf(id)))
  const incomplete = live.filter((id) => fingersOf(id).length < bits)
  const staleOf = (id: DhtId) => (hidesTruth ? [] : findStale(id, fingersOf(id)))
  const withStale = live.filter((id) => staleOf(id).length > 0)

  function describeTable(id: DhtId): TableOfRun {
    const status = getRingNodeStatus(frame, id)
    if (status === 'down') return { id, status, fingers: [] }
    const [before, previous] = [fingersAt(id, since), fingersAt(id, Math.max(since, frame.cursor - 1))]
    const fingers = range(bits).map((i): FingerOfRun => {
      const [start, node] = [fingerStart(id, i, 2 ** bits), fingersOf(id)[i]]
      const isChanged = node !== undefined && node !== before[i]
      const change = isChanged && { old: before[i] ?? null, isChanging: node !== previous[i] }
      return { start, node, isStale: staleOf(id).some((stale) => stale.start === start), ...change }
    })
    return { id, status, fingers }
  }

  const total = live.length + crashed.length
  const isExcerpt = total > MAX_NODES_IN_FULL_LIST
  const shownFirst = featured.filter((id) => frame.status(id) === 'up')
  // During a question, a choice of tables would tell which tables are stale.
  const others = hidesTruth ? live : [...changed, ...incomplete, ...withStale]
  const relevant = isExcerpt ? distinctItems([...shownFirst, ...others]) : [...live, ...crashed]
  const listed = relevant.slice(0, MAX_TABLES_IN_EXCERPT)
  const outdated = hidesTruth
    ? []
    : [...withStale.flatMap(staleOf), ...changed.flatMap((id) => findOutdated(id, fingersAt(id, since)))]
  return {
    tables: sort(listed).map(describeTable),
    excerpt: isExcerpt ? { total, omitted: relevant.length - listed.length } : undefined,
    movedRanges: findMovedRanges(outdated, membersOf(frame)),
    incomplete,
  }
}
