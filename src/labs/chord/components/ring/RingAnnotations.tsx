import { memo } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import {
  type BezierCurve,
  curveToSvgPath,
  formatSvgPoint,
  ORIGIN_POINT,
  pointBeforeEndOfLine,
  rectCenter,
} from '../../../../scene/graphics/geometry.ts'
import type { StepAnimationPhase } from '../../../../store/player/stepAnimation.ts'
import { getArrowHeadUrl } from '../../../../ui/stage/SharedSvgDefs.tsx'
import {
  arcPathAroundOrigin,
  clockwiseAngle,
  KEY_RANGE_BAND_WIDTH,
  pointAroundOrigin,
  type RingLayout,
  ringAngleAtId,
} from '../../../dht/ring/ringGeometry.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import { CAPTION_FONT_SIZE, type RingCaption } from '../../layout/captionPlacement.ts'
import { createDiamondSvgPath } from '../../layout/keyShapes.ts'
import type { NumberedLookupHopArrow } from '../../layout/lookupPathShapes.ts'
import type { StoredKeyShape } from '../../layout/replicaShapes.ts'
import type { RingMeasurements } from '../../layout/ringMeasurements.ts'
import type { ShadedInterval } from '../../model/stepInterval.ts'
import styles from './RingAnnotations.module.css'
import { AnimatedRingPath } from './ringAnimations.tsx'

/** Returns the SVG path of the first fraction `t` of a clockwise arc, relative to the ring's center. */
function arcPath(layout: RingLayout, from: number, to: number, offset = 0, t = 1): string {
  const start = ringAngleAtId(layout, from)
  // An arc without any length would be drawn as a full circle.
  const end = start + clockwiseAngle(layout, from, to) * Math.max(t, 0.001)
  return arcPathAroundOrigin(start, end, layout.radius + offset)
}

const translateToCenter = ({ centre }: RingLayout) => `translate(${centre.x} ${centre.y})`

/**
 * Shades an interval as a sector that sweeps open clockwise. An excluded end is dashed, and an included end is solid.
 */
export function RingSector({
  interval,
  layout,
  phase,
}: {
  interval: ShadedInterval
  layout: RingLayout
  phase: StepAnimationPhase
}) {
  const { from, to, notation, tone, isKept } = interval
  const { zoom, radius } = layout
  const arc = (t: number) => arcPath(layout, from, to, 0, isKept ? 1 : t)
  const sector = (t: number) => `${arcPath(layout, from, to, (-KEY_RANGE_BAND_WIDTH * zoom) / 2, isKept ? 1 : t)}L0 0z`
  const edge = (id: DhtId, isIncluded: boolean) => (
    <path
      d={`M0 0L${formatSvgPoint(pointAroundOrigin(ringAngleAtId(layout, id), radius))}`}
      strokeDasharray={isIncluded ? undefined : `${3 * zoom} ${5 * zoom}`}
    />
  )
  return (
    <g className={styles[tone]} transform={translateToCenter(layout)} pointerEvents="none" data-interval={notation}>
      <AnimatedRingPath className={styles.sector} d={sector(1)} draw={sector} phase={phase} />
      <AnimatedRingPath
        className={styles.line}
        d={arc(1)}
        draw={arc}
        phase={phase}
        opacity={0.26}
        strokeWidth={KEY_RANGE_BAND_WIDTH * zoom}
      />
      <g className={styles.line} opacity={0.4} strokeWidth={1.25 * zoom}>
        {edge(from, notation.startsWith('['))}
        {edge(to, notation.endsWith(']'))}
      </g>
    </g>
  )
}

/** Draws the arcs and markers around the ring. The latest distance shrinks while the message leaves. */
export function RingMeasurementArcs({ measurements, layout }: { measurements: RingMeasurements; layout: RingLayout }) {
  const { zoom, radius, size } = layout
  const pointAt = (id: DhtId, offset: number) => pointAroundOrigin(ringAngleAtId(layout, id), radius + offset)
  return (
    <g transform={translateToCenter(layout)} pointerEvents="none">
      {measurements.arcs.map(({ from, to, offset, tone, opacity, previousFrom = from }) => (
        <g key={`${tone} ${from} ${to}`} className={styles[tone]} opacity={opacity}>
          <AnimatedRingPath
            className={styles.line}
            d={arcPath(layout, from, to, offset)}
            draw={(t) => arcPath(layout, previousFrom + t * ((from - previousFrom + size) % size), to, offset)}
            phase="settingOut"
            strokeWidth={4 * zoom}
          />
          {tone === 'key' && <CircleAtPoint className={styles.solid} at={pointAt(from, offset)} r={4.5 * zoom} />}
        </g>
      ))}
      {measurements.markers.map(({ id, offset, tone, isPinned }) => (
        <g key={id} className={styles[tone]} data-marked-id={id}>
          {isPinned && (
            <path
              className={styles.line}
              d={`M${formatSvgPoint(pointAt(id, 0))}L${formatSvgPoint(pointAt(id, offset + 3 * zoom))}`}
              strokeWidth={1.5 * zoom}
            />
          )}
          {tone !== 'key' && (
            <CircleAtPoint className={styles.solid} at={pointAt(id, offset)} r={(isPinned ? 6 : 4) * zoom} />
          )}
        </g>
      ))}
    </g>
  )
}

