import type { ChordMessage } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import { keyRangeBandSvgPath, type RingLayout, ringPointOf } from '../../dht/ring/ringGeometry.ts'
import { isRingDense, ringNodeRadius } from '../../dht/ring/ringNodes.ts'
import { findRingNodeIndex, getKeyRangeStart, listStoredRingKeys, type RingSnapshot } from '../model/ringSnapshot.ts'
import type { RingViewport } from './ringViewport.ts'

/** The arc of the ring that a node owns. */
export interface KeyRangeArc {
  readonly owner: DhtId
  readonly path: string
  /**
   * `a` and `b` are two alternating grays. `selected` is the selected node's range, and `moving` is a range that
   * changes its owner.
   */
  readonly tone: 'a' | 'b' | 'selected' | 'moving'
}

/** A key, drawn at its position on the ring. */
export interface RingKeyShape {
  readonly key: DhtId
  readonly at: Point
  /** Whether a node's circle hides the key. */
  readonly covered: boolean
  /** Whether the current lookup searches for this key. */
  readonly isLookupTarget: boolean
  /** True if this is only the identifier that a join or finger lookup searches for, with no key stored there. */
  readonly isIdentifierOnly: boolean
}

/**
 * Lays out the key ranges of all visible nodes. If a canvas draws the ring, returns only the selected node's range and
 * the moving range.
 */
export function layOutKeyRangeArcs(
  { snapshot, layout, visible, usesCanvas }: RingViewport,
  focus: DisplayedStepDetails,
  selected: DhtId | undefined,
): KeyRangeArc[] {
  const { ids, predecessors } = snapshot
  const arcs: KeyRangeArc[] = []
  const add = (index: number | undefined, tone: KeyRangeArc['tone']) => {
    const predecessor = index === undefined ? undefined : getKeyRangeStart(snapshot, index)
    if (index === undefined || predecessor === undefined) return
    const owner = ids[index] as DhtId
    arcs.push({ owner, path: keyRangeBandSvgPath(layout, predecessor, owner), tone })
  }
  if (usesCanvas) add(selected === undefined ? undefined : findRingNodeIndex(snapshot, selected), 'selected')
  else {
    // Alternate the grays over all nodes that own a range, including hidden nodes, so that the colors do not depend on
    // the viewport.
    let dark = false
    const shown = new Set(visible)
    predecessors.forEach((_, index) => {
      if (getKeyRangeStart(snapshot, index) === undefined) return
      dark = !dark
      if (shown.has(index)) add(index, ids[index] === selected ? 'selected' : dark ? 'b' : 'a')
    })
  }
  const change = focus.changes.find((candidate) => candidate.field === 'predecessor')
  if (change !== undefined && typeof change.before === 'number' && typeof change.after === 'number') {
    const path = keyRangeBandSvgPath(layout, change.before, change.after)
    arcs.push({ owner: change.node as DhtId, path, tone: 'moving' })
  }
  return arcs
}

/** The identifier that a query searches for. */
export interface ChordLookupTarget {
  readonly key: DhtId
  /** True for a user's key. False for an identifier that a join or finger lookup searches for. */
  readonly isKey: boolean
}

/** Returns the target of the query in the next or last message, or undefined if that message has no query. */
export function findChordLookupTarget({ nextArrival, lastStep }: DisplayedStepDetails): ChordLookupTarget | undefined {
  const message = [nextArrival, lastStep].find((step) => step?.messageId != null)?.input as ChordMessage | undefined
  if (message === undefined || !('query' in message)) return undefined
  const { key, do: verb } = message.query
  return { key, isKey: verb !== 'finger' && verb !== 'join' }
}

/** Lays out the keys on the ring. If a canvas draws the ring, returns only the lookup target. */
export function layOutRingKeys(
  { snapshot, layout, usesCanvas }: RingViewport,
  target: ChordLookupTarget | undefined,
): RingKeyShape[] {
  // Listing the stored keys is slow on a large ring, which is drawn on a canvas. There, the list is needed only for the
  // target of a join or finger lookup, to check whether a key has that identifier.
  const stored = usesCanvas && target?.isKey !== false ? [] : listStoredRingKeys(snapshot)
  const keys = new Set<DhtId>(target === undefined ? [] : [target.key])
  if (!usesCanvas) for (const key of stored) keys.add(key)
  return [...keys].map((key) => {
    const isTarget = key === target?.key
    const bare = isTarget && !target.isKey && !stored.includes(key)
    const at = ringPointOf(layout, key)
    const covered = !usesCanvas && isCovered(snapshot, layout, at)
    return { key, at, covered, isLookupTarget: isTarget, isIdentifierOnly: bare }
  })
}

/** Half the width of a key's diamond, in pixels before zoom. */
const HALF_DIAMOND = 6.4

/**
 * Returns whether a node's circle covers all or part of a key's diamond. Nodes drawn as dots are too small to cover it.
 */
function isCovered({ ids }: RingSnapshot, layout: RingLayout, at: Point): boolean {
  const reach = HALF_DIAMOND * layout.zoom
  return (
    !isRingDense(ids.length) &&
    ids.some((id, i) => {
      const radius = ringNodeRadius(layout, ids, i)
      return radius > 1.5 * reach && distance(ringPointOf(layout, id), at) < radius + reach
    })
  )
}
