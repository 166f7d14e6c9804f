import { group } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { minOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { type MultiTierLoadTestStats, slowRequestProbability } from '../../../experiments/tiers/loadTest.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { formatChartNumber } from '../../../ui/chart/chartModel.ts'
import { useDisplayedRunId } from '../../../ui/page/useDisplayedRunId.ts'
import { useLoadTestProgressStore } from '../load-test/loadTestStore.ts'
import { formatPercentOneDecimal } from '../model/text.ts'
import styles from './figure.module.css'
import type { WebTiersFigureProps } from './WebTiersNodeShapes.tsx'

const DOT = 4.4
const BINS = 12

interface Scale {
  xOf(ms: number): number
  readonly span_ms: number
}

/**
 * Draws the latencies of the load test, without and with hedging, on the same time axis as the single request above.
 */
export function LoadTestLatencyDistribution({
  picture: { config, frame },
  plan,
  hasDots,
  ...scale
}: WebTiersFigureProps & Scale & { hasDots: boolean }) {
  const slot = useDisplayedRunId()
  const { state, tallies } = useLoadTestProgressStore((all) => all[slot])
  const { xOf, span_ms } = scale
  const axisY = plan.height - 20
  const height = (axisY - plan.border) / Math.max(1, tallies.length)
  const isTruncated = tallies.some(({ percentiles_ms }) => (percentiles_ms.at(-2) ?? 0) > span_ms)
  const { isTiny } = plan
  const down = frame.addresses.filter((name) => !isNodeUp(frame, name)).length
  const note =
    down > 0
      ? `${formatCount(down, 'node')} down`
      : `predicted: ${formatPercentOneDecimal(slowRequestProbability(config))}`
  return (
    <g aria-busy={state === 'playing'}>
      {hasDots &&
        tallies.map((tally, i) => {
          const { slow, answered, lost, hits, misses } = tally
          const name = tallies.length === 1 ? '' : i > 0 ? 'Hedged: ' : 'Not hedged: '
          // On a phone, the lower histogram is beside the index, so only the upper histogram states the threshold.
          const threshold = isTiny && i > 0 ? '' : ` ${name ? '' : 'took '}≥ ${SLOW_REPLY_THRESHOLD_ms} ms`
          // The most important line comes first, because later lines may not fit.
          const lines = [
            lost > 0
              ? `${name}${formatPercentOneDecimal(lost / (lost + answered))} ${isTiny ? 'lost' : 'unanswered'}`
              : `${name}${formatPercentOneDecimal(slow / answered)}${threshold}`,
            `${formatChartNumber(answered + lost)} requests`,
            misses > 0 ? `hit rate: ${formatPercentOneDecimal(hits / (hits + misses))}` : note,
          ].slice(0, clamp(Math.floor(height / 26), 1, isTiny ? 2 : 3))
          return (
            <g key={i} transform={`translate(0 ${plan.border + (i + 1) * height})`} data-tail={i}>
              <Dots tally={tally} height={height} below={16 * lines.length + 4} isHedged={i > 0} {...scale} />
              <path className={styles.rule} d={`M${xOf(0)} 0H${xOf(span_ms)}`} />
              {lines.map((line, row) => (
                <text
                  key={row}
                  className={row > 0 ? undefined : i > 0 ? styles.hedged : styles.strong}
                  x={plan.width}
                  y={16 * row + 14 - height}
                  textAnchor="end"
                >
                  {line}
                </text>
              ))}
            </g>
          )
        })}
      {(isTiny ? [0, 1] : [0, 1 / 3, 2 / 3, 1]).map((part) => (
        <g key={part} transform={`translate(${xOf(part * span_ms)} ${axisY})`}>
          <path className={styles.line} d="M0 0v4" />
          <text y={17} textAnchor="middle">
            {Math.round(part * span_ms)}
            {part === 1 && `${isTruncated ? '+' : ''} ms`}
          </text>
        </g>
      ))}
    </g>
  )
}

type DotsProps = Scale & { tally: MultiTierLoadTestStats; height: number; below: number; isHedged: boolean }

/**
 * Draws a histogram of dots, with one dot for each percentile from 1 to 99. The summary text is in the top right
 * corner, and the `below` prop is its height in pixels. The columns under that text are shortened by this height.
 */
function Dots({ tally, height, below, isHedged, xOf, span_ms }: DotsProps) {
  const width = (xOf(span_ms) - xOf(0)) / BINS
  const across = Math.max(1, Math.round(width / DOT))
  const bins = [
    ...group(tally.percentiles_ms.slice(0, -1), (ms) => Math.min(BINS - 1, Math.floor((ms / span_ms) * BINS))),
  ]
  const heightAbove = (bin: number) => height - 4 - ((BINS - 1 - bin) * width < 115 ? below : 0)
  const rise = minOverItems(bins, ([bin, dots]) => heightAbove(bin) / Math.ceil(dots.length / across), DOT)
  return bins.flatMap(([bin, dots]) =>
    dots.map((ms, i) => (
      <circle
        key={`${bin} ${i}`}
        className={ms >= SLOW_REPLY_THRESHOLD_ms ? styles.longest : isHedged ? styles.hedged : styles.dot}
        cx={xOf(0) + (bin + ((i % across) + 0.5) / across) * width}
        cy={-3 - Math.floor(i / across) * rise}
        r={1.9}
      />
    )),
  )
}
