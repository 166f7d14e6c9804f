import { sort, sum } from 'd3-array'
import type { ComparedDhtName } from '../../../../experiments/overlays/dhtAdapters.ts'
import type { DhtLookupRun } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import type { Size } from '../../../../scene/graphics/figureSpace.ts'
import {
  type BezierCurve,
  curveSection,
  curveToSvgPath,
  distance,
  pointOnCurve,
  rectCenteredAt,
} from '../../../../scene/graphics/geometry.ts'
import { paintLine, paintShape } from '../../../../scene/graphics/tones.ts'
import { FigureArrow } from '../../../../ui/marks/FigureArrow.tsx'
import { FigureText, SmallFigureText } from '../../../../ui/marks/FigureText.tsx'
import { OVERLAY_PAINTS } from '../../components/overlayMarks.tsx'
import { layOutCanDiagram } from './layout/canDiagram.ts'
import { layOutChordDiagram } from './layout/chordDiagram.ts'
import type { DhtDiagramArrow, DhtDiagramLayoutFunction, DhtPillShapedLabel } from './layout/diagramLayout.ts'
import { layOutKademliaDiagram } from './layout/kademliaDiagram.ts'
import { layOutPrefixRoutingDiagram } from './layout/prefixDiagram.ts'

const LAYOUT_BY_DHT: Readonly<Record<ComparedDhtName, DhtDiagramLayoutFunction>> = {
  chord: layOutChordDiagram,
  can: layOutCanDiagram,
  pastry: layOutPrefixRoutingDiagram,
  tapestry: layOutPrefixRoutingDiagram,
  kademlia: layOutKademliaDiagram,
}

const SHAPE_PAINTS = {
  band: { stroke: 'var(--band-a)', strokeWidth: 10 },
  line: paintLine('faint'),
  mesh: paintLine('background', 0.75),
  cell: paintShape('background'),
  chosen: paintShape('plain', 1.5),
  owned: paintShape('key', 1.25),
  keyWay: paintLine('key', 2.25),
  key: OVERLAY_PAINTS.stored,
  dot: paintShape('muted', 1.5),
  vacant: { ...OVERLAY_PAINTS.vacant, opacity: 0.4 },
  cross: paintLine('failed', 1.75),
}
const LABEL_STYLES = {
  plain: { size: 13 },
  failed: { size: 13, tone: 'failed', textDecoration: 'line-through' },
  digit: { font: 'code' },
  keyDigit: { font: 'code', tone: 'key', weight: 700 },
} as const
/** In networks up to this size, there is space to label every node. */
const MAX_LABELED_NODES = 16

interface DhtDiagramProps {
  lookup: DhtLookupRun
  step: number
  size: Size
  isNamed?: boolean
}

/**
 * Draws the lookup in one DHT at a step. Earlier hops are gray, the current hop is colored, and later hops are pale.
 */
export function DhtDiagram({
  lookup,
  step,
  size,
  isNamed = lookup.workload.nodes <= MAX_LABELED_NODES,
}: DhtDiagramProps) {
  const { shapes, arrows, words, pills } = LAYOUT_BY_DHT[lookup.name](lookup, step, size, isNamed)
  const drawingOrder = ({ leg }: DhtDiagramArrow) => (leg.step === step ? 2 : Number(leg.step < step))
  return (
    <g fill="none" textAnchor="middle" strokeLinejoin="round">
      {shapes.map(({ kind, path }, i) => (
        <path key={i} d={path} {...SHAPE_PAINTS[kind]} />
      ))}
      {sort(arrows, drawingOrder).map((arrow) => (
        <HopArrow key={`${arrow.leg.step} ${arrow.leg.to}`} arrow={arrow} step={step} />
      ))}
      {words.map(({ kind, text, at, anchor }, i) => (
        <FigureText key={i} {...at} text={text} anchor={anchor} {...LABEL_STYLES[kind]} />
      ))}
      {pills.map((pill, i) => (
        <NodePill key={i} pill={pill} lookup={lookup} step={step} />
      ))}
    </g>
  )
}

function HopArrow({ arrow: { leg, curves }, step }: { arrow: DhtDiagramArrow; step: number }) {
  const d = curves.map(curveToSvgPath).join('')
  const length = sum(curves, (curve) => 2 * distance(curve.from, pointOnCurve(curve, 0.5)))
  const head = length > 24 && !leg.isUnanswered ? 'solid' : 'none'
  if (leg.step > step) return leg.isUnanswered ? null : <FigureArrow path={d} head={head} tone="faint" width={1.25} />
  if (leg.step < step)
    return leg.isUnanswered ? (
      <path d={d} {...paintLine('failed')} strokeDasharray="3 3" />
    ) : (
      <FigureArrow path={d} head={head} tone="muted" width={1.75} />
    )
  const tone = leg.isUnanswered ? 'failed' : 'message'
  const behind = curveToSvgPath(curveSection(curves[0] as BezierCurve, 0, curves.length > 1 ? 1 : 0.45))
  return (
    <g {...paintLine(tone, 2.25)} strokeLinecap="round" data-to={leg.to}>
      <FigureArrow path={d} head={head} tone={tone} width={2.25} line="dotted" />
      <path d={behind} pathLength={1} strokeDasharray="1 2" data-travels="tail" />
      {/* A dash of length zero renders as a dot, which can be animated along the path. */}
      <path
        d={behind}
        pathLength={1}
        strokeDasharray="0 2"
        strokeDashoffset={-0.99}
        strokeWidth={9}
        data-travels="dot"
      />
    </g>
  )
}

function NodePill({ pill, lookup, step }: { pill: DhtPillShapedLabel; lookup: DhtLookupRun; step: number }) {
  const { id, at, width, height } = pill
  const hasFailed = lookup.testbed.failed.has(id)
  const isAnswer = step >= lookup.end && id === lookup.owner
  const paint = paintShape(
    hasFailed ? 'failed' : isAnswer ? 'key' : 'strong',
    id === lookup.from || isAnswer ? 2.25 : 1.25,
  )
  return (
    <>
      <rect {...rectCenteredAt(at, width, height)} rx={height / 2} {...paint} />
      <SmallFigureText {...at} text={id} tone="strong" {...(hasFailed && LABEL_STYLES.failed)} />
    </>
  )
}
