import { memo, type ReactNode } from 'react'
import type { DhtId } from '../../../../protocols/dht/identifiers.ts'
import {
  createCrossMarkSvgPath,
  curveSection,
  curveToSvgPath,
  ORIGIN_POINT,
  type Point,
} from '../../../../scene/graphics/geometry.ts'
import { EnlargedArrowHeads, getArrowHeadUrl } from '../../../../ui/stage/SharedSvgDefs.tsx'
import { KEY_RANGE_BAND_WIDTH, type RingLayout } from '../../../dht/ring/ringGeometry.ts'
import { layOutRingTicks } from '../../../dht/ring/ringTicks.ts'
import { CircleAtPoint, TextAtPoint } from '../../../dht/svgAtPoint.tsx'
import { createDiamondSvgPath, type KeyRangeArc, keyDiamondRadius, type RingKeyShape } from '../../layout/keyShapes.ts'
import type { JoiningNodeShape, RingNodeShape } from '../../layout/nodeShapes.ts'
import { hasFingerRuler } from '../../layout/ringMeasurements.ts'
import type { ChordRingShapes } from '../../layout/ringShapes.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import type { FingerIndexRange } from '../../model/fingerRows.ts'
import {
  ComparedLookupPaths,
  HopArrow,
  RingCaptions,
  RingMeasurementArcs,
  RingReplicas,
  RingSector,
} from './RingAnnotations.tsx'
import styles from './RingFigure.module.css'
import { AnimatedKeyTransfer, AnimatedRingPath } from './ringAnimations.tsx'

interface RingFigureProps {
  marks: ChordRingShapes
  /** The node that the user has selected. It gets a thick second circle. */
  chosen?: DhtId | undefined
  /** The node that runs the current step. It gets a thin second circle. */
  running?: DhtId | undefined
  /** Content drawn on top of the key ranges, but below the keys, pointers and nodes. */
  beneath?: ReactNode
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
  onPointAtFingers,
}: RingFigureProps) {
  const { scene, nodes, names, newcomer, pointers, fingers, keyTransfer, interval, measurements } = marks
  const { layout } = scene
  const { zoom } = layout
  // A step that changes no state has no phase for changes, so its sector opens while the message leaves.
  const sectorPhase = pointers.some(({ tone }) => tone === 'new') ? 'changing' : 'settingOut'
  // A large node would hide a key beside it, and a key would hide a node that is only a dot. The target of a lookup
  // matters more than such a node.
  const hasLargeNodes = nodes.every(({ hasLabelInside }) => hasLabelInside)
  const drawKeys = (isOnTop: boolean) => (
    <Keys keys={marks.keys.filter(({ tone }) => isOnTop === (hasLargeNodes || tone === 'target'))} layout={layout} />
  )
  return (
    <>
      <EnlargedArrowHeads zoom={zoom} />
      <Dial scene={scene} />
      <Arcs arcs={marks.arcs} layout={layout} />
      {interval && <RingSector interval={interval} layout={layout} phase={sectorPhase} />}
      {beneath}
      {measurements && <RingMeasurementArcs measurements={measurements} layout={layout} />}
      <Fingers fingers={fingers} zoom={zoom} isJump={hasFingerRuler(measurements)} onPoint={onPointAtFingers} />
      <Pointers pointers={pointers} zoom={zoom} />
      <Route route={marks.route} zoom={zoom} />
      <ComparedLookupPaths paths={marks.paths ?? []} zoom={zoom} />
      {drawKeys(false)}
      <RingReplicas replicas={marks.replicas ?? []} zoom={zoom * (marks.replicaScale ?? 1)} />
      {keyTransfer && <AnimatedKeyTransfer handover={keyTransfer} layout={layout} />}
      <Names names={names} zoom={zoom} />
      {newcomer && <Newcomer mark={newcomer} zoom={zoom} />}
      <g>
        {nodes.map((node) => (
          <Node key={node.id} node={node} isChosen={node.id === chosen} isRunning={node.id === running} zoom={zoom} />
        ))}
      </g>
      {drawKeys(true)}
      <RingCaptions captions={marks.captions ?? []} zoom={zoom} />
    </>
  )
})

/** The props of a component that draws one list of the ring's shapes. */
type ShapeListProps<List extends keyof ChordRingShapes> = Pick<ChordRingShapes, List> & { zoom: number }

