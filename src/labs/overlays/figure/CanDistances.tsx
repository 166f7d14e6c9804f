import { CAN_SIDE_LENGTH, formatCanPoint, getCanPoint } from '../../../protocols/overlays/can/zones.ts'
import type { OverlaySettings } from '../../../protocols/overlays/rules.ts'
import { estimateTextWidth } from '../../../scene/fitText.ts'
import type { PixelRect } from '../../../scene/geometry.ts'
import { LINE, lastThatFit, SMALL } from '../drawing/plan.ts'
import { distanceLeft, distanceText } from '../picture/progress.ts'
import type { Quest } from '../picture/quest.ts'
import { soughtText } from '../picture/quest.ts'
import styles from './figure.module.css'
import { firstFitting, Words } from './Words.tsx'

const PITCH = 28

/** A bar chart of the distance from each node on the lookup path to the target point. */
export function CanDistances({
  request,
  rules,
  box: { x, y, width, height },
}: {
  request: Quest
  rules: OverlaySettings
  box: PixelRect
}) {
  const { task, hops } = request
  const top = y + 3 * LINE + 22
  const { shown, earlier } = lastThatFit(hops, (y + height - top + 16) / PITCH)
  const names = estimateTextWidth(String(2 ** rules.bits - 1), SMALL) + 12
  const scale = Math.max(0, width - names - 36) / ((CAN_SIDE_LENGTH / 2) * Math.sqrt(rules.dimensions))
  const point = getCanPoint(task.key, rules)
  return (
    <>
      <Words x={x} y={y + 8} tone="ofKey">
        {soughtText(request)}
      </Words>
      <Words x={x} y={y + 8 + LINE} maxWidth={width}>
        {firstFitting(
          width,
          `maps to ${formatCanPoint(point)}`,
          `at ${formatCanPoint(point)}`,
          `≈ ${formatCanPoint(point.map(Math.round))}`,
        )}
      </Words>
      {shown.length > 0 && (
        <Words x={x} y={y + 16 + 2 * LINE} tone="strong">
          Distance to key
        </Words>
      )}
      {earlier > 0 && (
        <Words x={x} y={top} tone="faint">{`${earlier} earlier ${earlier === 1 ? 'node' : 'nodes'}`}</Words>
      )}
      {shown.map((station, i) => {
        const left = distanceLeft(station, task)
        const line = top + (i + Math.sign(earlier)) * PITCH
        const isLast = i === shown.length - 1
        const tone = isLast ? 'strong' : 'plain'
        return (
          <g key={i} data-station={station.id}>
            <Words x={x} y={line} tone={tone}>
              {station.id}
            </Words>
            <rect
              className={isLast ? styles.lastBar : styles.bar}
              x={x + names}
              y={line - 6}
              width={Math.max(1.5, left * scale)}
              height={12}
              rx={2}
            />
            <Words x={x + names + left * scale + 7} y={line} tone={tone}>
              {left === 0 ? firstFitting(width - names, '0 (owns the point)', '0') : distanceText(left)}
            </Words>
          </g>
        )
      })}
    </>
  )
}
