import { formatCount } from '../../../../engine/text/plural.ts'
import { CAN_SPACE_SIDE_LENGTH, formatCanPoint, idToCanPoint } from '../../../../protocols/overlays/can/zones.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import {
  OVERLAY_FONT_SIZE,
  OVERLAY_LINE_HEIGHT,
  type OverlayRequestPanelProps,
  takeLastItemsThatFit,
} from '../../layout/overlayLayout.ts'
import { formatCanDistance, getCanDistanceToTarget } from '../../model/progressTable.ts'
import { formatRequestTarget } from '../../model/requestProgress.ts'
import styles from '../figure.module.css'
import { OverlayLabel, pickFirstLabelThatFits } from '../OverlayLabel.tsx'

const ROW_HEIGHT = 28

/** A bar chart of the distance from each node on the lookup path to the target point. */
export function CanDistanceChart({ request, rules, box: { x, y, width, height } }: OverlayRequestPanelProps) {
  const { task, hops } = request
  const top = y + 3 * OVERLAY_LINE_HEIGHT + 22
  const { shown, earlier } = takeLastItemsThatFit(hops, (y + height - top + 16) / ROW_HEIGHT)
  const names = estimateTextWidth(String(2 ** rules.bits - 1), OVERLAY_FONT_SIZE) + 12
  const scale = Math.max(0, width - names - 36) / ((CAN_SPACE_SIDE_LENGTH / 2) * Math.sqrt(rules.dimensions))
  const point = idToCanPoint(task.key, rules)
  return (
    <>
      <OverlayLabel x={x} y={y + 8} tone="ofKey">
        {formatRequestTarget(request)}
      </OverlayLabel>
      <OverlayLabel x={x} y={y + 8 + OVERLAY_LINE_HEIGHT} maxWidth={width}>
        {pickFirstLabelThatFits(
          width,
          `maps to ${formatCanPoint(point)}`,
          `at ${formatCanPoint(point)}`,
          `≈ ${formatCanPoint(point.map(Math.round))}`,
        )}
      </OverlayLabel>
      {shown.length > 0 && (
        <OverlayLabel x={x} y={y + 16 + 2 * OVERLAY_LINE_HEIGHT} tone="strong">
          Distance to key
        </OverlayLabel>
      )}
      {earlier > 0 && (
        <OverlayLabel x={x} y={top} tone="faint">
          {formatCount(earlier, 'earlier node')}
        </OverlayLabel>
      )}
      {shown.map((hop, i) => {
        const remaining = getCanDistanceToTarget(hop, task)
        const line = top + (i + Math.sign(earlier)) * ROW_HEIGHT
        const isLast = i === shown.length - 1
        const tone = isLast ? 'strong' : 'plain'
        return (
          <g key={i} data-station={hop.id}>
            <OverlayLabel x={x} y={line} tone={tone}>
              {hop.id}
            </OverlayLabel>
            <rect
              className={isLast ? styles.lastBar : styles.bar}
              x={x + names}
              y={line - 6}
              width={Math.max(1.5, remaining * scale)}
              height={12}
              rx={2}
            />
            <OverlayLabel x={x + names + remaining * scale + 7} y={line} tone={tone}>
              {remaining === 0
                ? pickFirstLabelThatFits(width - names, '0 (owns the point)', '0')
                : formatCanDistance(remaining)}
            </OverlayLabel>
          </g>
        )
      })}
    </>
  )
}
