import { maxOverItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { sharedPrefixLength } from '../../../protocols/overlays/prefix/digits.ts'
import type { PixelRect, Point } from '../../../scene/graphics/geometry.ts'
import { formatSvgPoint, roundToTenth } from '../../../scene/graphics/geometry.ts'

/** An edge of the tree. It runs up or down from a branch point, then to the right. */
interface IdTreeEdge {
  readonly path: string
  readonly bit: 0 | 1
  readonly bitAt: Point
  /** Whether the edge lies on the path given by the key's bits. */
  readonly leadsToKey: boolean
}

/** The layout of Kademlia's binary tree of IDs, with the root on the left and one row per node. */
export interface IdTreeLayout {
  readonly edges: readonly IdTreeEdge[]
  readonly leaves: ReadonlyMap<DhtId, Point>
  /** The height of a row. */
  readonly pitch: number
  /** The width of one level of the tree. */
  readonly level: number
  /**
   * The path from the root that follows the key's bits. It ends at the node whose ID equals the key. If there is no
   * such node, it ends between two rows, where the key would be.
   */
  readonly key: { readonly path: string; readonly at: Point } | undefined
}

/**
 * Lays out the binary tree of the given IDs.
 *
 * @param ids At least one ID, in ascending order.
 * @param gutter The width to the left of the leaves that is kept free of branch points.
 */
export function layOutIdTree(
  ids: readonly DhtId[],
  bits: number,
  box: PixelRect,
  key?: DhtId,
  gutter = 0,
): IdTreeLayout {
  const shared = (a: DhtId, b: DhtId) => sharedPrefixLength(a, b, { bits, digitBits: 1 })
  const levels = maxOverItems(ids.slice(1), (id, i) => shared(id, ids[i] as DhtId) + 1, 1)
  const pitch = box.height / ids.length
  const level = (box.width - gutter) / (levels + 1)
  const xOf = (depth: number) => box.x + Math.min(depth, levels) * level
  const yOf = (row: number) => box.y + (row + 0.5) * pitch
  const edges: IdTreeEdge[] = []
  const leaves = new Map<DhtId, Point>()
  let keyPath: IdTreeLayout['key']

  /**
   * Lays out rows `first` to `last`, whose IDs share at least `depth` leading bits. Returns the point where they
   * branch.
   */
  function layOutSubtree(first: number, last: number, depth: number): Point {
    const low = ids[first] as DhtId
    const branchDepth = shared(low, ids[last] as DhtId)
    const common = key === undefined ? -1 : shared(low, key)
    let at = { x: box.x + box.width, y: yOf(first) }
    if (first === last) leaves.set(low, at)
    else {
      const middle = ids.findIndex((id, row) => row > first && shared(id, low) === branchDepth)
      const ends = [
        layOutSubtree(first, middle - 1, branchDepth + 1),
        layOutSubtree(middle, last, branchDepth + 1),
      ] as const
      at = { x: xOf(branchDepth), y: (ends[0].y + ends[1].y) / 2 }
      for (const bit of [0, 1] as const) {
        const { x, y } = ends[bit]
        const leadsToKey = common >= branchDepth && common > branchDepth === (bit === 0)
        const fork = `M${formatSvgPoint(at)}V${roundToTenth(y)}`
        edges.push({ path: `${fork}H${roundToTenth(x)}`, bit, bitAt: { x: at.x + level / 2, y }, leadsToKey })
        if (leadsToKey && keyPath) keyPath = { ...keyPath, path: `${fork}L${keyPath.path.slice(1)}` }
      }
    }
    if (key === low && first === last) keyPath = { path: `M${formatSvgPoint(at)}`, at }
    else if (key !== undefined && common >= depth && common < branchDepth) {
      const end = { x: xOf(common) + level / 3, y: yOf(key < low ? first - 0.5 : last + 0.5) }
      keyPath = {
        path: `M${formatSvgPoint({ x: xOf(common), y: at.y })}V${roundToTenth(end.y)}H${roundToTenth(end.x)}`,
        at: end,
      }
    }
    return at
  }
  layOutSubtree(0, ids.length - 1, 0)
  return { edges, leaves, pitch, level, key: keyPath }
}
