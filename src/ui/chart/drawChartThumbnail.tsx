import type { ReactNode } from 'react'
import { estimateTextWidth } from '../../scene/graphics/fitText.ts'
import type { ElementSize } from '../hooks/useElementSize.ts'
import { ChartSvg } from './ChartSvg.tsx'
import type { ChartModel } from './chartModel.ts'
import { layOutChart } from './layOutChart.ts'
import { CURRENT_THEME_CHART_PALETTE } from './palette.ts'

const FONT_px = 20

/** Draws a chart without tick labels and reference curves, as the thumbnail of a page in a lecture's guided tour. */
export function drawChartThumbnail(fullChart: ChartModel, size: ElementSize): ReactNode {
  const chart = { ...fullChart, curves: fullChart.curves.filter(({ tone }) => tone !== 'reference') }
  const measure = (text: string) => estimateTextWidth(text, FONT_px)
  const { x, y, ...layout } = layOutChart(chart, { ...size, fontSize: FONT_px, small: true, measure })
  // A thumbnail has no space for tick labels.
  const layoutWithoutTicks = { ...layout, x: { ...x, ticks: [] }, y: { ...y, ticks: [] } }
  return <ChartSvg chart={chart} layout={layoutWithoutTicks} palette={CURRENT_THEME_CHART_PALETTE} />
}
