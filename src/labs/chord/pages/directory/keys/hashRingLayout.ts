import { groups, sort } from 'd3-array'
import {
  DIRECTORY_PAGE_ID_SPACE_SIZE,
  type RingMembershipChange,
} from '../../../../../page-models/chord/directory/directoryState.ts'
import type { HashingSchemeComparison } from '../../../../../page-models/chord/directory/keyPlacement.ts'
import { type DhtId, findKeyOwner, sortIdsAscending } from '../../../../../protocols/dht/identifiers.ts'
import type { Size } from '../../../../../scene/graphics/figureSpace.ts'
import { rectCenteredAt } from '../../../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../../../scene/graphics/labelPlacer.ts'
import type { RingLayout } from '../../../../../scene/graphics/ringGeometry.ts'
import { pointAroundOrigin } from '../../../../../scene/graphics/ringGeometry.ts'
import type { SizedRingLayout } from '../../../../dht/ring/ringSizes.ts'
import { fitRingIntoBox, keyRangeBandSvgPath } from '../../../../dht/ring/ringSizes.ts'
import { placeRingCaptions } from '../../../layout/captionPlacement.ts'
import type { KeyRangeArc } from '../../../layout/keyShapes.ts'
import { layOutJoiningNode, layOutRingNodeLabels, layOutRingNodes } from '../../../layout/nodeShapes.ts'
import { labelRingTicks, listNodeObstacles } from '../../../layout/ringCaptions.ts'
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

/** The distance from the ring to the keys. */
const KEY_DEPTH = 35

export const layOutHashRing = (box: Size) =>
  fitRingIntoBox(box, DIRECTORY_PAGE_ID_SPACE_SIZE, { extent: 520, minZoom: 0.72, maxZoom: 1.45, margin: 34 })

export const keyDistanceFromRingCenter = ({ radius }: RingLayout): number => radius - KEY_DEPTH

/**
 * The angle between adjacent keys in a node's row. If it equaled the angle of one identifier, a key could move to
 * another node's row and still be drawn at the same position. So it is slightly smaller.
 */
const KEY_SPACING_deg = (360 / DIRECTORY_PAGE_ID_SPACE_SIZE) * 0.9

/** Returns the arc length that is available for one key at a given distance from the ring's center. */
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

/** The width of a key's label, and its distance from the key in the first and second row, in font sizes. */
const KEY_LABEL = { width: 1.31, depths: [1.68, 2.84] } as const

/** Returns the radius around the ring's center that no key label reaches. */
export const radiusOfEmptyRingCenter = (layout: SizedRingLayout): number =>
  keyDistanceFromRingCenter(layout) - (KEY_LABEL.depths[1] + KEY_LABEL.width / 2) * layout.sizes.smallText

/** Returns the distance from each key to its label. If both rows beside a key are taken, the key gets no label. */
export function placeHashRingKeyLabels(
  ringKeys: readonly HashRingKey[],
  layout: SizedRingLayout,
): ReadonlyMap<DhtId, number | undefined> {
  const { smallText } = layout.sizes
  const placer = new LabelPlacer()
  const listCandidates = (angle: number) =>
    KEY_LABEL.depths.map((row) => {
      const at = pointAroundOrigin((angle * Math.PI) / 180, keyDistanceFromRingCenter(layout) - row * smallText)
      return { ...rectCenteredAt(at, KEY_LABEL.width * smallText, smallText), depth: row * smallText }
    })
  return new Map(ringKeys.map(({ key, angle }) => [key, placer.place(listCandidates(angle))?.depth]))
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
  layout: SizedRingLayout,
  owner: DhtId | undefined,
  next?: RingMembershipChange,
): ChordRingShapes {
  const gone = change?.do === 'remove' ? [change.id] : []
  const drawn = sortIdsAscending([...after, ...gone])
  const arcOf = (ring: readonly DhtId[], id: DhtId, tone: KeyRangeArc['tone']): KeyRangeArc => {
    const predecessor = ring.at(ring.indexOf(id) - 1) as DhtId
    return { owner: id, path: keyRangeBandSvgPath(layout, predecessor, id), tone }
  }
  const arcs = after.map((id, i) => arcOf(after, id, id === owner ? 'selected' : i % 2 === 0 ? 'b' : 'a'))
  if (change !== undefined) arcs.push(arcOf(change.do === 'add' ? after : before, change.id, 'moving'))
  const statuses = drawn.map((id) => (id !== change?.id ? 'member' : change.do === 'add' ? 'joining' : 'left'))
  const noPointers = drawn.map(() => null)
  const stores = drawn.map(() => ({}))
  const snapshot = { ids: drawn, statuses, successors: noPointers, predecessors: noPointers, stores }
  const viewport = computeRingViewport(snapshot, layout)
  // The owner keeps its size, because a larger circle would reach the keys beside it.
  const nodes = layOutRingNodes(viewport, new Set()).map((node) => ({ ...node, selected: node.id === owner }))
  const names = layOutRingNodeLabels(viewport, nodes)
  const newcomer = next?.do === 'add' ? layOutJoiningNode(viewport, next.id) : undefined
  const obstacles = { rects: listNodeObstacles({ nodes, names, newcomer }), lines: [] }
  const captions = placeRingCaptions(layout, labelRingTicks(viewport, 1), obstacles)
  return {
    viewport,
    nodes,
    captions,
    names,
    newcomer,
    arcs,
    keys: [],
    pointers: [],
    route: [],
    fingers: [],
    messages: [],
  }
}
