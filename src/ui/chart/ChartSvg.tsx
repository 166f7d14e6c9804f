import {
  line,
  type SymbolType,
  symbol,
  symbolCircle,
  symbolDiamond,
  symbolSquare,
  symbolTriangle,
  symbolWye,
} from 'd3-shape'
import type { Point } from '../../scene/graphics/geometry.ts'
import type { ChartCurve, ChartModel } from './chartModel.ts'
import type { ChartCurveInPixels, ChartLabel, ChartLayout } from './layoutTypes.ts'
import { CHART_FONT_FAMILY, type ChartPalette } from './palette.ts'

const SHAPES: readonly SymbolType[] = [symbolCircle, symbolSquare, symbolTriangle, symbolDiamond, symbolWye]

const DASHES = ['5 6', '2 4', '9 4 2 4'] as const

/** Returns the SVG path of a curve's point marker, centered on (0, 0). */
function getMarkerPath(markerIndex: number): string {
  return symbol(SHAPES[markerIndex % SHAPES.length] as SymbolType, 46)() ?? ''
}

/** Returns the `stroke-dasharray` of a reference curve. */
const getDashPattern = ({ mark }: ChartCurve) => DASHES[mark % DASHES.length]

/** A curve with more points has no markers, because they would hide the line. */
const MAX_MARKERS = 40

interface ChartSvgProps {
  readonly chart: ChartModel
  readonly layout: ChartLayout
  readonly palette: ChartPalette
}

/** Draws a chart as SVG. All styles are attributes, so the chart looks the same in an exported file. */
export function ChartSvg({ chart, layout, palette }: ChartSvgProps) {
  // Reference curves (published or theoretical values) are thin and dashed, and are drawn on top of the measured
  // curves.
  const order = [...layout.curves].sort((a, b) => getZOrder(a.curve) - getZOrder(b.curve))
  return (
    <g fontFamily={CHART_FONT_FAMILY} fontSize={layout.fontSize} strokeLinejoin="round" strokeLinecap="butt">
      <Axes chart={chart} layout={layout} palette={palette} />
      {order.map((placed) => (
        <CurveShape key={placed.curve.name} placed={placed} layout={layout} palette={palette} />
      ))}
      {layout.labels.map((label) => (
        <CurveLabel key={label.curve.name} label={label} palette={palette} />
      ))}
    </g>
  )
}

/** The drawing order, from back to front: bars, lines of earlier runs, current lines, reference lines. */
function getZOrder({ shape, pale, tone }: ChartCurve): number {
  if (shape === 'bars') return 0
  return pale ? 1 : tone === 'reference' ? 3 : 2
}

function Axes({ chart, layout: { area, titleY, x, y, fontSize, small }, palette }: ChartSvgProps) {
  const { left, right, top, bottom } = area
  return (
    <g fill={palette.quiet}>
      {y.ticks.map(({ value, text }) => (
        <g key={value}>
          <line x1={left} x2={right} y1={y.at(value)} y2={y.at(value)} stroke={palette.grid} />
          <text x={left - 8} y={y.at(value)} dy="0.35em" textAnchor="end">
            {text}
          </text>
        </g>
      ))}
      <line x1={left} x2={right} y1={bottom} y2={bottom} stroke={palette.axis} />
      {small && <line x1={left} x2={left} y1={top} y2={bottom} stroke={palette.axis} />}
      {x.ticks.map(({ value, text }) => {
        const at = x.at(value)
        const isAtEdge = small && at >= right
        return (
          <g key={value}>
            {!small && <line x1={at} x2={at} y1={bottom} y2={bottom + 5} stroke={palette.axis} />}
            <text
              x={isAtEdge ? at + 6 : at}
              y={bottom + fontSize + (small ? 4 : 7)}
              textAnchor={isAtEdge ? 'end' : 'middle'}
            >
              {text}
            </text>
          </g>
        )
      })}
      {!small && (
        <>
          <text x={left} y={titleY} fill={palette.ink}>
            {chart.y.label}
          </text>
          <text x={right} y={bottom + fontSize * 2 + 13} textAnchor="end" fill={palette.ink}>
            {chart.x.label}
          </text>
        </>
      )}
    </g>
  )
}

const path = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
)

