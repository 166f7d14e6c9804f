import { getCanNeighborIds } from '../../../protocols/overlays/can/neighbours.ts'
import type { CanState } from '../../../protocols/overlays/can/state.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { subtractZone } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayMessage } from '../../../protocols/overlays/messages.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { CanPlan, Tile } from '../drawing/canPlan.ts'
import { isInSlice, zonesOf } from '../drawing/canPlan.ts'
import { boxPath } from '../drawing/curves.ts'
import { isInBox, SMALL } from '../drawing/plan.ts'
import { zoneBox } from '../drawing/torus.ts'
import type { Picture } from '../picture/picture.ts'
import styles from './figure.module.css'
import { Words } from './Words.tsx'

const outlines = (tiles: readonly Pick<Tile, 'box'>[]): string => tiles.map(({ box }) => boxPath(box)).join('')

/**
 * Draws CAN's zones. Highlights the zones of the focused node and its neighbors, zones without a live owner, and zones
 * that are changing owner.
 */
export function CanZones({
  picture,
  plan: { square, slice, tiles },
  neighbours,
}: {
  picture: Picture
  plan: CanPlan
  neighbours: boolean
}) {
  const { frame, focusedNode, before, after } = picture
  const live = tiles.filter(({ isDead }) => !isDead)
  const beside = neighbours ? getCanNeighborIds(frame.state(focusedNode) as CanState) : []
  const drawn = (zones: readonly CanZone[]) =>
    outlines(zones.filter((zone) => isInSlice(zone, slice)).map((zone) => ({ box: zoneBox(square, zone) })))
  const onTheirWay = (frame.messagesInFlight() as OverlayMessage[]).flatMap((one) =>
    one.kind === 'zone' ? one.zone : [],
  )
  const given = drawn(onTheirWay)
  const gained = drawn(without(zonesOf(after), zonesOf(before)))
  return (
    <>
      <rect className={styles.vacant} {...square} />
      <path className={styles.deadZones} d={outlines(tiles.filter(({ isDead }) => isDead))} />
      <path className={styles.zones} d={outlines(live)} />
      <path className={styles.neighbours} d={outlines(live.filter(({ id }) => beside.includes(id)))} />
      <rect className={styles.edge} {...square} />
      {gained && <path className={styles.changed} d={gained} data-zone="gained" />}
      {given && <path className={styles.given} d={given} data-zone="given" />}
      <path className={styles.own} d={outlines(live.filter(({ id }) => id === focusedNode))} />
    </>
  )
}

const without = (zones: readonly CanZone[], others: readonly CanZone[]): readonly CanZone[] =>
  others.reduce((left, other) => left.flatMap((zone) => subtractZone(zone, other)), zones)

/** A node that owns several zones is drawn in only one of them. This component labels its other zones in a corner. */
export function FurtherZones({ plan: { tiles, marks } }: { plan: CanPlan }) {
  return tiles.map(({ id, zone, box, isDead }) => {
    const mark = marks.get(id)
    if (
      isDead ||
      mark === undefined ||
      isInBox(box, mark.at) ||
      box.height < 56 ||
      estimateTextWidth(`${id}’s`, SMALL) + 8 > box.width
    )
      return null
    return <Words key={`${id} ${zone.code}`} x={box.x + 5} y={box.y + 11} tone="strong">{`${id}’s`}</Words>
  })
}
