import { COORDINATE_SPACE_WIDTH, formatCanPoint, idToTorusPoint } from '../../../../protocols/overlays/can/zones.ts'
import { firstTextThatFits } from '../../../../scene/graphics/firstTextThatFits.ts'
import { TONES } from '../../../../scene/graphics/tones.ts'
import { SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import {
  DHT_FIGURE_LINE_HEIGHT,
  estimateDhtTextWidth,
  type OverlayRequestPanelProps,
  takeLastItemsThatFit,
} from '../../layout/overlayLayout.ts'
import { formatCanDistance, getCanDistanceToTarget } from '../../model/progressTable.ts'
import { formatRequestTarget } from '../../model/requestProgress.ts'
import { OmittedNodeCountLabel } from '../overlayMarks.tsx'

const ROW_HEIGHT = 28

/** A bar chart of the distance from each node on the lookup path to the target point. */
export function CanDistanceChart({ request, rules, box: { x, y, width, height } }: OverlayRequestPanelProps) {
  const { task, hops } = request
  const top = y + 3 * DHT_FIGURE_LINE_HEIGHT + 22
  const { shown, earlier } = takeLastItemsThatFit(hops, (y + height - top + 16) / ROW_HEIGHT)
  const names = estimateDhtTextWidth(2 ** rules.bits - 1) + 12
  const scale = Math.max(0, width - names - 36) / ((COORDINATE_SPACE_WIDTH / 2) * Math.sqrt(rules.dimensions))
  const point = idToTorusPoint(task.key, rules)
  return (
    <>
      <SmallFigureText x={x} y={y + 8} tone="key" text={formatRequestTarget(request)} />
      <SmallFigureText
        x={x}
        y={y + 8 + DHT_FIGURE_LINE_HEIGHT}
        width={width}
        text={
          firstTextThatFits([`maps to ${formatCanPoint(point)}`, `at ${formatCanPoint(point)}`], width, 13) ??
          `≈ ${formatCanPoint(point.map(Math.round))}`
        }
      />
      {shown.length > 0 && (
        <SmallFigureText x={x} y={y + 16 + 2 * DHT_FIGURE_LINE_HEIGHT} tone="strong" text="Distance to key" />
      )}
      <OmittedNodeCountLabel x={x} y={top} count={earlier} />
      {shown.map((hop, i) => {
        const remaining = getCanDistanceToTarget(hop, task)
        const line = top + (i + Math.sign(earlier)) * ROW_HEIGHT
        const isLast = i === shown.length - 1
        const tone = isLast ? 'strong' : 'plain'
        return (
          <g key={i} data-station={hop.id}>
            <SmallFigureText x={x} y={line} tone={tone} text={hop.id} />
            <rect
              fill={TONES[isLast ? 'plain' : 'faint'].line}
              x={x + names}
              y={line - 6}
              width={Math.max(1.5, remaining * scale)}
              height={12}
              rx={2}
            />
            <SmallFigureText
              x={x + names + remaining * scale + 7}
              y={line}
              tone={tone}
              width={Math.max(36, width - names)}
              text={remaining === 0 ? ['0 (owns the point)', '0'] : formatCanDistance(remaining)}
            />
          </g>
        )
      })}
    </>
  )
}
