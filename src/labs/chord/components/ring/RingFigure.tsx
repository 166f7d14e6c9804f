import { memo, type ReactNode } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import {
  clamp,
  createCrossMarkSvgPath,
  curveToSvgPath,
  ORIGIN_POINT,
  type Point,
} from '../../../../scene/graphics/geometry.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout, ringIdAtPoint, ringPointAtId } from '../../../dht/ring/ringGeometry.ts'
import { layOutRingTicks } from '../../../dht/ring/ringTicks.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import { fingerLabelRect, isFingerArrowLabeled } from '../../layout/fingerArrows.ts'
import type { KeyRangeArc, RingKeyShape } from '../../layout/keyShapes.ts'
import { keyDiamondRadius } from '../../layout/keyShapes.ts'
import type { JoiningNodeShape, RingNodeShape } from '../../layout/nodeShapes.ts'
import type { RingPointerArrow } from '../../layout/pointerArrows.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import styles from './RingFigure.module.css'
import { AnimatedKeyTransfer, AnimatedRingPointerArrow } from './ringAnimations.tsx'

/**
 * Draws the ring without messages: tick marks, key ranges, keys, pointers and nodes. For a very large ring, a canvas
 * draws the static parts, and this component adds only the shapes of the current step.
 */
export const RingFigure = memo(function RingFigure({
  marks,
  chosen,
  hasInnerDial = false,
  beneath,
  above,
}: {
  marks: ChordRingShapes
  /** The node that the user has selected. Only this node gets a double circle. */
  chosen?: DhtId | undefined
  /** Moves the tick labels inside the ring, because the finger intervals need the space outside. */
  hasInnerDial?: boolean
  /** Content drawn on top of the key ranges, but below the keys, pointers and nodes. */
  beneath?: ReactNode
  /** Content drawn above the pointers and below the nodes. */
  above?: ReactNode
}) {
  const { scene, nodes, names, newcomer, paths = [], pointers, fingers, keyTransfer } = marks
  const { layout } = scene
  const { zoom } = layout
  const labeledNodes = [...nodes.filter((node) => layout.lettered || hasLabel(node)), ...names]
  return (
    <>
      <Dial
        scene={scene}
        isInner={hasInnerDial}
        named={[
          ...labeledNodes.map(({ id }) => id),
          ...(newcomer ? [newcomer.id] : []),
          ...paths
            .filter(({ side }) => side === 'outside')
            .map(({ numberAt }) => Math.round(ringIdAtPoint(layout, numberAt))),
        ].join(' ')}
        pointers={pointers.filter(isOutside).map(spanText).join(' ')}
      />
      <Arcs arcs={marks.arcs} layout={layout} />
      {beneath}
      <Keys keys={marks.keys} layout={layout} />
      <Fingers fingers={fingers} zoom={zoom} />
      <Route route={marks.route} zoom={zoom} />
      <Pointers pointers={pointers} zoom={zoom} />
      {above}
      {keyTransfer && <AnimatedKeyTransfer handover={keyTransfer} layout={layout} />}
      <FingerLabels fingers={fingers} zoom={zoom} />
      <Names names={names} zoom={zoom} />
      {newcomer && <Newcomer mark={newcomer} zoom={zoom} />}
      <g>
        {nodes.map((node) => (
          <Node key={node.id} node={node} isChosen={node.id === chosen} zoom={zoom} />
        ))}
      </g>
    </>
  )
})

/** The props of a component that draws one list of the ring's shapes. */
type ShapeListProps<List extends keyof ChordRingShapes> = Pick<ChordRingShapes, List> & { zoom: number }

const hasLabel = ({ hasLabelInside, labelAt }: RingNodeShape) => hasLabelInside || labelAt !== undefined
const isOutside = ({ kind, tone }: RingPointerArrow) => kind === 'successor' && tone !== 'background'
const spanText = ({ from, to }: RingPointerArrow) => `${from}-${to}`

/**
 * Draws the ring's tick marks and their labels. A label must avoid the nodes in `named` and the arrows in `pointers`.
 * Both props are space-separated strings instead of arrays, so that `memo` can compare them by value.
 */
