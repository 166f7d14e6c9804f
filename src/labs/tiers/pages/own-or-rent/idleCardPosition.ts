import { least } from 'd3-array'
import { LOAD_CHART_MAX_MACHINES, type LoadProfile } from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'

/**
 * Returns the center for the label that shows the idle capacity. The label goes in the empty area between the bars and
 * the line of owned machines, as close to the middle as possible. Returns undefined if it fits nowhere.
 *
 * @param floor the label must stay above this value on the y axis, so that it does not cover other labels.
 */
export function findIdleCapacityLabelCenter(
  load: LoadProfile,
  owned: number,
  floor: number,
  plot: ElementSize,
  card: ElementSize,
): Point | undefined {
  const band = plot.width / load.length
  const unit = plot.height / LOAD_CHART_MAX_MACHINES
  const covered = Math.ceil(card.width / band)
  const candidates = load.flatMap((_, first): Point[] => {
    const low = Math.max(floor, ...load.slice(first, first + covered))
    const fits = first + covered <= load.length && (owned - low) * unit >= card.height
    return fits ? [{ x: (first + covered / 2) * band, y: plot.height - ((owned + low) / 2) * unit }] : []
  })
  return least(candidates, ({ x }) => Math.abs(x - plot.width / 2))
}
