import { getZoneNeighborIds } from '../../../../protocols/overlays/can/neighbors.ts'
import type { CanNodeState } from '../../../../protocols/overlays/can/state.ts'
import { type CanZone, subtractZone } from '../../../../protocols/overlays/can/zones.ts'
import type { OverlayMessage } from '../../../../protocols/overlays/messages.ts'
import { rectContains } from '../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import { type CanLayout, type CanZoneRectangle, getCanZones, isZoneInDrawnPlane } from '../../layout/canLayout.ts'
import { rectToSvgPath } from '../../layout/curves.ts'
import type { DhtFigurePartProps } from '../../layout/overlayLayout.ts'
import { estimateDhtTextWidth } from '../../layout/overlayLayout.ts'
import { canZoneToPixelRect } from '../../layout/torus.ts'
import { OVERLAY_PAINTS } from '../overlayMarks.tsx'

const outlines = (tiles: readonly CanZoneRectangle[]): string => tiles.map(({ box }) => rectToSvgPath(box)).join('')

/**
 * Draws CAN's zones. Highlights the zones of the focused node and its neighbors, zones without a live owner, and zones
 * that are changing owner.
 */
export function CanZones({ picture, plan, neighbours }: DhtFigurePartProps<CanLayout> & { neighbours?: boolean }) {
  const { square, slice, tiles } = plan
  const { frame, focusedNode, before, after } = picture
  const live = tiles.filter(({ isDead }) => !isDead)
  const beside = neighbours ? getZoneNeighborIds(frame.state(focusedNode) as CanNodeState) : []
  const drawn = (zones: readonly CanZone[]) =>
    zones
      .filter((zone) => isZoneInDrawnPlane(zone, slice))
      .map((zone) => rectToSvgPath(canZoneToPixelRect(square, zone)))
      .join('')
  const zonesInFlight = (frame.messagesInFlight() as OverlayMessage[]).flatMap((item) =>
    item.kind === 'zone' ? item.zone : [],
  )
  const given = drawn(zonesInFlight)
  const gained = drawn(subtractZones(getCanZones(after), getCanZones(before)))
  return (
    <>
      {/* The hatching is visible wherever no live zone covers it. */}
      <rect {...OVERLAY_PAINTS.vacant} {...square} />
      <path {...paintLine('failed')} d={outlines(tiles.filter(({ isDead }) => isDead))} />
      <path {...paintShape('faint')} cursor="pointer" d={outlines(live)} />
      <path {...OVERLAY_PAINTS.neighbors} cursor="pointer" d={outlines(live.filter(({ id }) => beside.includes(id)))} />
      <rect {...paintLine('muted', 1.5)} {...square} />
      {gained && <path {...OVERLAY_PAINTS.changed} d={gained} />}
      {given && <path {...OVERLAY_PAINTS.given} d={given} />}
      <path {...paintLine('strong', 2.5)} d={outlines(live.filter(({ id }) => id === focusedNode))} />
    </>
  )
}

const subtractZones = (zones: readonly CanZone[], others: readonly CanZone[]): readonly CanZone[] =>
  others.reduce((left, other) => left.flatMap((zone) => subtractZone(zone, other)), zones)

/** A node that owns several zones is drawn in only one of them. This component labels its other zones in a corner. */
export function CanOwnerLabelsOnExtraZones({ plan: { tiles, marks } }: { plan: CanLayout }) {
  return tiles.map(({ id, zone, box, isDead }) => {
    const mark = marks.get(id)
    if (
      isDead ||
      mark === undefined ||
      rectContains(box, mark.at) ||
      box.height < 56 ||
      estimateDhtTextWidth(`${id}’s`) + 8 > box.width
    )
      return null
    return <SmallFigureText key={`${id} ${zone.code}`} x={box.x + 5} y={box.y + 11} tone="strong" text={`${id}’s`} />
  })
}
