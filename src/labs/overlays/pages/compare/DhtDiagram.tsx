import { sort, sum } from 'd3-array'
import type { SVGProps } from 'react'
import type { ComparedDhtName } from '../../../../experiments/overlays/dhtAdapters.ts'
import type { DhtLookupRun } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import {
  type BezierCurve,
  curveSection,
  curveToSvgPath,
  distance,
  ORIGIN_POINT,
  pointOnCurve,
  rectCenteredAt,
} from '../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { layOutCanDiagram } from './layout/canDiagram.ts'
import { layOutChordDiagram } from './layout/chordDiagram.ts'
import type {
  DhtDiagramArrow,
  DhtDiagramLabel,
  DhtDiagramLayoutFunction,
  DhtDiagramShape,
  DhtPillShapedLabel,
} from './layout/diagramLayout.ts'
import { layOutKademliaDiagram } from './layout/kademliaDiagram.ts'
import { layOutPrefixRoutingDiagram } from './layout/prefixDiagram.ts'

const LAYOUT_BY_DHT: Readonly<Record<ComparedDhtName, DhtDiagramLayoutFunction>> = {
  chord: layOutChordDiagram,
  can: layOutCanDiagram,
  pastry: layOutPrefixRoutingDiagram,
  tapestry: layOutPrefixRoutingDiagram,
  kademlia: layOutKademliaDiagram,
}

// Styles are SVG attributes instead of classes, because the diagrams also appear in thumbnails, which do not load this
// page's CSS.
const SHAPE_STYLES: Readonly<Record<DhtDiagramShape['kind'], SVGProps<SVGPathElement>>> = {
  band: { stroke: 'var(--band-a)', strokeWidth: 10 },
  line: { stroke: 'var(--line-2)' },
  mesh: { stroke: 'var(--line)', strokeWidth: 0.75 },
  cell: { fill: 'var(--page)', stroke: 'var(--line)' },
  chosen: { fill: 'var(--paper)', stroke: 'var(--ink-2)', strokeWidth: 1.5 },
  owned: { fill: 'var(--key-tint)', stroke: 'var(--key)', strokeWidth: 1.25 },
  keyWay: { stroke: 'var(--key)', strokeWidth: 2.25 },
  key: { fill: 'var(--key)', stroke: 'var(--paper)' },
  dot: { fill: 'var(--node)', stroke: 'var(--ink-3)', strokeWidth: 1.5 },
  vacant: { fill: 'url(#hatch-fail)', opacity: 0.4 },
  cross: { stroke: 'var(--fail)', strokeWidth: 1.75 },
}
const LABEL_STYLES: Readonly<Record<DhtDiagramLabel['kind'], SVGProps<SVGTextElement>>> = {
  plain: { fill: 'var(--ink-2)' },
  failed: { fill: 'var(--fail-ink)', textDecoration: 'line-through' },
  digit: { fill: 'var(--ink-2)', fontFamily: 'var(--font-code)', fontSize: 14 },
  keyDigit: { fill: 'var(--key-ink)', fontFamily: 'var(--font-code)', fontSize: 14, fontWeight: 700 },
}
/** The distance in pixels from the vertical center of a label to its baseline. */
const BASELINE_OFFSET = 4.7
/** In networks up to this size, there is space to label every node. */
const MAX_LABELED_NODES = 16

interface DhtDiagramProps {
  lookup: DhtLookupRun
  step: number
  size: ElementSize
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
    <g fill="none" fontSize={13} textAnchor="middle" strokeLinejoin="round">
      {shapes.map(({ kind, path }, i) => (
        <path key={i} d={path} {...SHAPE_STYLES[kind]} />
      ))}
      {sort(arrows, drawingOrder).map((arrow) => (
        <HopArrow key={`${arrow.leg.step} ${arrow.leg.to}`} arrow={arrow} step={step} />
      ))}
      {words.map(({ kind, text, at, anchor }, i) => (
        <text key={i} x={at.x} y={at.y + BASELINE_OFFSET} textAnchor={anchor} {...LABEL_STYLES[kind]}>
          {text}
        </text>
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
  const head = (name: string) => (length > 24 && !leg.isUnanswered ? `url(#head-${name})` : undefined)
  if (leg.step > step)
    return leg.isUnanswered ? null : <path d={d} stroke="var(--line-2)" strokeWidth={1.25} markerEnd={head('pale')} />
  if (leg.step < step)
    return leg.isUnanswered ? (
      <path d={d} stroke="var(--fail)" strokeDasharray="3 3" />
    ) : (
      <path d={d} stroke="var(--ink-3)" strokeWidth={1.75} markerEnd={head('route')} />
    )
  const behind = curveToSvgPath(curveSection(curves[0] as BezierCurve, 0, curves.length > 1 ? 1 : 0.45))
  return (
    <g
      stroke={leg.isUnanswered ? 'var(--fail)' : 'var(--msg)'}
      strokeWidth={2.25}
      strokeLinecap="round"
      data-to={leg.to}
    >
      <path d={d} strokeDasharray="1 5" markerEnd={head('message')} />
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
  const tone = hasFailed ? 'fail' : isAnswer ? 'key' : undefined
  return (
    <g transform={`translate(${at.x} ${at.y})`}>
      <rect
        {...rectCenteredAt(ORIGIN_POINT, width, height)}
        rx={height / 2}
        fill={tone ? `var(--${tone}-tint)` : 'var(--node)'}
        stroke={`var(--${tone ?? 'ink'})`}
        strokeWidth={id === lookup.from || isAnswer ? 2.25 : 1.25}
      />
      <text y={BASELINE_OFFSET} fontWeight={650} fill="var(--ink)" {...(hasFailed && LABEL_STYLES.failed)}>
        {id}
      </text>
    </g>
  )
}
