import { group } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { WEB_TIERS_HEADER_HEIGHT } from '../layout/tiersLayout.ts'
import type { WebTiersScene } from '../scene.ts'

/**
 * The minimum width for showing both the "Reply time" heading and the user's total waiting time. In a narrower column,
 * the total replaces the heading.
 */
const BOTH_HEADINGS_WIDTH = 230
/** A label with less space than this before the line of the current time moves behind that line. */
const LABEL_SPACE = 30

export const REPLY_BAR_PAINTS = {
  answered: { fill: TONES.faint.line },
  longest: { fill: TONES.strong.line },
  retry: { ...paintShape('joining', 1.5), strokeDasharray: '4 2' },
  unused: { ...paintLine('muted'), strokeDasharray: '2 3' },
}

/** Draws the time that the web server has waited for each reply, in the row of the reply's shard. */
export function ReplyTimeBars({ model: { waits, operation, elapsed_ms }, layout, xOf }: WebTiersScene) {
  const latest_ms = maxOverItems(waits, ({ to_ms }) => to_ms)
  const isWaiting = waits.some(({ outcome }) => outcome === 'waiting')
  function chooseBarStyle(outcome: string, isRetry: boolean, to_ms: number) {
    if (outcome === 'unused') return 'unused'
    if (isRetry) return 'retry'
    const isHighlighted = isWaiting ? outcome === 'waiting' : to_ms === latest_ms
    return isHighlighted ? 'longest' : 'answered'
  }
  const nowX = xOf(elapsed_ms)
  // The total time that the user waited. It is longer than the longest bar, because the response must still travel from
  // the web server through the load balancer to the user.
  const total = operation?.returned_us === undefined ? undefined : `${Math.round(elapsed_ms)} ms`
  return (
    <>
      <g fontWeight={600} transform="translate(0 12)">
        {(total === undefined || layout.width - layout.x.waits >= BOTH_HEADINGS_WIDTH) && (
          <text x={layout.x.waits}>Reply time (ms)</text>
        )}
        {total && (
          <text x={layout.width} textAnchor="end">
            {layout.isTiny ? 'Total:' : 'User waited'} {total}
          </text>
        )}
      </g>
      <path {...paintLine('faint')} d={`M${xOf(0)} ${WEB_TIERS_HEADER_HEIGHT}V${layout.border - 6}`} />
      {operation && (
        <path {...paintLine('muted', 1.3)} d={`M${nowX} ${WEB_TIERS_HEADER_HEIGHT}V${layout.border - 6}`} />
      )}
      {[...group(waits, ({ shard }) => shard)].map(([shard, row]) => {
        const height = Math.min(14, (layout.pitch * 0.8) / row.length)
        const end_ms = maxOverItems(row, ({ to_ms }) => to_ms)
        const endX = xOf(end_ms)
        const isOver =
          row.every(({ outcome }) => outcome !== 'waiting') && row.some(({ outcome }) => outcome === 'answered')
        return (
          <g key={shard} transform={`translate(0 ${layout.rowOf(shard)})`}>
            {row.map(({ target, from_ms, to_ms, outcome, isRetry }, i) => (
              <rect
                key={i}
                {...REPLY_BAR_PAINTS[chooseBarStyle(outcome, isRetry, to_ms)]}
                x={xOf(from_ms)}
                y={(i - row.length / 2) * height}
                width={Math.max(2, xOf(to_ms) - xOf(from_ms))}
                height={Math.max(1.2, height - 1.5)}
                rx={2}
                data-wait={target}
                data-outcome={outcome}
              />
            ))}
            {row.some(({ outcome }) => outcome === 'waiting') &&
              layout.hasRowLabels &&
              layout.width - nowX > 2 * LABEL_SPACE && <FigureText x={nowX + 6} y={0} text="waiting" size={13} />}
            {isOver && layout.hasRowLabels && (
              <FigureText x={(nowX - endX < LABEL_SPACE ? nowX : endX) + 6} y={0} text={Math.round(end_ms)} size={13} />
            )}
          </g>
        )
      })}
    </>
  )
}