const Dial = memo(function Dial({
  scene: { layout, pieces, usesCanvas },
  isInner,
  named,
  pointers,
}: {
  scene: RingViewport
  isInner: boolean
  named: string
  pointers: string
}) {
  const taken = named.split(' ').filter(Boolean).map(Number)
  const crossed = pointers
    .split(' ')
    .filter(Boolean)
    .map((span) => span.split('-').map(Number) as [number, number])
  const { path, labels } = layOutRingTicks(layout, taken, crossed, pieces)
  const { centre, radius, zoom } = layout
  const shown = isInner
    ? labels.filter(({ id }) => id === 0).map(({ id }) => ({ id, at: ringPointAtId(layout, id, -22 * zoom) }))
    : labels
  return (
    <g>
      {!usesCanvas && (
        <CircleAtPoint className={styles.track} at={centre} r={radius} strokeWidth={KEY_RANGE_BAND_WIDTH * zoom} />
      )}
      <path className={styles.ticks} d={path} />
      {shown.map(({ id, at }) => (
        <text key={id} className={styles.tickLabel} {...at}>
          {id}
        </text>
      ))}
    </g>
  )
})

const ARC_TONE = { a: styles.arcA, b: styles.arcB, selected: styles.arcSelected, moving: styles.arcMoving } as const

const Arcs = memo(function Arcs({ arcs, layout }: { arcs: readonly KeyRangeArc[]; layout: RingLayout }) {
  return (
    <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
      {arcs.map((arc) => (
        <path key={`${arc.owner} ${arc.tone === 'moving'}`} className={ARC_TONE[arc.tone]} d={arc.path} />
      ))}
    </g>
  )
})

const Keys = memo(function Keys({ keys, layout }: { keys: readonly RingKeyShape[]; layout: RingLayout }) {
  const half = keyDiamondRadius(keys.length, layout)
  return (
    <g className={styles.keys}>
      {keys.map(({ key, at, isLookupTarget, isIdentifierOnly }) => {
        const reach = isLookupTarget ? half * 1.5 : half
        if (isIdentifierOnly) return <IdentifierCross key={key} id={key} at={at} reach={reach / 2} />
        return (
          <path
            key={key}
            data-key={key}
            className={isLookupTarget ? styles.sought : ''}
            d={`M${at.x} ${at.y - reach}l${reach} ${reach}l${-reach} ${reach}l${-reach} ${-reach}z`}
          >
            <title>{`Key ${key}`}</title>
          </path>
        )
      })}
    </g>
  )
})

/** Draws a cross at the identifier that a lookup searches for, if no stored key has that identifier. */
function IdentifierCross({ id, at, reach }: { id: DhtId; at: Point; reach: number }) {
  return (
    <path className={styles.bare} d={createCrossMarkSvgPath(at, reach)} data-bare={id}>
      <title>{`Identifier ${id} is the target of the lookup. No key is stored there.`}</title>
    </path>
  )
}

const POINTER_TONE = {
  plain: '',
  new: styles.pointerNew,
  old: styles.pointerOld,
  background: styles.background,
  wrong: styles.pointerWrong,
} as const

const Pointers = memo(function Pointers({ pointers, zoom }: ShapeListProps<'pointers'>) {
  return (
    <g strokeWidth={2 * zoom}>
      {pointers.map((pointer) => (
        <AnimatedRingPointerArrow
          key={pointer.name}
          swing={pointer.swing}
          data-pointer={`${pointer.kind} ${pointer.from} ${pointer.to}`}
          data-tone={pointer.tone}
          className={`${styles.pointer} ${styles[pointer.kind]} ${POINTER_TONE[pointer.tone]}`}
          d={pointer.path ?? (pointer.curve && curveToSvgPath(pointer.curve))}
          markerEnd={`url(#${arrowheadOf(pointer)})`}
        />
      ))}
    </g>
  )
})

function arrowheadOf({ kind, tone }: RingPointerArrow): string {
  if (tone === 'new') return kind === 'successor' ? 'head-changed' : 'head-new'
  if (tone === 'background') return 'head-pale'
  return `head-${tone === 'plain' ? kind : tone}`
}

const FINGER_HEAD = { plain: 'head-finger', new: 'head-changed', old: 'head-old' } as const

const Fingers = memo(function Fingers({ fingers, zoom }: ShapeListProps<'fingers'>) {
  return (
    <g strokeWidth={1.75 * zoom}>
      {fingers.map(({ from, to, label, curve, tone }) => (
        <path
          key={`${tone === 'old' ? 'old' : ''} ${to} ${label}`}
          className={`${styles.finger} ${POINTER_TONE[tone]}`}
          d={curveToSvgPath(curve)}
          markerEnd={`url(#${FINGER_HEAD[tone]})`}
          data-finger={`${from} ${to}`}
          data-tone={tone}
        />
      ))}
    </g>
  )
})

