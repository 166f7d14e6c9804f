import { memo, type ReactNode } from 'react'
import type { Notation } from '../../../../engine/record/notation.ts'
import { PLAIN_NOTATION } from '../../../../engine/record/notation.ts'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import {
  createCrossMarkSvgPath,
  curveSection,
  curveToSvgPath,
  ORIGIN_POINT,
  type Point,
  rectCenter,
} from '../../../../scene/graphics/geometry.ts'
import { createDiamondSvgPath } from '../../../../scene/graphics/ringGeometry.ts'
import type { Tone } from '../../../../scene/graphics/tones.ts'
import { paintLine, paintShape, TONES } from '../../../../scene/graphics/tones.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { CircleAtPoint } from '../../../dht/CircleAtPoint.tsx'
import type { SizedRingLayout } from '../../../dht/ring/ringSizes.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../../dht/ring/ringSizes.ts'
import { layOutRingTicks } from '../../../dht/ring/ringTicks.ts'
import type { FingerArrow } from '../../layout/fingerArrows.ts'
import { keyDiamondRadius } from '../../layout/keyShapes.ts'
import type { RingNodeShape } from '../../layout/nodeShapes.ts'
import type { RingPointerArrow } from '../../layout/pointerArrows.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import type { FingerIndexRange } from '../../model/fingerRows.ts'
import { isShallowEqualList } from '../../model/ringSnapshot.ts'
import {
  ComparedLookupPaths,
  RingCaptions,
  RingMeasurementArcs,
  RingReplicas,
  RingRoute,
  RingSector,
  TruePositionTicks,
} from './RingAnnotations.tsx'
import styles from './RingFigure.module.css'
import { AnimatedKeyTransfer, AnimatedRingPath, KEY_PAINT, RingArrow } from './ringAnimations.tsx'

interface RingFigureProps {
  marks: ChordRingShapes
  /** The node that the user has selected. It gets a thick second circle. */
  chosen?: DhtId | undefined
  /** The node that runs the current step. It gets a thin second circle. */
  running?: DhtId | undefined
  /** Content drawn on top of the key ranges, but below the keys, pointers and nodes. */
  beneath?: ReactNode
  /** Drawn above the arrows, which must not take its drags, and below the nodes, whose clicks it must not take. */
  keyHandle?: ReactNode
  /** Called with the fingers of the arrow under the pointer, or undefined when the pointer leaves the arrow. */
  onPointAtFingers?: ((range: FingerIndexRange | undefined) => void) | undefined
}

/**
 * Draws the ring without messages: its band, keys, pointers, nodes and captions. For a very large ring, a canvas draws
 * the static parts, and this component adds only the shapes of the current step.
 */
export const RingFigure = memo(function RingFigure({
  marks,
  chosen,
  running,
  beneath,
  keyHandle,
  onPointAtFingers,
}: RingFigureProps) {
  const { viewport, nodes, names, newcomer, pointers, fingers, keyTransfer, interval, measurements } = marks
  const { layout } = viewport
  const { sizes, notation = PLAIN_NOTATION } = layout
  // A step that changes no state has no phase for changes, so its sector opens while the message leaves.
  const sectorPhase = pointers.some(({ tone }) => tone === 'new') ? 'changing' : 'settingOut'
  // A large node would hide a key beside it, and a key would hide a node that is only a dot. The target of a lookup
  // matters more than such a node.
  const hasLargeNodes = nodes.every(({ hasLabelInside }) => hasLabelInside)
  const drawKeys = (isOnTop: boolean) => (
    <Keys
      notation={notation}
      keys={marks.keys.filter(({ tone }) => isOnTop === (hasLargeNodes || tone === 'target'))}
    />
  )
  return (
    <g className={styles.ring}>
      <Dial viewport={viewport} />
      <KeyRangeArcs arcs={marks.arcs} center={layout.centre} />
      {interval && <RingSector interval={interval} layout={layout} phase={sectorPhase} />}
      {beneath}
      <TruePositionTicks {...marks} />
      {measurements && <RingMeasurementArcs measurements={measurements} layout={layout} />}
      {fingers.map((finger) => (
        <Finger key={`${finger.from} ${finger.to} ${finger.label}`} finger={finger} onPoint={onPointAtFingers} />
      ))}
      {pointers.map((pointer) => (
        <Pointer key={pointer.name} {...pointer} />
      ))}
      <RingRoute route={marks.route} />
      <ComparedLookupPaths paths={marks.paths ?? []} textSize={sizes.smallText} />
      {keyHandle}
      {drawKeys(false)}
      <RingReplicas {...marks} />
      {keyTransfer && <AnimatedKeyTransfer handover={keyTransfer} layout={layout} />}
      {names.map((label) => (
        <Identifier key={label.id} id={label.id} label={label} sizes={sizes} notation={notation} />
      ))}
      {newcomer && (
        // It has no `data-node` attribute, because it cannot be selected yet.
        <g data-newcomer={newcomer.id}>
          <title>{`Node ${notation.formatNode(newcomer.id)} has not joined the ring yet`}</title>
          <CircleAtPoint
            {...paintLine('joining', 1.75)}
            fill={TONES.inverse.tint}
            strokeDasharray="5 4"
            at={newcomer.at}
            r={newcomer.radius}
          />
          <Identifier {...newcomer} sizes={sizes} notation={notation} tone="joining" />
        </g>
      )}
      <g>
        {nodes.map((node) => (
          <Node
            key={node.id}
            node={node}
            isChosen={node.id === chosen}
            isRunning={node.id === running}
            sizes={sizes}
            notation={notation}
          />
        ))}
      </g>
      {drawKeys(true)}
      <RingCaptions captions={marks.captions ?? []} headingSize={sizes.text} />
    </g>
  )
})

