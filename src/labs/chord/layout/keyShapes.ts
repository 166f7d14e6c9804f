import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import { keyRangeBandSvgPath, type RingLayout, ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import { areRingNodesDrawnAsDots, ringNodeRadius } from '../../dht/ring/ringNodes.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import { getKeyRangeStart, listStoredRingKeys, type RingSnapshot } from '../model/ringSnapshot.ts'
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
  const arcs: KeyRangeArc[] = []
  const add = (owner: DhtId, from: DhtId, to: DhtId, tone: KeyRangeArc['tone']) =>
    arcs.push({ owner, path: keyRangeBandSvgPath(layout, from, to), tone })
  if (usesCanvas) {
    const start = getKeyRangeStart(snapshot, snapshot.ids.indexOf(selected as DhtId))
    if (selected !== undefined && start !== undefined) add(selected, start, selected, 'selected')
  } else {
    // Alternate the grays over all nodes that own a range, including hidden nodes, so that the colors do not depend on
    // the viewport.
    let dark = false
    const shown = new Set(visible)
    snapshot.ids.forEach((id, index) => {
      const start = getKeyRangeStart(snapshot, index)
      if (start === undefined) return
      dark = !dark
      if (shown.has(index)) add(id, start, id, id === selected ? 'selected' : dark ? 'b' : 'a')
    })
  }
  const change = focus.changes.find((candidate) => candidate.field === 'predecessor')
  if (typeof change?.before === 'number' && typeof change.after === 'number')
    add(change.node as DhtId, change.before, change.after, 'moving')
  return arcs
}

/** The identifier that a lookup searches for. */
export interface ChordLookupTarget {
  readonly key: DhtId
  /** True for a user's key. False for an identifier that a join or finger lookup searches for. */
  readonly isKey: boolean
}

/** Returns the target of the query in the next or last message, or undefined if that message has no query. */
export function findChordLookupTarget({ nextArrival, lastStep }: DisplayedStepDetails): ChordLookupTarget | undefined {
  const message = [nextArrival, lastStep].find((step) => step?.messageId != null)?.input
  const query = getChordQueryFromMessage(message)
  return query && { key: query.key, isKey: query.do !== 'finger' && query.do !== 'join' }
}

/** Lays out the keys on the ring. If a canvas draws the ring, returns only the lookup target. */
export function layOutRingKeys(
  { snapshot, layout, usesCanvas }: RingViewport,
  target: ChordLookupTarget | undefined,
): RingKeyShape[] {
  // A large ring (`usesCanvas`) has so many keys that listing them is slow, and the canvas draws them anyway. So list
  // them only if a join or finger lookup is running, to check whether a stored key equals its target identifier.
  const stored = usesCanvas && target?.isKey !== false ? [] : listStoredRingKeys(snapshot)
  const keys = new Set([...(target ? [target.key] : []), ...(usesCanvas ? [] : stored)])
  return Array.from(keys, (key) => {
    const isLookupTarget = key === target?.key
    const isIdentifierOnly = isLookupTarget && !target.isKey && !stored.includes(key)
    const at = ringPointAtId(layout, key)
    return { key, at, covered: !usesCanvas && isCovered(snapshot, layout, at), isLookupTarget, isIdentifierOnly }
  })
}

/** Half the width of a key's diamond, in pixels before zoom. */
const HALF_DIAMOND = 6.4

/** Returns half the width of a key's diamond in pixels. The diamonds are smaller on a ring with many keys. */
export const keyDiamondRadius = (keyCount: number, { zoom }: RingLayout): number =>
  (keyCount > 80 ? 3 : HALF_DIAMOND) * zoom

/**
 * Returns whether a node's circle covers all or part of a key's diamond. Nodes drawn as dots are too small to cover it.
 */
function isCovered({ ids }: RingSnapshot, layout: RingLayout, at: Point): boolean {
  const reach = HALF_DIAMOND * layout.zoom
  return (
    !areRingNodesDrawnAsDots(ids.length) &&
    ids.some((id, i) => {
      const radius = ringNodeRadius(layout, ids, i)
      return radius > 1.5 * reach && distance(ringPointAtId(layout, id), at) < radius + reach
    })
  )
}
