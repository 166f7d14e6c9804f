import { arc } from 'd3-shape'
import type { Notation } from '../../../engine/record/notation.ts'
import type { FigureSpace, Size } from '../../../scene/graphics/figureSpace.ts'
import { createFigureSpace } from '../../../scene/graphics/figureSpace.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { centerOfFigure, clockwiseAngle, ringAngleAtId } from '../../../scene/graphics/ringGeometry.ts'

/** A ring that is drawn with nodes and text. */
export interface SizedRingLayout extends RingLayout {
  readonly sizes: ReturnType<typeof getRingMarkSizes>
  /** Whether each node is a dot with the letter of its physical machine between the dot and its identifier. */
  readonly lettered?: boolean
  /** The node with the longest label. Without it, any identifier must fit into a node. */
  readonly largestNodeId?: number
  /** Absent if nodes and keys are plain numbers. */
  readonly notation?: Notation
}

/** Returns the sizes that keep their size on screen in a reduced figure, because smaller text would be unreadable. */
export function getRingMarkSizes({ zoom }: Pick<FigureSpace, 'zoom'>) {
  const unreduced = (pixels: number) => pixels / Math.min(1, zoom)
  return {
    smallText: unreduced(13),
    text: unreduced(14),
    mediumText: unreduced(15),
    largeText: unreduced(17),
    hugeText: unreduced(24),
    nodeLabel: Math.max(15, unreduced(13)),
    /** The smallest circle that holds an identifier. */
    minNodeRadius: unreduced(9),
  }
}

interface RingDesign {
  /** The shorter side of a box in which the zoom is 1. */
  readonly extent: number
  readonly minZoom: number
  readonly maxZoom: number
  /** The space around the ring. */
  readonly margin: number
}

/** Lays out a ring of `size` identifiers that has a box to itself. */
export function fitRingIntoBox(box: Size, size: number, { extent, minZoom, maxZoom, margin }: RingDesign) {
  const space = createFigureSpace(box, clamp(Math.min(box.width, box.height) / extent, minZoom, maxZoom))
  const radius = Math.max(44, Math.min(space.width, space.height) / 2 - margin)
  const layout: SizedRingLayout = { centre: centerOfFigure(space), radius, size, sizes: getRingMarkSizes(space) }
  return { space, layout }
}

/** `outside` is a machine letter's distance from the ring. `space` is the width of the band reserved for the letters. */
export const RING_MACHINE_LABEL_SPACING = { outside: 27, space: 36 } as const

/** The width of the band that shows which node owns which keys. */
export const KEY_RANGE_BAND_WIDTH = 12

const band = arc()

/** Returns the SVG path of the band between two identifiers, relative to the ring's center. */
export function keyRangeBandSvgPath(
  layout: RingLayout,
  from: number,
  to: number,
  width = KEY_RANGE_BAND_WIDTH,
): string {
  const half = width / 2
  const startAngle = ringAngleAtId(layout, from)
  const endAngle = startAngle + clockwiseAngle(layout, from, to)
  return band({ innerRadius: layout.radius - half, outerRadius: layout.radius + half, startAngle, endAngle }) ?? ''
}