const Dial = memo(function Dial({ viewport: { layout, pieces, usesCanvas } }: { viewport: RingViewport }) {
  return (
    <g>
      {!usesCanvas && (
        <CircleAtPoint
          className={styles.track}
          strokeWidth={KEY_RANGE_BAND_WIDTH}
          at={layout.centre}
          r={layout.radius}
        />
      )}
      <path {...paintLine('inverse', 1.25)} d={layOutRingTicks(layout, pieces).path} />
    </g>
  )
})

const ARC_PAINTS = {
  a: { fill: 'var(--band-a)' },
  b: { fill: 'var(--band-b)' },
  selected: paintShape('key', 1.2),
  moving: { ...paintShape('key', 1.2), fill: 'url(#hatch-moving)' },
}

export function KeyRangeArcs({ arcs, center }: { arcs: ChordRingShapes['arcs']; center: Point }) {
  return (
    <g className={styles.arcs} transform={`translate(${center.x} ${center.y})`} strokeOpacity={0.55}>
      {arcs.map(({ owner, tone, path }) => (
        <path key={`${owner} ${tone === 'moving'}`} {...ARC_PAINTS[tone]} d={path} />
      ))}
    </g>
  )
}

/** `size` is relative to a key that the step is not about. */
const KEY_STYLES = {
  faint: { size: 1, paint: { fill: 'color-mix(in oklab, var(--key) 45%, var(--line))' } },
  plain: { size: 1.35, paint: KEY_PAINT },
  target: { size: 1.9, paint: KEY_PAINT },
  inFlight: { size: 1.1, paint: { ...paintLine('key', 1.4), fill: TONES.inverse.tint } },
  unavailable: { size: 1.1, paint: { ...paintLine('failed', 1.4), fill: TONES.inverse.tint } },
}

function Keys({ keys, notation }: Pick<ChordRingShapes, 'keys'> & { notation: Notation }) {
  const radius = keyDiamondRadius(keys.length)
  return keys.map(({ key, at, tone }) =>
    tone === 'identifier' ? (
      <CircleAtPoint key={key} {...paintShape('strong', 2)} at={at} r={0.8 * radius} data-bare={key}>
        <title>{`Identifier ${key} is the target of the lookup. No key is stored there.`}</title>
      </CircleAtPoint>
    ) : (
      <path
        key={key}
        {...KEY_STYLES[tone].paint}
        d={createDiamondSvgPath(at, radius * KEY_STYLES[tone].size)}
        data-key={key}
        data-emphasis={tone}
      >
        <title>{notation.writeWithNames(`Key ${key}`)}</title>
      </path>
    ),
  )
}

/** The looks of a pointer or a finger. */
const ARROW_STYLES = {
  plain: { tone: 'muted', width: 1.75 },
  new: { tone: 'changed', width: 2.5 },
  wrong: { tone: 'failed', width: 2.5 },
  test: { tone: 'message', width: 2.5 },
  selected: { tone: 'strong', width: 2.5 },
  old: { tone: 'muted', width: 1.5, head: 'open', strokeDasharray: '2 4', opacity: 0.6 },
  background: { tone: 'muted', width: 1.5 },
  faint: { color: 'color-mix(in oklab, var(--ink-3) 30%, var(--line-2))', width: 1.25 },
} as const

const PREDECESSOR_STYLE = { head: 'open', strokeDasharray: '5 4' } as const

function Pointer({ kind, tone, from, to, path, swing }: RingPointerArrow) {
  const isPredecessor = kind === 'predecessor'
  return (
    <g strokeLinejoin="round">
      {tone === 'new' && (
        <AnimatedRingPath
          d={path}
          draw={swing}
          fill="none"
          stroke={TONES.changed.tint}
          strokeWidth={10}
          strokeLinecap="round"
        />
      )}
      <RingArrow
        path={path}
        draw={swing}
        {...(isPredecessor && PREDECESSOR_STYLE)}
        {...ARROW_STYLES[tone]}
        {...(tone === 'plain' && !isPredecessor && { tone: 'strong' })}
        data-pointer={`${kind} ${from} ${to}`}
        data-tone={tone}
      />
    </g>
  )
}

