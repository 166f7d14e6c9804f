import { group } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { minOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { type MultiTierLoadTestStats, slowRequestProbability } from '../../../experiments/tiers/loadTest.ts'
import { SLOW_REPLY_THRESHOLD_ms } from '../../../protocols/tiers/latencies.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { paintLine, TONES } from '../../../scene/graphics/tones.ts'
import { formatChartNumber } from '../../../ui/formatChartNumber.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { useDisplayedRunId } from '../../../ui/page/useDisplayedRunId.ts'
import { useLoadTestProgressStore } from '../load-test/loadTestStore.ts'
import { formatPercentOneDecimal } from '../model/text.ts'
import type { WebTiersScene } from '../scene.ts'

/** The distance between two dots grows with the height of their histogram. */
const DOT_PITCH = { min: 4.4, shareOfHeight: 1 / 26 }
const ENLARGEMENT = 1.35
const BINS = 12

export const LATENCY_DOT_PAINTS = {
  slow: { fill: TONES.strong.ink },
  hedged: { fill: TONES.joining.ink },
  fast: { fill: TONES.muted.ink, opacity: 0.7 },
}

/**
 * Draws the latencies of the load test, without and with hedging, on the same time axis as the single request above.
 */
export function LoadTestLatencyDistribution({
  model: { config, frame },
  layout,
  hasDots,
  xOf,
  span_ms,
}: WebTiersScene & { hasDots: boolean }) {
  const slot = useDisplayedRunId()
  const { state, tallies } = useLoadTestProgressStore((all) => all[slot])
  const axisY = layout.height - 20
  const height = (axisY - layout.border) / Math.max(1, tallies.length)
  const isTruncated = tallies.some(({ percentiles_ms }) => (percentiles_ms.at(-2) ?? 0) > span_ms)
  const { isTiny } = layout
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
          // In a tiny figure, the lower histogram is beside the index, so only the upper histogram states the threshold.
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
            <g key={i} transform={`translate(0 ${layout.border + (i + 1) * height})`} data-tail={i}>
              <Dots {...{ tally, height, xOf, span_ms }} below={16 * lines.length + 4} isHedged={i > 0} />
              <path {...paintLine('faint')} d={`M${xOf(0)} 0H${xOf(span_ms)}`} />
              {lines.map((line, row) => (
                <FigureText
                  key={row}
                  x={layout.width}
                  y={16 * row + 9.5 - height}
                  text={line}
                  size={13}
                  anchor="end"
                  {...(row === 0 && { tone: i > 0 ? 'joining' : 'strong', weight: 650 })}
                />
              ))}
            </g>
          )
        })}
      {(isTiny ? [0, 1] : [0, 1 / 3, 2 / 3, 1]).map((part) => (
        <g key={part} transform={`translate(${xOf(part * span_ms)} ${axisY})`}>
          <path {...paintLine('muted', 1.3)} d="M0 0v4" />
          <text y={17} textAnchor="middle">
            {Math.round(part * span_ms)}
            {part === 1 && `${isTruncated ? '+' : ''} ms`}
          </text>
        </g>
      ))}
    </g>
  )
}

/** Fills the whole figure with the latencies of the load test. */
export function EnlargedLatencyDistribution(scene: WebTiersScene) {
  const [width, height] = [scene.space.width / ENLARGEMENT, scene.space.height / ENLARGEMENT - 20]
  const layout = { ...scene.layout, width, height, border: 0, isTiny: false }
  const xOf = (ms: number) => 8 + Math.min(1, ms / scene.span_ms) * (width - 32)
  return (
    <g transform={`scale(${ENLARGEMENT})`}>
      <LoadTestLatencyDistribution {...scene} {...{ layout, xOf }} hasDots />
      <FigureText x={width / 2} y={height + 11} anchor="middle" size={13} text="Reply time. A dot is 1% of requests." />
    </g>
  )
}

type DotsProps = Pick<WebTiersScene, 'xOf' | 'span_ms'> & {
  tally: MultiTierLoadTestStats
  height: number
  below: number
  isHedged: boolean
}

/**
 * Draws a histogram of dots, with one dot for each percentile from 1 to 99. The summary text is in the top right
 * corner, and the `below` prop is its height in pixels. The columns under that text are shortened by this height.
 */
function Dots({ tally, height, below, isHedged, xOf, span_ms }: DotsProps) {
  const width = (xOf(span_ms) - xOf(0)) / BINS
  const pitch = Math.max(DOT_PITCH.min, DOT_PITCH.shareOfHeight * height)
  const across = Math.max(1, Math.round(width / pitch))
  const bins = [
    ...group(tally.percentiles_ms.slice(0, -1), (ms) => Math.min(BINS - 1, Math.floor((ms / span_ms) * BINS))),
  ]
  const heightAbove = (bin: number) => height - 4 - ((BINS - 1 - bin) * width < 115 ? below : 0)
  const rise = minOverItems(bins, ([bin, dots]) => heightAbove(bin) / Math.ceil(dots.length / across), pitch)
  return bins.flatMap(([bin, dots]) =>
    dots.map((ms, i) => (
      <circle
        key={`${bin} ${i}`}
        {...LATENCY_DOT_PAINTS[ms >= SLOW_REPLY_THRESHOLD_ms ? 'slow' : isHedged ? 'hedged' : 'fast']}
        cx={xOf(0) + (bin + ((i % across) + 0.5) / across) * width}
        cy={-0.7 * pitch - Math.floor(i / across) * rise}
        r={0.43 * pitch}
      />
    )),
  )
}
