import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { measureTextWidth } from '../dom/measureText.ts'
import { serializeSvg } from '../dom/xml.ts'
import { ChartSvg } from './ChartSvg.tsx'
import { type ChartModel, describeChart, formatChartCitations } from './chartModel.ts'
import { layOutChart } from './layOutChart.ts'
import { CHART_FONT_FAMILY, LIGHT_CHART_PALETTE } from './palette.ts'

const WIDTH = 840
const HEIGHT = 420
const FONT_SIZE = 14
const PAD = 24
const TITLE = 44
const SOURCE_LINE = 20

/** Returns a chart as a standalone SVG file, in the light theme, with inline styles and its sources below it. */
export function exportChartSvg(chart: ChartModel): string {
  const sources = formatChartCitations(chart)
  const height = TITLE + HEIGHT + PAD + sources.length * SOURCE_LINE
  const layout = layOutChart(chart, {
    width: WIDTH - 2 * PAD,
    height: HEIGHT,
    fontSize: FONT_SIZE,
    small: false,
    measure: (text) => measureTextWidth(text, `600 ${FONT_SIZE}px Inter`, false),
  })
  // Render into a detached element and serialize it, so that the export uses the same component as the page.
  const container = document.createElement('div')
  const root = createRoot(container)
  flushSync(() =>
    root.render(
      <svg
        xmlns="http://www.w3.org/2000/svg"
        width={WIDTH}
        height={height}
        viewBox={`0 0 ${WIDTH} ${height}`}
        role="img"
      >
        <title>{chart.title}</title>
        <desc>{describeChart(chart)}</desc>
        <rect width={WIDTH} height={height} fill={LIGHT_CHART_PALETTE.paper} />
        <text
          x={PAD}
          y={30}
          fontFamily={CHART_FONT_FAMILY}
          fontSize={17}
          fontWeight={600}
          fill={LIGHT_CHART_PALETTE.ink}
        >
          {chart.title}
        </text>
        <g transform={`translate(${PAD} ${TITLE})`}>
          <ChartSvg chart={chart} layout={layout} palette={LIGHT_CHART_PALETTE} />
        </g>
        {sources.map((text, i) => (
          <text
            key={text}
            x={PAD}
            y={TITLE + HEIGHT + 12 + i * SOURCE_LINE}
            fontFamily={CHART_FONT_FAMILY}
            fontSize={13}
            fill={LIGHT_CHART_PALETTE.quiet}
          >
            {text}
          </text>
        ))}
      </svg>,
    ),
  )
  const text = serializeSvg(container.firstElementChild as Element)
  root.unmount()
  return text
}
