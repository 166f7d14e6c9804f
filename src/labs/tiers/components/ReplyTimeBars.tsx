import { group } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { WEB_TIERS_HEADER_HEIGHT } from '../layout/tiersLayout.ts'
import styles from './figure.module.css'
import type { WebTiersFigureProps } from './WebTiersNodeShapes.tsx'

/**
 * The minimum width for showing both the "Reply time" heading and the user's total waiting time. In a narrower column,
 * the total replaces the heading.
 */
const BOTH_HEADINGS_WIDTH = 230
/** A label with less space than this before the line of the current time moves behind that line. */
const LABEL_SPACE = 30

interface ReplyTimeBarsProps extends WebTiersFigureProps {
  xOf(ms: number): number
}

/** Draws the time that the web server has waited for each reply, in the row of the reply's shard. */
export function ReplyTimeBars({ picture: { waits, operation, elapsed_ms }, plan, xOf }: ReplyTimeBarsProps) {
  const latest_ms = maxOverItems(waits, ({ to_ms }) => to_ms)
  const isWaiting = waits.some(({ outcome }) => outcome === 'waiting')
  function chooseBarStyle(outcome: string, isRetry: boolean, to_ms: number) {
    if (outcome === 'unused') return 'unused'
    if (isRetry) return 'again'
    const isHighlighted = isWaiting ? outcome === 'waiting' : to_ms === latest_ms
    return isHighlighted ? 'longest' : 'answered'
  }
  const nowX = xOf(elapsed_ms)
  // The total time that the user waited. It is longer than the longest bar, because the response must still travel from
  // the web server through the load balancer to the user.
  const total = operation?.returned_us === undefined ? undefined : `${Math.round(elapsed_ms)} ms`
  return (
    <>
      <g className={styles.heading} transform="translate(0 12)">
        {(total === undefined || plan.width - plan.x.waits >= BOTH_HEADINGS_WIDTH) && (
          <text x={plan.x.waits}>Reply time (ms)</text>
        )}
        {total && (
          <text x={plan.width} textAnchor="end">
            {plan.isTiny ? 'Total:' : 'User waited'} {total}
          </text>
        )}
      </g>
      <path className={styles.rule} d={`M${xOf(0)} ${WEB_TIERS_HEADER_HEIGHT}V${plan.border - 6}`} />
      {operation && <path className={styles.line} d={`M${nowX} ${WEB_TIERS_HEADER_HEIGHT}V${plan.border - 6}`} />}
      {[...group(waits, ({ shard }) => shard)].map(([shard, row]) => {
        const height = Math.min(14, (plan.pitch * 0.8) / row.length)
        const end_ms = maxOverItems(row, ({ to_ms }) => to_ms)
        const endX = xOf(end_ms)
        const isOver =
          row.every(({ outcome }) => outcome !== 'waiting') && row.some(({ outcome }) => outcome === 'answered')
        return (
          <g key={shard} transform={`translate(0 ${plan.rowOf(shard)})`}>
            {row.map(({ target, from_ms, to_ms, outcome, isRetry }, i) => (
              <rect
                key={i}
                className={styles[chooseBarStyle(outcome, isRetry, to_ms)]}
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
              plan.hasRowLabels &&
              plan.width - nowX > 2 * LABEL_SPACE && (
                <text x={nowX + 6} y={4}>
                  waiting
                </text>
              )}
            {isOver && plan.hasRowLabels && (
              <text x={(nowX - endX < LABEL_SPACE ? nowX : endX) + 6} y={4}>
                {Math.round(end_ms)}
              </text>
            )}
          </g>
        )
      })}
    </>
  )
}
