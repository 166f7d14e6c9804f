import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { COORDINATE_SPACE_WIDTH, idToTorusPoint, zoneContains } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { getKeysStoredOnOverlayNode } from '../../../protocols/overlays/peer.ts'
import { type PixelRect, type Point, rectContains } from '../../../scene/graphics/geometry.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { CenteredRect } from './overlayLayout.ts'
import { DHT_FIGURE_LINE_HEIGHT, estimateDhtTextWidth } from './overlayLayout.ts'
import { canPointToPixels } from './torus.ts'

export interface CanKeyPosition {
  readonly key: DhtId
  readonly at: Point
}

const MAX_LABELED_KEYS = 12

/**
 * Returns the positions of the request's target and then of the stored keys. With more than two dimensions, omits the
 * keys that are not in the drawn 2-D slice.
 */
export function layOutCanKeys(
  { frame, rules, request }: OverlayViewModel,
  square: PixelRect,
  tiles: readonly { id: DhtId; zone: CanZone; isDead: boolean }[],
): CanKeyPosition[] {
  const stored = tiles.flatMap(({ id, isDead }) =>
    isDead ? [] : getKeysStoredOnOverlayNode(frame.state(id) as OverlayNodeState),
  )
  return distinctItems(request ? [request.task.key, ...stored] : stored).flatMap((key) => {
    const point = idToTorusPoint(key, rules)
    // In one dimension the nodes occupy the center line, so keys are drawn below it.
    const [x = 0, y = COORDINATE_SPACE_WIDTH / 10] = point
    return rules.dimensions <= 2 || tiles.some(({ zone }) => zoneContains(zone, point))
      ? { key, at: canPointToPixels(square, [x, y]) }
      : []
  })
}

/** Returns the positions of the key labels. A key gets no label if there is no free space in its zone. */
export function layOutCanKeyLabels(
  spots: readonly CanKeyPosition[],
  zones: readonly PixelRect[],
  covered: readonly CenteredRect[],
): CanKeyPosition[] {
  const taken = [...covered, ...spots.map(({ at }) => ({ at, width: 12, height: 12 }))]
  return (spots.length > MAX_LABELED_KEYS ? [] : spots).flatMap(({ key, at: { x, y } }) => {
    const width = estimateDhtTextWidth(key)
    const zone = zones.findLast((box) => rectContains(box, { x, y }))
    if (zone === undefined) return []
    const isFree = (one: Point) =>
      [-width / 2 - 2, width / 2 + 2].every((side) => rectContains(zone, { x: one.x + side, y: one.y - 6 })) &&
      taken.every(
        (other) =>
          Math.abs(other.at.x - one.x) > (other.width + width) / 2 ||
          Math.abs(other.at.y - one.y) > other.height / 2 + 6,
      )
    const at = [
      { x: x + width / 2 + 9, y },
      { x, y: y - 16 },
      { x: x - width / 2 - 9, y },
    ].find(isFree)
    if (at) taken.push({ at, width, height: DHT_FIGURE_LINE_HEIGHT })
    return at ? { key, at } : []
  })
}
