import { clamp, formatSvgPoint } from '../../scene/graphics/geometry.ts'
import { useSession } from '../../store/session/session.ts'
import { useStepNumberFormatter } from '../../ui/hooks/useStepNumberFormatter.ts'
import type { FeaturePropsBySlotName } from '../../ui/slots.tsx'
import { useLaneYLookup } from '../../ui/timeline/diagram/useLaneYLookup.ts'
import styles from './CausalChainTimelineOverlay.module.css'
import { useWhyPanelStore } from './whyStore.ts'

const LABEL_HEIGHT = 18

/**
 * Draws the steps of the causal chain on their timeline lanes and connects them. Steps of a node without a lane are
 * drawn on the timeline's slider.
 */
export function CausalChainTimelineOverlay({
  axis,
  layout: { lanes },
  trackY,
}: FeaturePropsBySlotName['TimelineOverlay']) {
  const recording = useSession((session) => session.opened?.recording)
  const laneYOf = useLaneYLookup(lanes, trackY)
  const links = useWhyPanelStore((why) => why.links)
  const numberOf = useStepNumberFormatter()
  if (links.length === 0) return null
  const widthOf = (step: number) => 9 + 8 * numberOf(step).length
  const isVisible = (step: number) => axis.first <= step && step <= axis.last
  const positionOf = (step: number) => ({
    x: axis.x(clamp(step, axis.first, axis.last)),
    y: laneYOf(recording?.step(step)?.node, recording?.step(step)?.input),
  })
  const markers = links.filter(({ step }) => isVisible(step)).map((link) => ({ ...link, ...positionOf(link.step) }))
  const numbered: typeof markers = []
  for (const marker of markers) {
    const isCovered = numbered.some(
      ({ x, y }) => Math.abs(x - marker.x) < widthOf(marker.step) && Math.abs(y - marker.y) < LABEL_HEIGHT - 4,
    )
    if (!isCovered && marker.y !== trackY) numbered.push(marker)
  }
  return (
    <g className={styles.links}>
      {links.map(
        ({ step, parentStep, kind }, i) =>
          parentStep !== undefined &&
          (isVisible(step) || isVisible(parentStep)) && (
            <path
              key={i}
              className={styles[kind]}
              d={`M${formatSvgPoint(positionOf(step))}L${formatSvgPoint(positionOf(parentStep))}`}
            />
          ),
      )}
      {markers.map(({ step, kind, x, y }, i) => (
        <circle key={i} className={styles[kind]} cx={x} cy={y} r={3.5} data-cause={step} />
      ))}
      {numbered.map(({ step, kind, x, y }) => (
        <g key={step} transform={`translate(${x} ${y})`}>
          <rect
            className={styles[kind]}
            x={-widthOf(step) / 2}
            y={-LABEL_HEIGHT / 2}
            width={widthOf(step)}
            height={LABEL_HEIGHT}
            rx={4}
          />
          <text dy="0.36em">{numberOf(step)}</text>
        </g>
      ))}
    </g>
  )
}
