import { SLOW_REPLY_THRESHOLD_ms } from '../../../../protocols/tiers/latencies.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import styles from './Slowest.module.css'
import { isSlowReply, type SampledRequest } from './sampleRequests.ts'

const TICKS_ms = [0, 20, 40, 60, 80, 100, 120]
const AXIS_END_ms = 120
const [TOP, BOTTOM] = [28, 44]
/** A row shows the request's number and its latency only if it is at least this many pixels high. */
const MIN_LABELED_HEIGHT = 14

/** One row per request: a dot for each reply, and a bar that ends at the slowest reply. */
export function SampledRequestRows({ requests, size }: { requests: readonly SampledRequest[]; size: ElementSize }) {
  const isNarrow = size.width < 620
  const right = size.width - 24
  const bottom = size.height - BOTTOM
  const rowHeight = (bottom - TOP) / requests.length
  const hasRowLabels = rowHeight >= MIN_LABELED_HEIGHT
  const left = !hasRowLabels ? 8 : isNarrow ? 24 : 84
  const xOf = (ms: number) => left + (ms / AXIS_END_ms) * (right - left)
  const radius = Math.min(4, rowHeight * 0.2)
  const slowCount = requests.filter(({ isSlow }) => isSlow).length
  return (
    <svg
      className={styles.figure}
      {...size}
      data-key-object
      data-computed
      role="img"
      aria-label={`The reply times of ${requests.length} requests. Slow requests: ${slowCount}.`}
    >
      <text className={styles.heading} x={0} y={16}>
        {isNarrow ? 'Row: request. Dot: reply.' : 'Each row is a request. Each dot is one server’s reply.'}
      </text>
      <text className={styles.slowHeading} x={xOf(SLOW_REPLY_THRESHOLD_ms) + 8} y={16}>
        {isNarrow ? 'Slow' : `Slow: ${SLOW_REPLY_THRESHOLD_ms} ms or more`}
      </text>
      <path className={styles.threshold} d={`M${xOf(SLOW_REPLY_THRESHOLD_ms)} 4V${bottom}`} />
      {requests.map(({ number, replies_ms, slowest_ms, isSlow }, row) => (
        <g
          key={number}
          className={styles.request}
          transform={`translate(0 ${TOP + (row + 0.5) * rowHeight})`}
          data-request={isSlow ? 'slow' : 'fast'}
        >
          <rect x={left} y={-0.38 * rowHeight} width={xOf(slowest_ms) - left} height={0.76 * rowHeight} rx={3} />
          {replies_ms.map((reply_ms, server) => (
            <circle
              key={server}
              className={isSlowReply(reply_ms) ? styles.slowReply : styles.reply}
              cx={xOf(reply_ms)}
              r={isSlowReply(reply_ms) ? 1.5 * radius : radius}
            />
          ))}
          {hasRowLabels && (
            <>
              <text x={left - 8} y={4.5} textAnchor="end">
                {isNarrow ? number : `Request ${number}`}
              </text>
              <text className={styles.wait} x={xOf(slowest_ms) + 10} y={4.5}>
                {Math.round(slowest_ms)}
                {!isNarrow && ' ms'}
              </text>
            </>
          )}
        </g>
      ))}
      <path className={styles.axis} d={`M${left} ${TOP}V${bottom + 2}H${right}`} />
      {TICKS_ms.map((ms) => (
        <text key={ms} x={xOf(ms)} y={bottom + 19} textAnchor="middle">
          {ms}
        </text>
      ))}
      <text x={(left + right) / 2} y={bottom + 38} textAnchor="middle">
        Time until the reply arrives (ms)
      </text>
    </svg>
  )
}
