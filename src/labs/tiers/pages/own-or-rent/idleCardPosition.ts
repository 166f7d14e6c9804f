import type { Point } from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { type LoadProfile, MAX_MACHINES_NEEDED } from './loadProfiles.ts'

/**
 * Returns the center of a card between the bars and the line of owned machines, as close to the middle of the plot as
 * possible. Returns undefined if the card fits nowhere.
 *
 * @param floor The number of machines up to which the plot contains other content.
 */
export function placeIdleCapacityLabel(
  load: LoadProfile,
  owned: number,
  floor: number,
  plot: ElementSize,
  card: ElementSize,
): Point | undefined {
  const band = plot.width / load.length
  const unit = plot.height / MAX_MACHINES_NEEDED
  const covered = Math.ceil(card.width / band)
  const candidates = load.flatMap((_, first): Point[] => {
    const low = Math.max(floor, ...load.slice(first, first + covered))
    const fits = first + covered <= load.length && (owned - low) * unit >= card.height
    return fits ? [{ x: (first + covered / 2) * band, y: plot.height - ((owned + low) / 2) * unit }] : []
  })
  return candidates.sort((a, b) => Math.abs(a.x - plot.width / 2) - Math.abs(b.x - plot.width / 2))[0]
}