const Dial = memo(function Dial({ scene: { layout, pieces, usesCanvas } }: { scene: RingViewport }) {
  const { centre, radius, zoom } = layout
  return (
    <g>
      {!usesCanvas && (
        <CircleAtPoint className={styles.track} at={centre} r={radius} strokeWidth={KEY_RANGE_BAND_WIDTH * zoom} />
      )}
      <path className={styles.ticks} d={layOutRingTicks(layout, pieces).path} strokeWidth={1.25 * zoom} />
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

/** The size of a key's diamond, relative to a key that the step is not about. */
const KEY_SCALE = { faint: 1, plain: 1.35, inFlight: 1.1, unavailable: 1.1, target: 1.9 } as const

const Keys = memo(function Keys({ keys, layout }: { keys: readonly RingKeyShape[]; layout: RingLayout }) {
  const radius = keyDiamondRadius(keys.length, layout)
  return (
    <g className={styles.keys}>
      {keys.map(({ key, at, tone }) =>
        tone === 'identifier' ? (
          <CircleAtPoint key={key} className={styles.bare} at={at} r={0.8 * radius} data-bare={key}>
            <title>{`Identifier ${key} is the target of the lookup. No key is stored there.`}</title>
          </CircleAtPoint>
        ) : (
          <path key={key} data-key={key} data-emphasis={tone} d={createDiamondSvgPath(at, radius * KEY_SCALE[tone])}>
            <title>{`Key ${key}`}</title>
          </path>
        ),
      )}
    </g>
  )
})

/** The stroke width of a pointer or a finger, in pixels before zoom. */
const ARROW_WIDTH = {
  plain: 1.75,
  new: 2.5,
  wrong: 2.5,
  test: 2.5,
  selected: 2.5,
  old: 1.5,
  background: 1.5,
  faint: 1.25,
}

const ARROWHEADS = {
  plain: 'finger',
  new: 'changed',
  wrong: 'wrong',
  test: 'message',
  selected: 'successor',
  old: 'old',
  background: 'route',
  faint: 'pale',
} as const

const Pointers = memo(function Pointers({ pointers, zoom }: ShapeListProps<'pointers'>) {
  return pointers.map(({ name, kind, tone, from, to, path, swing }) => {
    const head = tone === 'plain' ? kind : tone === 'new' && kind === 'predecessor' ? 'new' : ARROWHEADS[tone]
    return (
      <g key={name}>
        {tone === 'new' && <AnimatedRingPath className={styles.glow} d={path} draw={swing} strokeWidth={10 * zoom} />}
        <AnimatedRingPath
          className={`${styles.arrow} ${styles[kind]}`}
          d={path}
          draw={swing}
          strokeWidth={ARROW_WIDTH[tone] * zoom}
          markerEnd={getArrowHeadUrl(head, zoom)}
          data-pointer={`${kind} ${from} ${to}`}
          data-tone={tone}
        />
      </g>
    )
  })
})

function Fingers({
  fingers,
  zoom,
  isJump,
  onPoint,
}: ShapeListProps<'fingers'> & { isJump: boolean; onPoint: RingFigureProps['onPointAtFingers'] }) {
  return fingers.map(({ from, to, label, range, curve, tone }) => {
    const d = curveToSvgPath(curve)
    const grow = tone === 'new' ? (t: number) => curveToSvgPath(curveSection(curve, 0, t)) : undefined
    return (
      <g key={`${to} ${label}`}>
        <AnimatedRingPath
          className={styles.arrow}
          d={d}
          draw={grow}
          strokeWidth={ARROW_WIDTH[tone] * zoom}
          markerEnd={getArrowHeadUrl(isJump && tone === 'new' ? 'jump' : ARROWHEADS[tone], zoom)}
          data-finger={`${from} ${to}`}
          data-tone={tone}
        />
        <path
          className={styles.lineTarget}
          d={d}
          strokeWidth={14 * zoom}
          onPointerEnter={() => onPoint?.(range)}
          onPointerLeave={({ pointerType }) => pointerType !== 'touch' && onPoint?.(undefined)}
        />
      </g>
    )
  })
}

/** Past hops are lighter than the message in flight. The hops of a join or a finger lookup have no number. */
const Route = memo(function Route({ route, zoom }: ShapeListProps<'route'>) {
  return route.map(({ name, curve, hop, isScallop, label }, i) => (
    <g key={name} opacity={hop === undefined && !label ? 0.4 : 0.68} data-hop={name}>
      <HopArrow
        curve={curve}
        width={(hop === undefined || isScallop ? 1.75 : 3.5) * zoom}
        hasHead={!(isScallop && route[i + 1]?.isScallop)}
      />
    </g>
  ))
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
  return Math.max(radius * 0.81, 13 * Math.max(1, zoom))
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

interface NodeProps {
  node: RingNodeShape
  isChosen: boolean
  isRunning: boolean
  zoom: number
}

const Node = memo(
  function Node({ node, isChosen, isRunning, zoom }: NodeProps) {
    const { id, at, radius, labelAt, hasLabelInside, status } = node
    const isActive = node.active || node.selected
    const badge = hasLabelInside ? { x: 0.78 * radius, y: -0.78 * radius } : ORIGIN_POINT
    const badgeRadius = hasLabelInside ? 0.45 * radius : radius
    return (
      <g
        className={`${styles.node} ${styles[status]} ${isActive ? styles.active : hasLabelInside ? styles.idle : ''}`}
        transform={`translate(${at.x} ${at.y})`}
        data-node={id}
        data-standing={status}
      >
        <circle className={styles.target} r={Math.max(radius + 4, 13)} />
        {(isChosen || isRunning) && (
          <circle
            className={isChosen ? styles.halo : styles.running}
            r={radius + 4.5 * zoom}
            strokeWidth={(isChosen ? 2.5 : 1.25) * zoom}
          />
        )}
        <circle
          className={styles.disc}
          r={radius}
          strokeWidth={(isActive || status !== 'member' ? 2.25 : 1.25) * zoom}
        />
        {status === 'down' && (
          <g className={styles.crashBadge} strokeWidth={1.6 * zoom} data-crash-mark>
            <CircleAtPoint at={badge} r={badgeRadius} />
            <path d={createCrossMarkSvgPath(badge, 0.36 * badgeRadius)} />
          </g>
        )}
        {(hasLabelInside || labelAt) && (
          <TextAtPoint
            className={`${styles.nodeLabel} ${labelAt ? styles.beside : ''}`}
            at={labelAt ? { x: labelAt.x - at.x, y: labelAt.y - at.y } : ORIGIN_POINT}
            fontSize={labelAt ? 15 * zoom : labelFontSize(radius, zoom)}
          >
            {id}
          </TextAtPoint>
        )}
      </g>
    )
  },
  (a, b) =>
    a.zoom === b.zoom && a.isChosen === b.isChosen && a.isRunning === b.isRunning && isSameNodeShape(a.node, b.node),
)
