import { findById } from '../../engine/text/collections.ts'
import { pointOnMessageArrow } from '../../scene/timeline/spaceTimeLayout.ts'
import { useLoadedRun } from '../../store/session/session.ts'
import type { FeaturePropsBySlotName } from '../../ui/slots.tsx'
import { useLaneYLookup } from '../../ui/timeline/diagram/useLaneYLookup.ts'
import { getFractionalStepOfPlayhead, getPlayheadStepPosition } from '../../ui/timeline/scrubber/playhead.ts'
import { ARRIVAL_BADGE_RADIUS, ArrivalOrderBadge } from './ArrivalOrderBadge.tsx'
import styles from './DeliveryOrderPreviewOverlay.module.css'
import { usePreviewedDeliveryOrder } from './whatIfStore.ts'

/** The minimum distance in pixels between the numbered badges of two arrivals, so that they do not overlap. */
const MIN_BADGE_SPACING = 2 * ARRIVAL_BADGE_RADIUS + 2

/** Draws the previewed delivery order on the timeline, with each message arriving on its receiver's lane. */
export function DeliveryOrderPreviewOverlay({
  axis,
  layout: { lanes, messages },
  trackY,
}: FeaturePropsBySlotName['TimelineOverlay']) {
  const opened = useLoadedRun()
  const laneYOf = useLaneYLookup(lanes, trackY)
  const order = usePreviewedDeliveryOrder((preview) => preview.order)
  if (opened === undefined || order.length === 0) return null
  const spacing = Math.max(MIN_BADGE_SPACING, axis.spacing)
  const now = axis.x(getFractionalStepOfPlayhead(getPlayheadStepPosition(opened)))
  const next = Math.max(axis.x(opened.cursor) + spacing, now + MIN_BADGE_SPACING)
  const first = Math.min(next, axis.width - (order.length - 1) * spacing)
  const arrivals = order.map((id, i) => {
    const record = opened.recording.message(id)
    const y = laneYOf(record?.to, record?.message)
    const flight = findById(messages, id)
    return { id, x: first + i * spacing, y, from: flight && pointOnMessageArrow(flight, now) }
  })
  return (
    <g className={styles.arrivals}>
      {arrivals.map(
        ({ id, x, y, from }) =>
          from && <path key={id} className={styles.path} d={`M${from.x.toFixed(1)} ${from.y}L${x.toFixed(1)} ${y}`} />,
      )}
      {arrivals.map(({ id, x, y }, i) => (
        <ArrivalOrderBadge key={id} x={x} y={y} number={i + 1} />
      ))}
    </g>
  )
}
