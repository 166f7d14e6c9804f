import type { LogicalEvent } from '../../engine/logical-time/eventHistory.ts'
import { happensBefore } from '../../engine/logical-time/happensBefore.ts'
import { createSvgPathAcrossLanes, EVENT_DOT_RADIUS, type LogicalTimeDiagramLayout } from './diagramLayout.ts'
import styles from './LogicalTimeDiagram.module.css'

const PADDING = EVENT_DOT_RADIUS + 10

/** Shades the causal past and the causal future of an event. The events between the regions are concurrent with it. */
export function CausalPastAndFutureShading({
  layout,
  event,
}: {
  layout: LogicalTimeDiagramLayout
  event: LogicalEvent
}) {
  const { history } = layout
  const edgeOnLane = (lane: number, neighbor: LogicalEvent | undefined, offset: number, fallbackX: number) => {
    if (lane === event.nodeIndex) return layout.placeOf(event).x
    return neighbor === undefined ? fallbackX : layout.placeOf(neighbor).x + offset
  }
  const pastXs = history.eventsByNode.map((events, lane) =>
    edgeOnLane(lane, events[(event.vector[lane] as number) - 1], PADDING, 0),
  )
  const futureXs = history.eventsByNode.map((events, lane) => {
    const firstEffect = events.find((other) => happensBefore(event, other))
    return edgeOnLane(lane, firstEffect, -PADDING, layout.width)
  })
  const regionTo = (edgeX: number, xs: readonly number[]) =>
    `M${createSvgPathAcrossLanes(layout, xs)}H${edgeX}V${layout.top}Z`
  return (
    <g>
      <path className={styles.past} d={regionTo(0, pastXs)} />
      <path className={styles.future} d={regionTo(layout.width, futureXs)} />
    </g>
  )
}