/** A blue arrow for a hop. It draws its own head, because the shared arrowheads are too small for a bold line. */
export function HopArrow({ curve, width, hasHead }: { curve: BezierCurve; width: number; hasHead: boolean }) {
  const { control, control2 = control, to } = curve
  const base = hasHead ? pointBeforeEndOfLine(control2, to, 5 + 2.2 * width) : to
  const wing = (side: number) =>
    formatSvgPoint({ x: base.x + side * (to.y - base.y), y: base.y - side * (to.x - base.x) })
  return (
    <g className={styles.test}>
      <path className={styles.line} d={curveToSvgPath({ ...curve, to: base })} strokeWidth={width} />
      {hasHead && <path className={styles.solid} d={`M${wing(0.48)}L${formatSvgPoint(to)}L${wing(-0.48)}z`} />}
    </g>
  )
}

export function ComparedLookupPaths({ paths, zoom }: { paths: readonly NumberedLookupHopArrow[]; zoom: number }) {
  const scale = Math.max(1, zoom)
  return (
    <g pointerEvents="none">
      {paths.map(({ name, side, routing, path }) => (
        <g key={name} className={styles[routing]}>
          <path
            className={styles.line}
            strokeWidth={(routing === 'finger' ? 3 : 1.75) * zoom}
            d={path}
            markerEnd={getArrowHeadUrl(routing === 'finger' ? 'message' : 'finger', zoom)}
            data-path={name}
            data-side={side}
          />
        </g>
      ))}
      {paths
        .filter(({ isNumberCovered }) => !isNumberCovered)
        .map(({ name, number, numberAt, routing }) => (
          <g key={name} className={`${styles.caption} ${styles[routing]}`}>
            <CircleAtPoint className={styles.number} at={numberAt} r={10 * scale} strokeWidth={1.6 * zoom} />
            <TextAtPoint at={numberAt} fontSize={13 * scale}>
              {number}
            </TextAtPoint>
          </g>
        ))}
    </g>
  )
}

export function RingReplicas({ replicas, zoom }: { replicas: readonly StoredKeyShape[]; zoom: number }) {
  const radius = 5.5 * zoom
  return replicas.map(({ node, key, at, side, kind, tone }) => (
    <g
      key={`${node} ${key}`}
      className={`${styles.copy} ${kind === 'own' ? styles.own : styles.replica} ${styles[tone] ?? ''}`}
      transform={`translate(${at.x} ${at.y})`}
      data-copy={`${key} ${node}`}
      data-kind={kind}
      data-tone={tone}
    >
      <path d={createDiamondSvgPath(ORIGIN_POINT, radius)} strokeWidth={1.6 * zoom} />
      <text
        x={(radius + 3 * zoom) * (side === 'left' ? -1 : 1)}
        dy="0.36em"
        fontSize={13 * Math.max(1, zoom)}
        textAnchor={side === 'left' ? 'end' : 'start'}
      >
        {key}
      </text>
    </g>
  ))
}

export const RingCaptions = memo(function RingCaptions({
  captions,
  zoom,
}: {
  captions: readonly RingCaption[]
  zoom: number
}) {
  const headingSize = CAPTION_FONT_SIZE * Math.max(1, zoom)
  return captions.map(({ text, heading, tone, size, rect, isOnLine, isMessage }) => {
    const { x, y } = rectCenter(rect)
    return (
      <g key={`${text} ${tone} ${x}`} className={`${styles.caption} ${styles[tone]}`} data-caption={text}>
        {isOnLine && (
          <rect {...rect} className={isMessage ? styles.line : undefined} rx={isMessage ? rect.height / 2 : 6} />
        )}
        {heading && (
          <TextAtPoint className={styles.heading} at={{ x, y: y - 0.625 * size }} fontSize={headingSize}>
            {heading}
          </TextAtPoint>
        )}
        <TextAtPoint at={{ x, y: heading ? y + 0.625 * headingSize : y }} fontSize={size}>
          {text}
        </TextAtPoint>
      </g>
    )
  })
})
