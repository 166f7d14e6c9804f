import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { CAN_SIDE_LENGTH, getCanPoint, zoneContains } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayPeer } from '../../../protocols/overlays/peer.ts'
import { getPeerKeys } from '../../../protocols/overlays/peer.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect, Point } from '../../../scene/geometry.ts'
import type { Picture } from '../picture/picture.ts'
import type { Patch } from './plan.ts'
import { isInBox, LINE, SMALL } from './plan.ts'
import { spotIn } from './torus.ts'

export interface KeySpot {
  readonly key: DhtId
  readonly at: Point
}

const MOST_NAMED = 12

/** Returns the positions of the request's target and then of the stored keys. Omits keys outside the drawn slice. */
export function keySpots(
  { frame, rules, request }: Picture,
  square: PixelRect,
  tiles: readonly { id: DhtId; zone: CanZone; isDead: boolean }[],
): KeySpot[] {
  const held = tiles.flatMap(({ id, isDead }) => (isDead ? [] : getPeerKeys(frame.state(id) as OverlayPeer)))
  return [...new Set(request ? [request.task.key, ...held] : held)].flatMap((key) => {
    const point = getCanPoint(key, rules)
    // In one dimension the nodes occupy the center line, so keys are drawn below it.
    const [x = 0, y = CAN_SIDE_LENGTH / 10] = point
    return rules.dimensions <= 2 || tiles.some(({ zone }) => zoneContains(zone, point))
      ? { key, at: spotIn(square, [x, y]) }
      : []
  })
}

/** Returns the positions of the key labels. A key gets no label if there is no free space in its zone. */
export function keyNames(spots: readonly KeySpot[], zones: readonly PixelRect[], covered: readonly Patch[]): KeySpot[] {
  const taken = [...covered, ...spots.map(({ at }) => ({ at, width: 12, height: 12 }))]
  return (spots.length > MOST_NAMED ? [] : spots).flatMap(({ key, at: { x, y } }) => {
    const width = estimateTextWidth(String(key), SMALL)
    const zone = zones.findLast((box) => isInBox(box, { x, y }))
    if (zone === undefined) return []
    const isFree = (one: Point) =>
      [-width / 2 - 2, width / 2 + 2].every((side) => isInBox(zone, { x: one.x + side, y: one.y - 6 })) &&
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
    if (at) taken.push({ at, width, height: LINE })
    return at ? { key, at } : []
  })
}
