import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../../scene/graphics/geometry.ts'
import { formatSvgPoint, ORIGIN_POINT, rectCenter } from '../../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../../scene/graphics/ringGeometry.ts'
import {
  clockwiseAngle,
  createDiamondSvgPath,
  ringAngleAtId,
  ringArcSvgPath,
  ringPointAtId,
} from '../../../../scene/graphics/ringGeometry.ts'
import { paintLine, TONES } from '../../../../scene/graphics/tones.ts'
import { layOutTruePositionTicks } from '../../../../scene/graphics/truePositionTicks.ts'
import type { StepAnimationPhase } from '../../../../store/player/stepAnimation.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { CircleAtPoint } from '../../../dht/CircleAtPoint.tsx'
import { KEY_RANGE_BAND_WIDTH } from '../../../dht/ring/ringSizes.ts'
import type { RingCaption } from '../../layout/captionPlacement.ts'
import type { NumberedLookupHopArrow } from '../../layout/lookupPathShapes.ts'
import { REPLICA_MARK } from '../../layout/replicaSlots.ts'
import type { RingMeasurements } from '../../layout/ringMeasurements.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { ShadedInterval } from '../../model/stepInterval.ts'
import { AnimatedRingPath } from './ringAnimations.tsx'

/** Returns the SVG path of the first fraction `t` of a clockwise arc. */
const arcPath = (layout: RingLayout, from: number, to: number, offset = 0, t = 1): string =>
  ringArcSvgPath(layout, ringAngleAtId(layout, from), clockwiseAngle(layout, from, to) * t, offset)

const segmentPath = (from: Point, to: Point) => `M${formatSvgPoint(from)}L${formatSvgPoint(to)}`

interface RingSectorProps {
  interval: ShadedInterval
  layout: RingLayout
  phase: StepAnimationPhase
}

/** Shades an interval as a sector that sweeps open clockwise. An excluded end is dashed, and an included end is solid. */
export function RingSector({ interval, layout, phase }: RingSectorProps) {
  const { from, to, notation, includedEnd, tone, isKept } = interval
  const arc = (t: number, offset = 0) => arcPath(layout, from, to, offset, isKept ? 1 : t)
  const sector = (t: number) => `${arc(t, -KEY_RANGE_BAND_WIDTH / 2)}L${formatSvgPoint(layout.centre)}z`
  const fill = tone === 'strong' ? 'var(--sunken)' : TONES[tone].tint
  const hasSector = tone !== 'failed'
  return (
    <g {...paintLine(tone, 1.25)} strokeLinecap="round" pointerEvents="none" data-interval={notation}>
      {hasSector && (
        <AnimatedRingPath d={sector(1)} draw={sector} phase={phase} fill={fill} stroke="none" opacity={0.75} />
      )}
      <AnimatedRingPath d={arc(1)} draw={arc} phase={phase} opacity={0.26} strokeWidth={KEY_RANGE_BAND_WIDTH} />
      {hasSector &&
        (['from', 'to'] as const).map((end) => (
          <path
            key={end}
            d={segmentPath(layout.centre, ringPointAtId(layout, interval[end]))}
            strokeDasharray={end === includedEnd ? undefined : '3 5'}
            opacity={0.4}
          />
        ))}
    </g>
  )
}

/** Draws the arcs and markers around the ring. The latest distance shrinks while the message leaves. */
export function RingMeasurementArcs({ measurements, layout }: { measurements: RingMeasurements; layout: RingLayout }) {
  const { size } = layout
  const pointAt = (id: DhtId, offset: number) => ringPointAtId(layout, id, offset)
  return (
    <g strokeLinecap="round" pointerEvents="none">
      {measurements.arcs.map(({ from, to, offset, tone, opacity, width = 4, isDashed, previousFrom = from }) => (
        <g key={`${tone} ${from} ${to}`} opacity={opacity}>
          <AnimatedRingPath
            {...paintLine(tone, width)}
            {...(isDashed && { strokeDasharray: '5 4', strokeLinecap: 'butt' })}
            d={arcPath(layout, from, to, offset)}
            draw={(t) => arcPath(layout, previousFrom + t * ((from - previousFrom + size) % size), to, offset)}
            phase="settingOut"
          />
          {tone === 'key' && <CircleAtPoint fill={TONES.key.line} at={pointAt(from, offset)} r={4.5} />}
        </g>
      ))}
      {measurements.ticks?.map(({ id, offset, tone, length }, i) => (
        <path
          key={i}
          {...paintLine(tone, 2.5)}
          d={segmentPath(pointAt(id, offset - length / 2), pointAt(id, offset + length / 2))}
          data-tick={id}
        />
      ))}
      {measurements.markers.map(({ id, offset, tone, isPinned }) => (
        <g key={id} data-marked-id={id}>
          {isPinned && <path {...paintLine(tone, 1.5)} d={segmentPath(pointAt(id, 0), pointAt(id, offset + 3))} />}
          {tone !== 'key' && <CircleAtPoint fill={TONES[tone].line} at={pointAt(id, offset)} r={isPinned ? 6 : 4} />}
        </g>
      ))}
    </g>
  )
}