function CurveShape({ placed, layout, palette }: Omit<ChartSvgProps, 'chart'> & { placed: ChartCurveInPixels }) {
  const { area, small } = layout
  const { curve, points, isVertical, bar } = placed
  const opacity = curve.pale ? 0.45 : undefined
  if (curve.shape === 'bars') {
    return (
      <g opacity={opacity} fill={palette.fill[curve.tone]} data-curve={curve.name}>
        {points.map(({ x, y }) => (
          <rect
            key={x}
            x={x + bar.offset}
            y={Math.min(y, area.bottom)}
            width={bar.width}
            height={Math.max(0, area.bottom - y)}
            // Wide bars are pale, so that lines on top of them stay visible.
            fillOpacity={bar.width > 6 ? 0.3 : 0.7}
            stroke={bar.width > 6 ? palette.line[curve.tone] : undefined}
            strokeWidth={1.5}
          />
        ))}
      </g>
    )
  }
  const stroke = palette.line[curve.tone]
  const isReference = curve.tone === 'reference'
  if (isVertical) {
    const at = points[0]?.x
    return (
      <line
        x1={at}
        x2={at}
        y1={area.top}
        y2={area.bottom}
        stroke={stroke}
        strokeWidth={1.75}
        strokeDasharray={getDashPattern(curve)}
        opacity={opacity}
        data-curve={curve.name}
      />
    )
  }
  return (
    <g opacity={opacity} data-curve={curve.name}>
      <path
        d={path(points) ?? ''}
        fill="none"
        stroke={stroke}
        strokeWidth={isReference || curve.pale || curve.tone === 'plain' ? 1.75 : small ? 2.5 : 3}
        strokeDasharray={isReference ? getDashPattern(curve) : undefined}
      />
      {!small && points.length <= MAX_MARKERS && <PointMarkers curve={curve} points={points} palette={palette} />}
    </g>
  )
}

interface PointMarkersProps {
  curve: ChartCurve
  points: readonly Point[]
  palette: ChartPalette
}

/** Draws the markers of a line. Markers of earlier runs are hollow, and markers of reference curves are transparent. */
function PointMarkers({ curve, points, palette }: PointMarkersProps) {
  const fill = curve.tone === 'reference' ? 'none' : curve.pale ? palette.paper : palette.line[curve.tone]
  return points.map(({ x, y }, i) => (
    <path
      key={i}
      d={getMarkerPath(curve.mark)}
      transform={`translate(${x} ${y})`}
      fill={fill}
      stroke={palette.line[curve.tone]}
      strokeWidth={1.5}
    />
  ))
}

/** Draws a curve's name, with a halo in the background color so that lines do not cross the text. */
function CurveLabel({ label, palette }: { label: ChartLabel; palette: ChartPalette }) {
  const { curve, x, y, anchor, swatchX, markerX } = label
  return (
    <g>
      {swatchX !== undefined && <LegendSwatch curve={curve} x={swatchX} y={y} palette={palette} />}
      {markerX !== undefined && <PointMarkers curve={curve} points={[{ x: markerX, y }]} palette={palette} />}
      <text
        x={x}
        y={y}
        dy="0.35em"
        textAnchor={anchor}
        fill={palette.text[curve.tone]}
        fontWeight={curve.tone === 'now' && !curve.pale ? 600 : 500}
        stroke={palette.paper}
        strokeWidth={4}
        paintOrder="stroke"
      >
        {curve.name}
      </text>
    </g>
  )
}

/** Draws a sample of a curve's style next to its name in the legend. */
function LegendSwatch({ curve, x, y, palette }: { curve: ChartCurve; x: number; y: number; palette: ChartPalette }) {
  if (curve.shape === 'bars') {
    return (
      <rect
        x={x + 6}
        y={y - 6}
        width={12}
        height={12}
        fill={palette.fill[curve.tone]}
        fillOpacity={0.3}
        stroke={palette.line[curve.tone]}
        strokeWidth={1.5}
      />
    )
  }
  return (
    <g opacity={curve.pale ? 0.45 : undefined}>
      <line
        x1={x}
        x2={x + 24}
        y1={y}
        y2={y}
        stroke={palette.line[curve.tone]}
        strokeWidth={1.75}
        strokeDasharray={curve.tone === 'reference' ? getDashPattern(curve) : undefined}
      />
      <PointMarkers curve={curve} points={[{ x: x + 12, y }]} palette={palette} />
    </g>
  )
}
