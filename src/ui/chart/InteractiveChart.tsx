import { type KeyboardEvent, type PointerEvent, useMemo, useRef, useState } from 'react'
import { measureTextWidth } from '../dom/measureText.ts'
import { getPointerPosition } from '../dom/pointerPosition.ts'
import { useElementSize } from '../hooks/useElementSize.ts'
import { useFontsLoaded } from '../hooks/useFontsLoaded.ts'
import { ChartSvg } from './ChartSvg.tsx'
import { type ChartAxis, type ChartModel, describeChart, formatAxisValue } from './chartModel.ts'
import styles from './InteractiveChart.module.css'
import { layOutChart } from './layOutChart.ts'
import type { ChartLayout } from './layoutTypes.ts'
import { CURRENT_THEME_CHART_PALETTE } from './palette.ts'
import {
  type ChartValuesAtX,
  findIndexOfNearestX,
  formatChartValuesAtX,
  getChartValuesByX,
  pointIndexAfterKeyPress,
} from './readings.ts'

/** A chart at least this wide uses a larger font, so that it is readable from the back of a lecture hall. */
const LARGE_FONT_MIN_WIDTH_px = 940

/** An x value that the user selects on the chart by dragging or with the arrow keys. */
export interface ChartXSelection {
  /** The selected value. Must be the x of a point on a curve. */
  readonly x: number
  choose(x: number): void
}

interface InteractiveChartProps {
  chart: ChartModel
  height: number
  small?: boolean
  choice?: ChartXSelection
}

/**
 * A chart that fills the available width. The user inspects or selects values with the pointer or the arrow keys.
 *
 * @param height The height in pixels.
 * @param small Uses the compact style for the sidebar.
 */
export function InteractiveChart({ chart, height, small = false, choice }: InteractiveChartProps) {
  const box = useRef<HTMLDivElement>(null)
  const width = useElementSize(box)?.width || 640
  const fonts = useFontsLoaded()
  const fontSize = !small && width >= LARGE_FONT_MIN_WIDTH_px ? 15 : 13
  const layout = useMemo(
    () =>
      layOutChart(chart, {
        width,
        height,
        fontSize,
        small,
        measure: (text) => measureTextWidth(text, `600 ${fontSize}px Inter`, fonts),
      }),
    [chart, width, height, fontSize, small, fonts],
  )
  return (
    <div ref={box} className={styles.chart} style={{ height }}>
      <svg width={width} height={height} role="img" aria-label={describeChart(chart)}>
        <ChartSvg chart={chart} layout={layout} palette={CURRENT_THEME_CHART_PALETTE} />
      </svg>
      <ChartCrosshair chart={chart} layout={layout} width={width} choice={choice} />
    </div>
  )
}

interface ChartCrosshairProps extends Pick<InteractiveChartProps, 'chart' | 'choice'> {
  layout: ChartLayout
  width: number
}

/** Shows a vertical line at the nearest data point and a tooltip with the values of the curves there. */
function ChartCrosshair({ chart, layout, width, choice }: ChartCrosshairProps) {
  const [at, setAt] = useState<number>()
  const readings = useMemo(() => getChartValuesByX(chart), [chart])
  const { area, x } = layout
  if (readings.length === 0) return null
  // Clamp the index, because the chart may have fewer points than when the index was set.
  const index = choice ? findIndexOfNearestX(readings, x.at(choice.x), x.at) : Math.min(at ?? 0, readings.length - 1)
  const reading = readings[index] as ChartValuesAtX
  const crosshairX = x.at(reading.x)
  const fullHeight = { top: area.top, height: Math.max(0, area.bottom - area.top) }
  const tipSide = crosshairX < width / 2 ? { left: crosshairX + 12 } : { right: width - crosshairX + 12 }

  const tipRow = (name: string, axis: ChartAxis, value: number) => (
    <div key={name}>
      <dt>{name}</dt>
      <dd>{formatAxisValue(axis, value)}</dd>
    </div>
  )

  const selectReading = (to: number) => {
    if (choice) choice.choose((readings[to] as ChartValuesAtX).x)
    else setAt(to)
  }
  const handlePointer = (event: PointerEvent<HTMLElement>) => {
    if (choice && event.buttons === 0) return
    selectReading(findIndexOfNearestX(readings, getPointerPosition(event).x + area.left, x.at))
  }
  const handleKeyDown = (event: KeyboardEvent) => {
    const to = pointIndexAfterKeyPress(event.key, index, readings.length)
    if (to === undefined || event.ctrlKey || event.altKey || event.metaKey) return
    event.preventDefault()
    selectReading(to)
  }
  return (
    <>
      <div
        className={styles.probe}
        style={{ left: area.left, ...fullHeight, width: Math.max(0, area.right - area.left) }}
        role="slider"
        tabIndex={0}
        aria-label={`Values of ${chart.title}`}
        aria-valuemin={0}
        aria-valuemax={readings.length - 1}
        aria-valuenow={index}
        aria-valuetext={formatChartValuesAtX(chart, reading)}
        onPointerMove={handlePointer}
        onPointerDown={handlePointer}
        onPointerLeave={() => setAt(undefined)}
        onFocus={() => setAt((old) => old ?? 0)}
        onBlur={() => setAt(undefined)}
        onKeyDown={handleKeyDown}
      />
      {at !== undefined && !choice && (
        <>
          <div className={styles.hair} style={{ left: crosshairX, ...fullHeight }} />
          <dl className={styles.tip} style={{ ...tipSide, top: area.top }}>
            {tipRow(chart.x.label, chart.x, reading.x)}
            {reading.values.map(({ name, y }) => tipRow(name, chart.y, y))}
          </dl>
        </>
      )}
    </>
  )
}