/** Draws the labels of the finger arrows. They come after all pointers, so that no line crosses a label. */
const FingerLabels = memo(function FingerLabels({ fingers, zoom }: ShapeListProps<'fingers'>) {
  return (
    <g fontSize={14 * zoom}>
      {fingers.filter(isFingerArrowLabeled).map(({ label, labelAt }) => (
        <g key={label} transform={`translate(${labelAt.x} ${labelAt.y})`} className={styles.fingerLabel}>
          <rect {...fingerLabelRect(label, ORIGIN_POINT, zoom)} />
          <text dy="0.36em">{label}</text>
        </g>
      ))}
    </g>
  )
})

const Route = memo(function Route({ route, zoom }: ShapeListProps<'route'>) {
  return (
    <g>
      {route.map(({ name, curve }) => (
        <path
          key={name}
          className={styles.route}
          strokeWidth={1.5 * zoom}
          d={curveToSvgPath(curve)}
          markerEnd="url(#head-route)"
          data-hop={name}
        />
      ))}
    </g>
  )
})

/** Labels the nodes whose circles are too small to hold an identifier. A highlighted node draws its own label. */
const Names = memo(function Names({ names, zoom }: ShapeListProps<'names'>) {
  return (
    <g fontSize={15 * zoom}>
      {names.map(({ id, at }) => (
        <TextAtPoint key={id} className={`${styles.nodeLabel} ${styles.beside}`} at={at}>
          {id}
        </TextAtPoint>
      ))}
    </g>
  )
})

/** Returns the font size of an identifier inside its node's circle. */
function labelFontSize(radius: number, zoom: number): number {
  return clamp(radius * 0.94, 13 * Math.max(1, zoom), 17 * zoom)
}

/** A node that is about to join. It has no `data-node` attribute, because it cannot be selected yet. */
function Newcomer({ mark: { id, at, radius, nameAt }, zoom }: { mark: JoiningNodeShape; zoom: number }) {
  const size = nameAt === at ? labelFontSize(radius, zoom) : 15 * zoom
  return (
    <g className={styles.newcomer} data-newcomer={id}>
      <title>{`Node ${id} has not joined the ring yet`}</title>
      <CircleAtPoint at={at} r={radius} strokeWidth={1.75 * zoom} />
      <TextAtPoint className={styles.nodeLabel} at={nameAt} fontSize={size}>
        {id}
      </TextAtPoint>
    </g>
  )
}

const isSamePoint = (a?: Point, b?: Point) => a?.x === b?.x && a?.y === b?.y

const isSameNodeShape = (a: RingNodeShape, b: RingNodeShape) =>
  isSamePoint(a.at, b.at) &&
  isSamePoint(a.labelAt, b.labelAt) &&
  (['radius', 'hasLabelInside', 'status', 'active', 'selected'] as const).every((field) => a[field] === b[field])

const Node = memo(
  function Node({ node, isChosen, zoom }: { node: RingNodeShape; isChosen: boolean; zoom: number }) {
    const { id, at, radius, labelAt, status, active, selected } = node

    const size = labelAt ? 15 * zoom : labelFontSize(radius, zoom)
    return (
      <g
        className={`${styles.node} ${styles[status]} ${active ? styles.active : ''} ${selected ? styles.selected : ''}`}
        transform={`translate(${at.x} ${at.y})`}
        data-node={id}
        data-standing={status}
      >
        <circle className={styles.target} r={Math.max(radius + 4, 13)} />
        <circle className={styles.disc} r={radius} strokeWidth={(active || selected ? 2.5 : 1.75) * zoom} />
        {isChosen && <circle className={styles.halo} r={radius + 5 * zoom} strokeWidth={2.5 * zoom} />}
        {status === 'down' && (
          <path
            className={styles.cross}
            strokeWidth={2.5 * zoom}
            d={`M${-radius} ${-radius}L${radius} ${radius}M${radius} ${-radius}L${-radius} ${radius}`}
          />
        )}
        {hasLabel(node) && (
          <text
            className={`${styles.nodeLabel} ${labelAt ? styles.beside : ''}`}
            x={labelAt ? labelAt.x - at.x : 0}
            y={labelAt ? labelAt.y - at.y : 0}
            fontSize={size}
            dy="0.36em"
          >
            {id}
          </text>
        )}
      </g>
    )
  },
  (a, b) => a.zoom === b.zoom && a.isChosen === b.isChosen && isSameNodeShape(a.node, b.node),
)
