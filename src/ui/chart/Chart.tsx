import { type KeyboardEvent, type PointerEvent, useMemo, useRef, useState } from 'react'
import { pointIn } from '../pointIn.ts'
import { textWidth } from '../timeline/measureText.ts'
import { useFonts } from '../timeline/useFonts.ts'
import { useSize } from '../useSize.ts'
import styles from './Chart.module.css'
import { Drawing } from './Drawing.tsx'
import { layOut } from './layout.ts'
import { PAGE } from './palette.ts'
import { describe, type Picture, valueText } from './picture.ts'
import type { Layout } from './placed.ts'
import { keyedReading, nearestReading, type Reading, readingsOf, readingText } from './probe.ts'

/** A chart at least this wide uses a larger font, so that it is readable from the back of a lecture hall. */
const WIDE_px = 940

/** An x value that the user selects on the chart by dragging or with the arrow keys. */
export interface Choice {
  /** The selected value. Must be the x of a point on a curve. */
  readonly x: number
  choose(x: number): void
}

/**
 * A chart that fills the available width. The user inspects or selects values with the pointer or the arrow keys.
 *
 * @param height The height in pixels.
 * @param small Uses the compact style for the sidebar.
 */
export function Chart({
  chart,
  height,
  small = false,
  choice,
}: {
  chart: Picture
  height: number
  small?: boolean
  choice?: Choice | undefined
}) {
  const box = useRef<HTMLDivElement>(null)
  const width = useSize(box)?.width || 640
  const fonts = useFonts()
  const fontSize = !small && width >= WIDE_px ? 15 : 13
  const layout = useMemo(
    () =>
      layOut(chart, {
        width,
        height,
        fontSize,
        small,
        measure: (text) => textWidth(text, `600 ${fontSize}px Inter`, fonts),
      }),
    [chart, width, height, fontSize, small, fonts],
  )
  return (
    <div ref={box} className={styles.chart} style={{ height }}>
      <svg width={width} height={height} role="img" aria-label={describe(chart)}>
        <Drawing chart={chart} layout={layout} fontSize={fontSize} small={small} palette={PAGE} />
      </svg>
      <Probe chart={chart} layout={layout} width={width} choice={choice} />
    </div>
  )
}

/** Shows a vertical line at the nearest data point and a tooltip with the values of the curves there. */
function Probe({
  chart,
  layout,
  width,
  choice,
}: {
  chart: Picture
  layout: Layout
  width: number
  choice: Choice | undefined
}) {
  const [at, setAt] = useState<number>()
  const readings = useMemo(() => readingsOf(chart), [chart])
  const { area, x } = layout
  if (readings.length === 0) return null
  // Clamp the index, because the chart may have fewer points than when the index was set.
  const index = choice ? nearestReading(readings, x.at(choice.x), x.at) : Math.min(at ?? 0, readings.length - 1)
  const reading = readings[index] as Reading
  const place = x.at(reading.x)

  const go = (to: number) => {
    if (choice) choice.choose((readings[to] as Reading).x)
    else setAt(to)
  }
  const point = (event: PointerEvent<HTMLElement>) => {
    if (choice && event.buttons === 0) return
    go(nearestReading(readings, pointIn(event).x + area.left, x.at))
  }
  const press = (event: KeyboardEvent) => {
    const to = keyedReading(event.key, index, readings.length)
    if (to === undefined || event.ctrlKey || event.altKey || event.metaKey) return
    event.preventDefault()
    go(to)
  }
  return (
    <>
      <div
        className={styles.probe}
        style={{
          left: area.left,
          top: area.top,
          width: Math.max(0, area.right - area.left),
          height: Math.max(0, area.bottom - area.top),
        }}
        role="slider"
        tabIndex={0}
        aria-label={`Values of ${chart.title}`}
        aria-valuemin={0}
        aria-valuemax={readings.length - 1}
        aria-valuenow={index}
        aria-valuetext={readingText(chart, reading)}
        onPointerMove={point}
        onPointerDown={point}
        onPointerLeave={() => setAt(undefined)}
        onFocus={() => setAt((old) => old ?? 0)}
        onBlur={() => setAt(undefined)}
        onKeyDown={press}
      />
      {at !== undefined && !choice && (
        <>
          <div
            className={styles.hair}
            style={{ left: place, top: area.top, height: Math.max(0, area.bottom - area.top) }}
          />
          <dl
            className={styles.tip}
            style={
              place < width / 2 ? { left: place + 12, top: area.top } : { right: width - place + 12, top: area.top }
            }
          >
            <div>
              <dt>{chart.x.label}</dt>
              <dd>{valueText(chart.x, reading.x)}</dd>
            </div>
            {reading.values.map(({ name, y }) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{valueText(chart.y, y)}</dd>
              </div>
            ))}
          </dl>
        </>
      )}
    </>
  )
}
