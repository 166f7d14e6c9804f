import type { CSSProperties } from 'react'
import { idsOfItems } from '../../../../engine/text/collections.ts'
import type { LiveChordFigureState } from '../../../../page-models/live/systems/LiveChord.ts'
import { LIVE_CHORD_BITS, liveChordTopic } from '../../../../page-models/live/topics/chord.ts'
import {
  type BezierCurve,
  clamp,
  curveToSvgPath,
  distance,
  interpolatePoints,
  type Point,
} from '../../../../scene/graphics/geometry.ts'
import { spreadAroundCircle } from '../../../../scene/graphics/ringSpread.ts'
import { type ElementSize, useMeasuredSize } from '../../../../ui/hooks/useElementSize.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import type { LabPageProps } from '../../../lab.ts'
import { LiveLegend } from '../../../live/LiveControls.tsx'
import { LiveNodeButton } from '../../../live/LiveNodes.tsx'
import { type LiveFigureProps, LivePage } from '../../../live/LivePage.tsx'
import { LiveTrips } from '../../../live/LiveTrips.tsx'
import styles from './LiveChordPage.module.css'

type Props = LiveFigureProps<LiveChordFigureState>

const CONCLUSION =
  'You met all goals. Successors make lookups correct, so they need frequent repair. A stale finger only costs hops, so fingers can wait.'

export function LiveChordPage(props: LabPageProps) {
  return (
    <LivePage {...props} topic={liveChordTopic} conclusion={CONCLUSION} hasOwnFailures Figure={Ring} Legend={Counts} />
  )
}

function Counts({ snapshot: { nodes, figure } }: Props) {
  const crashed = nodes.filter(({ condition }) => condition === 'down').length
  const counts = [
    [styles.member, nodes.length - crashed - figure.joining.length, 'in the ring'],
    [styles.joining, figure.joining.length, 'still joining'],
    [styles.crashed, crashed, 'crashed'],
    [styles.pointer, figure.outdated.length, 'outdated successors'],
  ] as const
  const items = counts.map(
    ([mark, count, text]) =>
      [
        mark,
        <>
          <b className={styles.count} translate="no">
            {count}
          </b>{' '}
          {text}
        </>,
      ] as const,
  )
  return <LiveLegend items={[...items, [styles.hop, 'recent lookup hops']]} />
}

/** The space outside the ring, for the outdated pointers. */
const MARGIN = 30

function layOutRing({ width, height }: ElementSize, ids: readonly string[]) {
  const center = { x: width / 2, y: height / 2 }
  const radius = Math.max(1, Math.min(width, height) / 2 - MARGIN)
  const nodeSize = Math.min(clamp(radius / 14, 13, 22), (4 * radius) / ids.length)
  const wanted = ids.map((id) => (2 * Math.PI * Number(id)) / 2 ** LIVE_CHORD_BITS)
  const angles = new Map(
    spreadAroundCircle(wanted, () => (1.5 * nodeSize) / radius, 2 * Math.PI).map((angle, i) => [Number(ids[i]), angle]),
  )
  const at = (angle: number, outside = 0): Point => ({
    x: Math.round(center.x + (radius + outside) * Math.sin(angle)),
    y: Math.round(center.y - (radius + outside) * Math.cos(angle)),
  })
  const pointOf = (id: number) => at(angles.get(id) ?? 0)
  return {
    center,
    radius,
    nodeSize,
    pointOf,
    hop(from: number, to: number): BezierCurve | undefined {
      if (!angles.has(from) || !angles.has(to)) return undefined
      const [start, end] = [pointOf(from), pointOf(to)]
      const bend = Math.min(0.45, distance(start, end) / radius)
      return { from: start, control: interpolatePoints(interpolatePoints(start, end, 0.5), center, bend), to: end }
    },
    pointer(from: number, to: number): BezierCurve {
      const start = angles.get(from) ?? 0
      const sweep = ((angles.get(to) ?? 0) - start + 2 * Math.PI) % (2 * Math.PI)
      // The control points lie farther out for a longer arc, so that the curve stays outside the ring.
      const [edge, lift] = [nodeSize / 2 + 2, MARGIN + (radius * Math.min(sweep, 1.5) ** 2) / 16]
      const [control, control2] = [at(start + sweep / 5, lift), at(start + (4 * sweep) / 5, lift)]
      return { from: at(start, edge), control, control2, to: at(start + sweep, edge) }
    },
  }
}

function Ring({ snapshot: { nodes, figure, trips }, incidentLabel }: Props) {
  const [box, size = { width: 0, height: 0 }] = useMeasuredSize()
  const ring = layOutRing(size, idsOfItems(nodes))
  const hops = figure.hops.flatMap((hop) => ring.hop(...hop) ?? [])
  return (
    <div ref={box} className={styles.figure} style={{ '--node-size': `${ring.nodeSize}px` } as CSSProperties}>
      <svg {...size} aria-hidden="true">
        <circle className={styles.ring} cx={ring.center.x} cy={ring.center.y} r={ring.radius} />
        <path className={styles.hops} d={hops.map(curveToSvgPath).join('')} />
        {figure.outdated.map(([from, to]) => (
          <FigureArrow key={from} path={ring.pointer(from, to)} tone="changed" width={1.75} />
        ))}
      </svg>
      <LiveTrips trips={trips} curveOf={({ from, to }) => ring.hop(Number(from), Number(to))} />
      {nodes.map((node) => {
        const mark = figure.joining.includes(Number(node.id)) ? styles.joining : ''
        const className = `${styles.node} ${node.condition === 'down' ? styles.crashed : mark}`
        return <LiveNodeButton key={node.id} {...node} {...ring.pointOf(Number(node.id))} className={className} />
      })}
      <div className={styles.incident}>{incidentLabel}</div>
    </div>
  )
}
