import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { COORDINATE_SPACE_WIDTH, idToTorusPoint, zoneContains } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import { getKeysStoredOnOverlayNode } from '../../../protocols/overlays/peer.ts'
import {
  type PixelRect,
  type Point,
  rectCenter,
  rectCenteredAt,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { isRequestTargetAKey } from '../model/requestProgress.ts'
import { estimateDhtTextWidth } from './overlayLayout.ts'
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

/** Returns the keys to draw. A key gets no label if there is no free space in its zone. */
export function layOutCanKeyMarkers(
  { request }: OverlayViewModel,
  { spots, tiles }: { spots: readonly CanKeyPosition[]; tiles: readonly { box: PixelRect }[] },
  showsStored: boolean | undefined,
  covered: readonly PixelRect[],
) {
  const keys = spots.filter(({ key }) => showsStored || key === request?.task.key)
  const placer = new LabelPlacer([...covered, ...keys.map(({ at }) => rectCenteredAt(at, 12))])
  return keys.map(({ key, at }) => {
    const isKey = key !== request?.task.key || isRequestTargetAKey(request)
    const zone = isKey && keys.length <= MAX_LABELED_KEYS && tiles.findLast(({ box }) => rectContains(box, at))?.box
    if (!zone) return { key, at }
    const { x, y } = at
    const width = estimateDhtTextWidth(key)
    const label = placer.place(
      [
        { x: x + width / 2 + 9, y },
        { x, y: y - 16 },
        { x: x - width / 2 - 9, y },
      ].map((center) => rectCenteredAt(center, width, 13)),
      (rect) => [-2, width + 2].every((side) => rectContains(zone, { x: rect.x + side, y: rect.y })),
    )
    return { key, at, label: label && rectCenter(label) }
  })
}
