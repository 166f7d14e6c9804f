import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { countIdsInRange, isInIdRange } from '../../../protocols/overlays/idRanges.ts'
import type { KademliaNodeState } from '../../../protocols/overlays/kademlia/buckets.ts'
import { getBucketRange } from '../../../protocols/overlays/kademlia/buckets.ts'
import { curveBetweenColumns, type PixelRect } from '../../../scene/graphics/geometry.ts'
import { listMessageEndpoints } from '../../dht/ring/requestRoute.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { IdTreeLayout } from './idTree.ts'
import { layOutIdTree } from './idTree.ts'
import type { DhtFigureLayout, OverlayNodeShape } from './overlayLayout.ts'
import { createOverlayNodeShape, DHT_FIGURE_NARROW_BREAKPOINT } from './overlayLayout.ts'

/** The part of the tree that one k-bucket of the focused node covers. */
interface KademliaBucketArea {
  readonly bucket: number
  readonly box: PixelRect
  /** The number of live contacts in the bucket. */
  readonly known: number
  /** The number of all live nodes in the bucket's ID range. */
  readonly live: number
  readonly isChanged: boolean
}

export interface KademliaLayout extends DhtFigureLayout {
  readonly kind: 'kademlia'
  /** The area of the ID bits. Its first line is level with the heading. */
  readonly panel: PixelRect
  /** The width that a bucket's label has on the left of the tree. */
  readonly labelWidth: number
  readonly tree: IdTreeLayout
  readonly bands: readonly KademliaBucketArea[]
}

/** The x coordinates of the tree's root, of its leaves, and of the right edge of the message area. */
type KademliaColumns = readonly [root: number, leaf: number, end: number]

/** The height of the heading above the tree. */
const HEADER_HEIGHT = 28
const MIN_ROW_HEIGHT = 18

/** Lays out Kademlia's tree of IDs and the k-buckets. */
export function layOutKademlia(picture: OverlayViewModel, area: PixelRect): KademliaLayout {
  const [root, leaf, end] = getKademliaColumnBoundaries(area)
  const bounds = { ...area, y: area.y + HEADER_HEIGHT, height: area.height - HEADER_HEIGHT }
  const { frame, rules, focusedNode, request, ids } = picture
  const { buckets } = picture.after as KademliaNodeState
  const rows = chooseRows(picture, Math.max(2, Math.floor(bounds.height / MIN_ROW_HEIGHT)))
  const box = { x: root, y: bounds.y, width: leaf - root, height: Math.min(bounds.height, rows.length * 56) }
  const tree = layOutIdTree(
    rows,
    rules.bits,
    box,
    request?.task.key,
    Math.min(box.width / 2, createOverlayNodeShape(rows.at(-1) as DhtId, box, 22).width / 2 + 2),
  )
  const known = new Set([focusedNode, ...buckets.flat()])
  const marks = new Map(
    Array.from(tree.leaves, ([id, at]) => [
      id,
      { ...createOverlayNodeShape(id, at, Math.min(30, tree.pitch - 2)), isUnknown: !known.has(id) },
    ]),
  )
  const isLive = (id: DhtId) => isNodeUp(frame, id)
  const live = ids.filter(isLive)
  const bands = buckets.flatMap((contacts, bucket) => {
    const range = getBucketRange(focusedNode, bucket)
    const first = rows.findIndex((id) => isInIdRange(id, range))
    if (first < 0) return []
    const old = (picture.before as KademliaNodeState).buckets[bucket] ?? []
    return {
      bucket,
      box: { ...bounds, y: bounds.y + first * tree.pitch + 1, height: countIdsInRange(rows, range) * tree.pitch - 2 },
      known: contacts.filter(isLive).length,
      live: countIdsInRange(live, range),
      isChanged: sortIdsAscending(old).join() !== sortIdsAscending(contacts).join(),
    }
  })
  return {
    kind: 'kademlia',
    figure: { ...bounds, width: end - area.x },
    panel: { ...area, x: end, y: area.y + HEADER_HEIGHT / 2 - 2, width: area.x + area.width - end },
    labelWidth: root - area.x - 10,
    tree,
    bands,
    marks,
    area: { ...bounds, x: leaf, width: end - leaf },
    pathBetween(from, to, variant) {
      const beside = ({ at, width }: OverlayNodeShape) => ({ x: at.x + width / 2 + 5, y: at.y })
      const [a, b] = [beside(from), beside(to)]
      return curveBetweenColumns(a, b, a.x + (end - a.x) * (0.5 + 0.16 * variant))
    },
    nodeAt: (point) =>
      Math.abs(point.x - leaf) < 30 ? rows[Math.floor((point.y - bounds.y) / tree.pitch)] : undefined,
  }
}

/**
 * Chooses the nodes that get a row. If not all nodes fit, prefers the nodes involved in the event, then the closest
 * candidates, then contacts from each bucket.
 */
function chooseRows({ allIds, featured, after, frame }: OverlayViewModel, maxRows: number): readonly DhtId[] {
  if (allIds.length <= maxRows) return allIds
  const buckets = (after as KademliaNodeState).buckets.toReversed()
  const wanted = new Set([
    ...featured.slice(0, 3),
    ...listMessageEndpoints(frame.inFlight.slice(0, maxRows >> 2)),
    ...featured.slice(0, Math.ceil(maxRows * 0.6)),
    ...buckets.flatMap((bucket) => sortIdsAscending(bucket).slice(0, 1)),
    ...featured,
    ...buckets.flatMap(sortIdsAscending),
  ])
  return sortIdsAscending([...wanted].slice(0, maxRows))
}

/**
 * Returns the boundaries between the columns. From left to right, these are bucket labels, tree, messages and ID bits.
 */
function getKademliaColumnBoundaries({ x, width }: PixelRect): KademliaColumns {
  if (width < DHT_FIGURE_NARROW_BREAKPOINT) return [x + 78, x + width * 0.46, x + width - 48]
  return width < 780 ? [x + 84, x + width * 0.39, x + width * 0.66] : [x + 170, x + width * 0.43, x + width * 0.665]
}
