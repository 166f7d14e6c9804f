import { range } from 'd3-array'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { ChordScenario } from '../../../protocols/chord/config.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { paintLine, paintShape, TONES } from '../../../scene/graphics/tones.ts'
import { ChartSvg } from '../../../ui/chart/ChartSvg.tsx'
import type { ChartModel } from '../../../ui/chart/chartModel.ts'
import { layOutChart } from '../../../ui/chart/layOutChart.ts'
import { CURRENT_THEME_CHART_PALETTE } from '../../../ui/chart/palette.ts'
import { getLookupStatistics } from '../model/lookupStatistics.ts'
import { countNodesWithStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import styles from './MeanHopsPlot.module.css'

const SIZE = {
  width: 246,
  height: 132,
  fontSize: 13,
  small: true,
  measure: (text: string) => estimateTextWidth(text, 13),
}
const AXIS_MAX_NODES = 1000
const SAMPLES = 40

/**
 * With successors only, a lookup takes N / 2 hops on average, because it visits half of the N nodes one by one (CS162
 * slide 13).
 */
const expectedSuccessorHops = (n: number) => n / 2
/**
 * With fingers, a lookup takes log2(N) / 2 hops on average (Stoica et al. 2003, section IV-D). Write the distance to
 * the key in binary: each 1 bit costs one hop. About log2(N) bits matter, and half of them are 1.
 */
const expectedFingerHops = (n: number) => Math.log2(n) / 2

/**
 * Plots the mean number of hops against the ring size: the theoretical curves of both routing methods, and the measured
 * values for this ring. The last hop to the owner is not counted, as in Stoica et al. 2003, section V-C.
 */
export function MeanHopsPlot({ frame, scenario }: { frame: ChordFrame; scenario: ChordScenario }) {
  const fingers = getLookupStatistics(frame, scenario, 'finger')
  const successors = getLookupStatistics(frame, scenario, 'successor')
  const n = countNodesWithStatus(frame, 'up')
  if (fingers === undefined || successors === undefined) return null
  // Show the mean for successor-only routing only if all lookups were measured. These paths vary widely in length, so
  // the mean of a small sample would be unreliable.
  const measured = [
    ...(successors.complete ? [{ name: 'successors', hops: successors.meanForwardings }] : []),
    { name: 'fingers', hops: fingers.meanForwardings },
  ]
  const maxHops = Math.max(24, 12 * Math.ceil((1.4 * maxOverItems(measured, ({ hops }) => hops)) / 12))
  const maxNodes = Math.max(AXIS_MAX_NODES, n)
  const sizes = range(SAMPLES + 1).map((i) => maxNodes ** (i / SAMPLES))
  const pointsOf = (expectedHops: (n: number) => number) =>
    sizes.map((size) => [size, expectedHops(size)] as const).filter(([, hops]) => hops <= maxHops)
  const chart: ChartModel = {
    title: 'Mean hops in a ring of N nodes',
    x: { label: 'Nodes', scale: 'log10', from: 1, to: maxNodes },
    y: { label: 'Hops', scale: 'linear', to: maxHops, written: [0, maxHops / 2, maxHops] },
    curves: [
      {
        name: 'Successors: ½ N',
        points: pointsOf(expectedSuccessorHops),
        shape: 'line',
        tone: 'reference',
        mark: 0,
        labelAt: 1.3 * maxHops,
      },
      { name: 'Fingers: ½ log₂ N', points: pointsOf(expectedFingerHops), shape: 'line', tone: 'now', mark: 1 },
    ],
  }
  const layout = layOutChart(chart, SIZE)
  const { x, y, area } = layout
  const exactText = measured.map(({ name, hops }) => `${hops.toFixed(2)} hops with ${name}`).join(', ')
  const methodText = fingers.complete ? 'measured over all nodes and keys' : 'measured on a sample of lookups'
  const description = `In this ring of ${n} nodes, an average lookup takes ${exactText} (${methodText}).`
  const roundedText = measured.map(({ name, hops }) => `${hops.toFixed(1)} with ${name}`).join(', ')
  return (
    <figure className={styles.plot}>
      <figcaption>{chart.title}</figcaption>
      <svg viewBox={`0 0 ${SIZE.width} ${SIZE.height}`} role="img" aria-label={description}>
        <title>{description}</title>
        <path d={`M${x.at(n)} ${area.top}V${area.bottom}`} {...paintLine('muted')} strokeDasharray="2 3" />
        <ChartSvg chart={chart} layout={layout} palette={CURRENT_THEME_CHART_PALETTE} />
        {measured.map(({ name, hops }) => (
          <circle
            key={name}
            {...(name === 'fingers' ? { fill: TONES.message.line } : paintShape('strong', 1.75))}
            cx={x.at(n)}
            cy={y.at(hops)}
            r={4}
            data-measured={name}
            data-hops={hops.toFixed(2)}
          />
        ))}
      </svg>
      <p className={styles.note}>
        Mean hops in this ring (N = {formatWithSeparators(n)}): {fingers.complete ? '' : 'about '}
        {roundedText}. The last hop is not counted.
      </p>
    </figure>
  )
}