export function TruePositionTicks({ viewport: { layout }, nodes, newcomer }: ChordRingShapes) {
  return layOutTruePositionTicks(layout, newcomer ? [...nodes, newcomer] : nodes).map(({ id, path, leaderPath }) => (
    <g key={id} {...paintLine('muted', 1.5)} pointerEvents="none" data-true-position={id}>
      <path d={leaderPath} strokeWidth={1} strokeDasharray="1 3" />
      <path d={path} />
    </g>
  ))
}

/** Past hops are lighter than the message in flight. */
export function RingRoute({ route }: Pick<ChordRingShapes, 'route'>) {
  return route.map(({ name, curve, hop, isScallop, label }, i) => (
    <FigureArrow
      key={name}
      path={curve}
      tone="message"
      width={hop === undefined || isScallop ? 1.75 : 3.5}
      head={isScallop && route[i + 1]?.isScallop ? 'none' : 'solid'}
      strokeLinecap="round"
      opacity={hop === undefined && !label ? 0.4 : 0.68}
      data-hop={name}
    />
  ))
}

const ROUTING_STYLES = {
  finger: { tone: 'message', width: 3 },
  successor: { tone: 'muted', width: 1.75, strokeDasharray: '5 5' },
} as const

export function ComparedLookupPaths({
  paths,
  textSize,
}: {
  paths: readonly NumberedLookupHopArrow[]
  textSize: number
}) {
  return (
    <g strokeLinecap="round" pointerEvents="none">
      {paths.map(({ name, side, routing, path }) => (
        <FigureArrow key={name} {...ROUTING_STYLES[routing]} path={path} data-path={name} data-side={side} />
      ))}
      {paths.map(({ name, number, numberAt, routing, isNumberCovered }) => {
        const { tone } = ROUTING_STYLES[routing]
        return (
          isNumberCovered || (
            <g key={name}>
              <CircleAtPoint {...paintLine(tone, 1.6)} fill={TONES.inverse.tint} at={numberAt} r={0.77 * textSize} />
              <FigureText {...numberAt} text={number} tone={tone} size={textSize} weight={600} anchor="middle" />
            </g>
          )
        )
      })}
    </g>
  )
}

const REPLICA_TEXT_TONES = { plain: 'key', come: 'changed', gone: 'muted' } as const

export function RingReplicas({ replicas = [], replicaScale = 1, viewport }: ChordRingShapes) {
  return replicas.map(({ node, key, label, at, side, kind, tone }) => (
    <g
      key={`${node} ${key}`}
      transform={`translate(${at.x} ${at.y}) scale(${replicaScale})`}
      data-copy={`${key} ${node}`}
      data-kind={kind}
      data-tone={tone}
    >
      <path
        {...paintLine(tone === 'plain' ? 'key' : 'changed', 1.6)}
        fill={TONES[kind === 'own' ? 'key' : 'inverse'].line}
        strokeDasharray={tone === 'gone' ? '2 2' : undefined}
        d={createDiamondSvgPath(ORIGIN_POINT, REPLICA_MARK.radius)}
      />
      <FigureText
        x={(side === 'left' ? -1 : 1) * REPLICA_MARK.labelOffset}
        y={0}
        text={label}
        tone={REPLICA_TEXT_TONES[tone]}
        size={viewport.layout.sizes.smallText}
        weight={600}
        anchor={side === 'left' ? 'end' : 'start'}
        outline={tone === 'gone' ? 0 : 3}
        textDecoration={tone === 'gone' ? 'line-through' : undefined}
      />
    </g>
  ))
}

export function RingCaptions({ captions, headingSize }: { captions: readonly RingCaption[]; headingSize: number }) {
  return captions.map(({ text, heading, tone, size, rect, isOnLine, isMessage }, i) => {
    const { x, y } = rectCenter(rect)
    const line = { x, tone, anchor: 'middle' } as const
    return (
      <g key={i} pointerEvents="none" data-caption={text}>
        {isOnLine && (
          <rect
            {...rect}
            {...(isMessage && paintLine(tone))}
            fill={TONES.inverse.tint}
            rx={isMessage ? rect.height / 2 : 6}
          />
        )}
        {heading && <FigureText {...line} y={y - 0.625 * size} text={heading} size={headingSize} weight={450} />}
        <FigureText
          {...line}
          y={heading ? y + 0.625 * headingSize : y}
          text={text}
          size={size}
          weight={tone === 'muted' ? 450 : 600}
        />
      </g>
    )
  })
}
