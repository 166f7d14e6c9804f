import { type Camera, DEFAULT_CAMERA, type PixelBounds, viewportBounds } from '../../../scene/graphics/camera.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { selectNodesToLabelOnRing } from '../../dht/ring/ringLabels.ts'
import {
  idFitsInsideNode,
  MIN_NODE_SPACING_FOR_LABELS,
  meanNodeSpacing,
  ringNodeRadius,
} from '../../dht/ring/ringNodes.ts'
import type { SizedRingLayout } from '../../dht/ring/ringSizes.ts'
import { nodeIndicesOnArcs, type RingArc, visibleRingArcs, zoomRingLayout } from '../../dht/ring/ringViewport.ts'
import type { RingSnapshot } from '../model/ringSnapshot.ts'

/**
 * With more nodes and keys than this in total, the static parts of the ring are drawn on a canvas instead of as SVG.
 *
 * Measured while zooming with the mouse wheel, in Chromium with software rendering on two cores at 1440 x 900: SVG
 * keeps the display's frame rate for dozens of nodes and drops frames from a few hundred nodes. It needs about 100 ms
 * per frame with 1,024 nodes and twice that with 2,048. A canvas stays near the display's frame rate up to 4,096 nodes.
 */
export const MAX_NODES_AND_KEYS_IN_SVG = 500

/**
 * Shapes up to this many units outside the stage are still drawn, because their labels and arrowheads may extend into
 * the visible area.
 */
const MARGIN = 40

/** The part of the ring that is visible after zooming and panning. It does not depend on the current step. */
export interface RingViewport {
  readonly snapshot: RingSnapshot
  /** The ring's layout after the user's zoom and pan. */
  readonly layout: SizedRingLayout
  /**
   * The area in which message labels can be placed without covering other parts of the stage. Undefined means anywhere.
   */
  readonly area: PixelBounds | undefined
  /** The visible area, or undefined if the whole ring is visible. */
  readonly box: PixelBounds | undefined
  /** The visible arcs of the ring. */
  readonly pieces: readonly RingArc[]
  /** The indexes of the visible nodes. */
  readonly visible: readonly number[]
  /** The indexes of the nodes that have space for a label beside them. */
  readonly labeled: readonly number[]
  /** Whether the static parts of the ring are drawn on a canvas. */
  readonly usesCanvas: boolean
}

/** Computes the visible part of the ring on a stage of this `size`. Without a size, the whole ring is visible. */
export function computeRingViewport(
  snapshot: RingSnapshot,
  layout: SizedRingLayout,
  camera: Camera = DEFAULT_CAMERA,
  size?: Size,
  usesCanvas = false,
): RingViewport {
  const { ids } = snapshot
  const zoomed = zoomRingLayout(layout, camera)
  const box = size === undefined || zoomed === layout ? undefined : viewportBounds(size, MARGIN)
  const pieces = box === undefined ? [{ from: 0, to: layout.size }] : visibleRingArcs(zoomed, box)
  const visible = box === undefined ? ids.map((_, i) => i) : nodeIndicesOnArcs(pieces, ids, layout.size)
  const labeled = findLabeledNodes(zoomed, ids, visible)
  return { snapshot, layout: zoomed, area: box && capsuleArea(layout), box, pieces, visible, labeled, usesCanvas }
}

function findLabeledNodes(layout: SizedRingLayout, ids: readonly number[], visible: readonly number[]): number[] {
  if (meanNodeSpacing(layout, ids.length) < MIN_NODE_SPACING_FOR_LABELS) return []
  const hasLabelSpace = selectNodesToLabelOnRing(layout, ids)
  const fitsInside = (i: number) => idFitsInsideNode(layout, ringNodeRadius(layout, ids, i), ids.length)
  return visible.filter((i) => hasLabelSpace(i) && !fitsInside(i))
}

/**
 * Message labels may extend this far beyond the unzoomed ring, because the stage is empty there.
 */
const FREE_MARGIN = 40

function capsuleArea({ centre, radius }: RingLayout): PixelBounds {
  const reach = radius + FREE_MARGIN
  return { left: centre.x - reach, top: 20, right: centre.x + reach, bottom: centre.y + reach }
}
