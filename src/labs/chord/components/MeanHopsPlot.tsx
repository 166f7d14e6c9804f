import { range } from 'd3-array'
import { scaleLinear, scaleLog } from 'd3-scale'
import { line } from 'd3-shape'
import { maxOverItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import { getLookupStatistics } from '../model/lookupStatistics.ts'
import { countNodesWithStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame, ChordScenario } from '../typedRun.ts'
import styles from './MeanHopsPlot.module.css'

/** The size of the plot, in pixels before zoom. */
const WIDTH = 246
const HEIGHT = 132
const MARGIN = { right: 18, top: 8, bottom: 22 } as const
const DIGIT_WIDTH = 7.8
/** The distance between a tick's label and its axis, in pixels. */
const GAP = 6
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
  const left = GAP + Math.max(2.5, String(maxHops).length) * DIGIT_WIDTH
  const [right, bottom] = [WIDTH - MARGIN.right, HEIGHT - MARGIN.bottom]
  const maxNodes = Math.max(AXIS_MAX_NODES, n)
  const x = scaleLog([1, maxNodes], [left, right])
  const y = scaleLinear([0, maxHops], [bottom, MARGIN.top])
  const curve = (expectedHops: (n: number) => number) => {
    const sizes = range(SAMPLES + 1)
      .map((i) => maxNodes ** (i / SAMPLES))
      .filter((size) => expectedHops(size) <= maxHops)
    return line<number>(x, (size) => y(expectedHops(size)))(sizes) ?? ''
  }
  const exactText = measured.map(({ name, hops }) => `${hops.toFixed(2)} hops with ${name}`).join(', ')
  const methodText = fingers.complete ? 'measured over all nodes and keys' : 'measured on a sample of lookups'
  const description = `In this ring of ${n} nodes, an average lookup takes ${exactText} (${methodText}).`
  const roundedText = measured.map(({ name, hops }) => `${hops.toFixed(1)} with ${name}`).join(', ')
  return (
    <figure className={styles.plot}>
      <figcaption>Mean hops in a ring of N nodes</figcaption>
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} role="img" aria-label={description}>
        <title>{description}</title>
        <path className={styles.axis} d={`M${left} ${MARGIN.top}V${bottom}H${right}`} />
        {[0, maxHops / 2, maxHops].map((tick) => (
          <text key={tick} className={styles.tick} x={left - 6} y={y(tick)} dy="0.36em" textAnchor="end">
            {tick}
          </text>
        ))}
        {[1, 10, 100, 1000].map((tick) => (
          <text key={tick} className={styles.tick} x={x(tick)} y={HEIGHT - 6} textAnchor="middle">
            {tick}
          </text>
        ))}
        <path className={styles.here} d={`M${x(n)} ${MARGIN.top}V${bottom}`} />
        <path className={styles.successors} d={curve(expectedSuccessorHops)} />
        <path className={styles.fingers} d={curve(expectedFingerHops)} />
        <text className={styles.successorsLabel} x={WIDTH} y={y(maxHops) + 12} dy="0.72em" textAnchor="end">
          Successors: ½ N
        </text>
        <text className={styles.fingersLabel} x={WIDTH} y={y(expectedFingerHops(AXIS_MAX_NODES)) - 12} textAnchor="end">
          Fingers: ½ log₂ N
        </text>
        {measured.map(({ name, hops }) => (
          <circle
            key={name}
            className={name === 'fingers' ? styles.fingersPoint : styles.successorsPoint}
            cx={x(n)}
            cy={y(hops)}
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