interface FingerProps {
  finger: FingerArrow
  onPoint: RingFigureProps['onPointAtFingers']
}

function Finger({ finger: { from, to, range, curve, tone, isKept }, onPoint }: FingerProps) {
  const d = curveToSvgPath(curve)
  return (
    <g>
      <RingArrow
        {...ARROW_STYLES[tone]}
        path={d}
        draw={tone === 'new' && !isKept ? (t) => curveSection(curve, 0, t) : undefined}
        data-finger={`${from} ${to}`}
        data-tone={tone}
      />
      <path
        d={d}
        fill="none"
        stroke="transparent"
        strokeWidth={14}
        onPointerEnter={() => onPoint?.(range)}
        onPointerLeave={({ pointerType }) => pointerType !== 'touch' && onPoint?.(undefined)}
      />
    </g>
  )
}

interface IdentifierProps extends Pick<RingNodeShape, 'id' | 'label'>, Partial<Pick<RingNodeShape, 'at' | 'radius'>> {
  sizes: SizedRingLayout['sizes']
  notation: Notation
  tone?: Tone
  weight?: number
}

/** A node's identifier: beside the node if it has a `label`, and otherwise inside its circle. */
function Identifier({
  id,
  label,
  at = ORIGIN_POINT,
  radius = 0,
  sizes,
  notation,
  weight = 600,
  tone = 'plain',
}: IdentifierProps) {
  const text = notation.formatNode(id)
  const maxSize = (2 * radius - 6) / estimateTextWidth(text, 1)
  const place = label
    ? { ...rectCenter(label), size: sizes.nodeLabel, outline: 4 }
    : { ...at, size: Math.max(Math.min(0.81 * radius, maxSize), sizes.smallText) }
  return <FigureText {...place} text={text} tone={tone} weight={weight} anchor="middle" letterSpacing="-0.02em" />
}

const EMPHASIS_STYLES = {
  active: { line: 'strong', text: 'strong', weight: 650 },
  idle: { line: 'faint', text: 'muted', weight: 500 },
  dot: { line: 'muted', text: 'plain', weight: 600 },
} as const

const STATUS_STYLES = {
  member: undefined,
  joining: { tone: 'joining', disc: { ...paintShape('joining'), strokeDasharray: '5 3.5' } },
  down: { tone: 'failed', disc: paintShape('failed') },
  left: { tone: 'muted', disc: { stroke: TONES.faint.line, strokeDasharray: '2 4' } },
} as const

interface NodeProps {
  node: RingNodeShape
  isChosen: boolean
  isRunning: boolean
  sizes: SizedRingLayout['sizes']
  notation: Notation
}

/** Each step lays out all nodes again, but changes only a few. */
const listNodeProps = ({ node: { at, label, ...node }, ...props }: NodeProps) => [
  at.x,
  at.y,
  label?.x,
  label?.y,
  ...Object.values({ ...node, ...props }),
]

const Node = memo(
  function Node({ node, isChosen, isRunning, sizes, notation }: NodeProps) {
    const { id, at, radius, label, hasLabelInside, status } = node
    const isActive = node.active || node.selected
    const { line, text, weight } = EMPHASIS_STYLES[isActive ? 'active' : hasLabelInside ? 'idle' : 'dot']
    const badge = hasLabelInside ? { x: at.x + 0.78 * radius, y: at.y - 0.78 * radius } : at
    const badgeRadius = hasLabelInside ? 0.45 * radius : radius
    return (
      <g className={styles.node} data-node={id} data-standing={status}>
        <CircleAtPoint fill="transparent" at={at} r={Math.max(radius + 4, sizes.smallText)} />
        {(isChosen || isRunning) && (
          <CircleAtPoint
            className={isChosen ? styles.halo : undefined}
            {...paintShape('strong', 1.25)}
            {...(isChosen && status === 'down' && { stroke: TONES.failed.line, strokeOpacity: 0.35 })}
            at={at}
            r={radius + 4.5}
          />
        )}
        <CircleAtPoint
          className={styles.disc}
          fill={TONES.plain.tint}
          stroke={TONES[line].line}
          {...STATUS_STYLES[status]?.disc}
          strokeWidth={isActive || status !== 'member' ? 2.25 : 1.25}
          at={at}
          r={radius}
        />
        {status === 'down' && (
          <g {...paintLine('inverse', 1.6)} fill={TONES.failed.line} strokeLinecap="round" data-crash-mark>
            <CircleAtPoint at={badge} r={badgeRadius} />
            <path d={createCrossMarkSvgPath(badge, 0.36 * badgeRadius)} />
          </g>
        )}
        {(hasLabelInside || label) && (
          <Identifier
            {...node}
            sizes={sizes}
            notation={notation}
            tone={STATUS_STYLES[status]?.tone ?? text}
            weight={weight}
          />
        )}
      </g>
    )
  },
  (a, b) => isShallowEqualList(listNodeProps(a), listNodeProps(b)),
)
