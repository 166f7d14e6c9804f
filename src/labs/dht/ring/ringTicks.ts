import { range } from 'd3-array'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { KEY_RANGE_BAND_WIDTH } from './ringSizes.ts'
import type { RingArc } from './ringViewport.ts'

const MAX_TICKS = 64

/**
 * Chooses one tick per identifier, up to 64 ticks, with a label every eighth of the ring. When the user zooms in, the
 * number of ticks doubles each time the zoom doubles. Every `step`-th identifier has a tick, and every `labelled`-th
 * tick is long and labeled.
 */
function ticksOf({ size, radius, unzoomedRadius = radius }: RingLayout) {
  const fewest = Math.min(size, MAX_TICKS)
  const closer = 2 ** Math.max(0, Math.floor(Math.log2(radius / unzoomedRadius)))
  const count = Math.min(size, fewest * closer)
  return { count, step: size / count, labelled: count > fewest ? 8 : fewest / 8 }
}

/**
 * Returns the SVG path of the ticks across the ring's band, and the identifiers of the ticks that may get a label.
 *
 * @param pieces the visible arcs of the ring.
 */
export function layOutRingTicks(
  layout: RingLayout,
  pieces: readonly RingArc[] = [{ from: 0, to: layout.size }],
): { path: string; labeledIds: number[] } {
  const { count, step, labelled } = ticksOf(layout)
  const half = KEY_RANGE_BAND_WIDTH / 2
  const ticks = pieces
    .flatMap(({ from, to }) =>
      range(Math.ceil(from / step), Math.min(Math.ceil(to / step), Math.ceil(from / step) + count)),
    )
    .map((tick) => tick % count)
  const pointAt = (tick: number, offset: number) => formatSvgPoint(ringPointAtId(layout, tick * step, offset))
  return {
    path: ticks.map((tick) => `M${pointAt(tick, -half)}L${pointAt(tick, half)}`).join(''),
    labeledIds: ticks.filter((tick) => tick % labelled === 0).map((tick) => tick * step),
  }
}
