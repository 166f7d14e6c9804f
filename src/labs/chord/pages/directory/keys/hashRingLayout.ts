import { groups, sort } from 'd3-array'
import {
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import type { HashingSchemeComparison } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../../../protocols/dht/identifiers.ts'
import { clamp, type Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import {
  centerOfFigure,
  keyRangeBandSvgPath,
  pointAroundOrigin,
  type RingLayout,
  ringPointAtId,
} from '../../../../dht/ring/ringGeometry.ts'
import { idFitsInsideNode, ringNodeRadius } from '../../../../dht/ring/ringNodes.ts'
import { placeRingCaptions } from '../../../layout/captionPlacement.ts'
import type { KeyRangeArc } from '../../../layout/keyShapes.ts'
import { layOutJoiningNode, layOutRingNodeLabels, type RingNodeShape } from '../../../layout/nodeShapes.ts'
import { createTickCaptions, listNodeObstacles } from '../../../layout/ringCaptions.ts'
import type { ChordRingShapes } from '../../../layout/ringShapes.ts'
import { computeRingViewport } from '../../../layout/ringViewport.ts'

/** A key on the ring. A node's keys are drawn in a row that ends at the node. */
interface HashRingKey {
  readonly key: DhtId
  /**
   * The drawn position, in degrees clockwise from the top. It exceeds 360 if the key's owner lies past identifier 0.
   * The key then slides forward across the top, instead of backward around the whole ring.
   */
  readonly angle: number
}

/** The distance from the ring to the keys, in pixels before zoom. */
const KEY_DEPTH = 35
/** The distance from a key to its label, in pixels before zoom. */
const LABEL_DEPTH = 23

export function layOutHashRing(size: ElementSize): RingLayout {
  const extent = Math.min(size.width, size.height)
  const zoom = clamp(extent / 520, 0.72, 1.45)
  return {
    centre: centerOfFigure(size),
    radius: extent / 2 - 34 * zoom,
    size: DIRECTORY_PAGE_ID_SPACE_SIZE,
    zoom,
  }
}

/** Returns the distance of the keys from the ring's center. */
export function keyDistanceFromRingCenter({ radius, zoom }: RingLayout): number {
  return radius - KEY_DEPTH * zoom
}

/**
 * The angle between adjacent keys in a node's row. If it equaled the angle of one identifier, a key could move to
 * another node's row and still be drawn at the same position. So it is slightly smaller.
 */
const KEY_SPACING_deg = (360 / DIRECTORY_PAGE_ID_SPACE_SIZE) * 0.9

/** Returns the arc length that is available for one key at a given distance from the ring's center, in pixels. */
export function arcLengthPerKeyAtRadius(radius: number): number {
  return (radius * KEY_SPACING_deg * Math.PI) / 180
}

/**
 * Places each node's keys in a row along the ring, with the row ending at the node. When a node leaves, its keys slide
 * to the row of the next node.
 */
export function layOutHashRingKeys(keys: readonly DhtId[], nodes: readonly DhtId[]): HashRingKey[] {
  return groups(keys, (key) => findKeyOwner(key, nodes) as DhtId).flatMap(([owner, row]) =>
    sort(row, (key) => clockwiseDistance(key, owner)).map((key, i) => ({
      key,
      angle: (key + clockwiseDistance(key, owner)) * (360 / DIRECTORY_PAGE_ID_SPACE_SIZE) - i * KEY_SPACING_deg,
    })),
  )
}

export const layOutKeysAtIdentifiers = (keys: readonly DhtId[]): HashRingKey[] =>
  keys.map((key) => ({ key, angle: key * (360 / DIRECTORY_PAGE_ID_SPACE_SIZE) }))

/** The size of a key label and the distance between two rows of labels, in pixels before zoom. */
const LABEL_SIZE = { width: 17, height: 13, row: 15 } as const

/** Returns the distance from a key to its label in the given row. */
function labelDepth(zoom: number, row: number): number {
  return LABEL_DEPTH * Math.max(0.95, zoom) + row * LABEL_SIZE.row * Math.max(1, zoom)
}

/** Returns the radius around the ring's center that no key label reaches. */
export function radiusOfEmptyRingCenter(layout: RingLayout): number {
  return (
    keyDistanceFromRingCenter(layout) - labelDepth(layout.zoom, 1) - (LABEL_SIZE.width / 2) * Math.max(1, layout.zoom)
  )
}

/**
 * Returns the distance in pixels from each key to its label. A label goes next to its key, or one row further in if
 * that spot is taken. If both are taken, the key gets no label.
 */
export function placeHashRingKeyLabels(
  ringKeys: readonly HashRingKey[],
  layout: RingLayout,
  hasLabel: (ringKey: HashRingKey) => boolean,
): ReadonlyMap<DhtId, number> {
  const { zoom } = layout
  const [width, height] = [LABEL_SIZE.width * Math.max(1, zoom), LABEL_SIZE.height * Math.max(1, zoom)]
  const taken: Point[] = []
  const depths = new Map<DhtId, number>()
  for (const ringKey of ringKeys.filter(hasLabel)) {
    for (const row of [0, 1]) {
      const depth = labelDepth(zoom, row)
      const at = pointAroundOrigin((ringKey.angle * Math.PI) / 180, keyDistanceFromRingCenter(layout) - depth)
      const isFree = taken.every((o) => Math.abs(o.x - at.x) >= width || Math.abs(o.y - at.y) >= height)
      if (!isFree) continue
      taken.push(at)
      depths.set(ringKey.key, depth)
      break
    }
  }
  return depths
}

/** Returns the clockwise distance from a key to its owner, in identifiers. */
function clockwiseDistance(key: DhtId, owner: DhtId): number {
  return (owner - key + DIRECTORY_PAGE_ID_SPACE_SIZE) % DIRECTORY_PAGE_ID_SPACE_SIZE
}

/**
 * Builds the shapes of the ring without its keys: the nodes, their key ranges, and the range that changes its owner.
 */
export function buildHashRingShapes(
  { after, before, change }: HashingSchemeComparison,
  layout: RingLayout,
  owner: DhtId | undefined,
  next?: RingMembershipChange,
): ChordRingShapes {
  const gone = change?.do === 'remove' ? [change.id] : []
  const drawn = sortIdsAscending([...after, ...gone])
  const nodes = drawn.map((id, i): RingNodeShape => {
    const isChanged = id === change?.id
    const radius = ringNodeRadius(layout, drawn, i)
    return {
      id,
      at: ringPointAtId(layout, id),
      radius,
      status: isChanged ? (change.do === 'add' ? 'joining' : 'left') : 'member',
      labelAt: undefined,
      hasLabelInside: idFitsInsideNode(layout, radius, drawn.length),
      active: false,
      selected: id === owner,
    }
  })
  const arcOf = (ring: readonly DhtId[], id: DhtId, tone: KeyRangeArc['tone']): KeyRangeArc => {
    const predecessor = ring.at(ring.indexOf(id) - 1) as DhtId
    return { owner: id, path: keyRangeBandSvgPath(layout, predecessor, id), tone }
  }
  const arcs = after.map((id, i) => arcOf(after, id, id === owner ? 'selected' : i % 2 === 0 ? 'b' : 'a'))
  if (change !== undefined) arcs.push(arcOf(change.do === 'add' ? after : before, change.id, 'moving'))
  const statuses = nodes.map(({ status }) => status)
  const noPointers = drawn.map(() => null)
  const stores = drawn.map(() => ({}))
  const snapshot = { ids: drawn, statuses, successors: noPointers, predecessors: noPointers, stores }
  const scene = computeRingViewport(snapshot, layout)
  const names = layOutRingNodeLabels(scene, nodes)
  const newcomer = next?.do === 'add' ? layOutJoiningNode(scene, next.id) : undefined
  const obstacles = { rects: listNodeObstacles({ nodes, names, newcomer }, layout.zoom), lines: [] }
  const captions = placeRingCaptions(layout, createTickCaptions(scene, 1), obstacles)
  return { scene, nodes, captions, names, newcomer, arcs, keys: [], pointers: [], route: [], fingers: [], messages: [] }
}
