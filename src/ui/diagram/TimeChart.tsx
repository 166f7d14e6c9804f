import { sum } from 'd3-array'
import type { CSSProperties } from 'react'
import { columnOfRect, rowOfRect } from '../../scene/graphics/evenDivision.ts'
import { isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { firstTextThatFits } from '../../scene/graphics/firstTextThatFits.ts'
import type { ElementSize } from '../hooks/useElementSize.ts'
import { FigureText } from '../marks/FigureText.tsx'
import { DiagramBox } from './DiagramBox.tsx'
import styles from './diagram.module.css'
import { TimeChartBars } from './TimeChartBars.tsx'
import { createTimeAxis } from './timeAxis.ts'
import {
  countTimeChartSlots,
  sumTimeChartWeights,
  TIME_CHART_FILES_PER_LINE,
  type TimeChartLink,
  type TimeChartPoint,
  type TimeChartRow,
} from './timeChartRows.ts'
import { getTimeChartSpacing } from './timeChartSpacing.ts'

interface TimeChartProps {
  readonly name: string
  readonly size: ElementSize
  readonly rows: readonly TimeChartRow[]
  readonly links?: readonly TimeChartLink[]
  readonly now_s: number
  readonly nowLabel?: string
  /** The axis grows in steps of this length, so that similar runs share a scale and the axis does not reveal the end. */
  readonly axisStep_s: number
  /** If set, the axis shortens a long period between two of these times. */
  readonly events_s?: readonly number[] | undefined
  /** A labeled moment, such as the barrier of a job. */
  readonly marker?: { readonly time_s: number; readonly label: string } | undefined
  /** Explains an abbreviation in the labels. */
  readonly legend?: string | undefined
}

const MAX_ROW_HEIGHT = 100

/** Draws rows of bars on a time axis. Unlike the timeline, it draws time to scale by default. */
export function TimeChart({
  name,
  size,
  rows,
  links = [],
  now_s,
  nowLabel = 'Now',
  axisStep_s,
  events_s,
  marker,
  legend,
}: TimeChartProps) {
  const isNarrow = isNarrowBox(size)
  const hasDisks = rows.some(({ files }) => files)
  const { isLow, margin, fontSize, nowY, labelY, top, axisHeight } = getTimeChartSpacing(size)
  const [nameWidth, diskWidth] = hasDisks
    ? isNarrow
      ? [50, 86]
      : [6.2 * fontSize, 13 * fontSize]
    : [isNarrow ? 84 : 9 * fontSize, 0]
  const smallFontSize = Math.max(13, fontSize - 2)
  const [diskX, axisX] = [margin + nameWidth + 6, margin + nameWidth + diskWidth + (hasDisks ? 32 : 12)]
  const height = Math.min(
    size.height - top - 1.8 * axisHeight,
    sum(rows, ({ minSlots = 1 }) => minSlots * MAX_ROW_HEIGHT),
  )
  const area = { x: margin, y: top, width: size.width - 2 * margin, height }
  const [bottom, axisY] = [top + height + 4, top + height + axisHeight]
  const axis_s = axisStep_s * Math.max(1, Math.ceil(now_s / axisStep_s))
  const axis = createTimeAxis(axis_s, events_s)
  const xAt = (time_s: number) => axisX + (size.width - margin - axisX) * axis.fractionAt(time_s)
  const gap = rows.length > (isLow ? 4 : 7) ? 4 : rows.length > 2 ? 10 : 24
  const unit = (height - gap * (rows.length - 1)) / sumTimeChartWeights(rows)
  const rowAt = (i: number) => ({
    ...area,
    y: area.y + unit * sumTimeChartWeights(rows.slice(0, i)) + gap * i,
    height: unit * (rows[i]?.weight ?? 1),
  })
  const laneAt = (i: number, slot: number) => rowOfRect(rowAt(i), countTimeChartSlots(rows[i] as TimeChartRow), 3, slot)
  const pointAt = ({ row, slot, time_s, level }: TimeChartPoint) => {
    const lane = laneAt(row, slot)
    return { x: xAt(time_s), y: lane.y + level * lane.height }
  }
  const drawLink = ({ from, to, sent_s, colors }: TimeChartLink, i: number) => {
    const [a, b] = [pointAt(from), pointAt(to)]
    // An order enters a bar from above, or else from the left.
    const turn = to.level === 0 ? `V${b.y}` : `h-20V${b.y}H${b.x}`
    if (sent_s === undefined) return <path key={i} className={styles.order} d={`M${a.x} ${a.y}${turn}`} />
    const bendX = (xAt(sent_s) + b.x) / 2
    const d = `M${a.x} ${a.y}H${xAt(sent_s)}C${bendX} ${a.y} ${bendX} ${b.y} ${b.x} ${b.y}`
    return <path key={i} className={styles.transfer} style={colors as CSSProperties} d={d} />
  }
  return (
    <g className={`${styles.diagram} ${styles.timeChart}`} data-diagram={name} data-key-object>
      {rows.map(({ node }, i) => (
        <rect
          key={i}
          className={styles.track}
          {...rowAt(i)}
          x={axisX}
          width={xAt(axis_s) - axisX}
          rx={4}
          data-node={node}
        />
      ))}
      {marker && (
        <g className={styles.marker}>
          {/* The line skips the first row, where it would cross the master's labels. */}
          <path d={`M${xAt(marker.time_s)} ${labelY - 8}V${top}m0 ${rowAt(0).height}V${bottom}`} />
          <FigureText
            x={xAt(marker.time_s) - 8}
            y={labelY}
            anchor="end"
            size={fontSize}
            tone="strong"
            text={marker.label}
          />
        </g>
      )}
      <path
        className={styles.now}
        d={`M${xAt(now_s)} ${labelY + (marker && marker.time_s > now_s ? 10 : -8)}V${bottom}`}
      />
      {links.map(drawLink)}
      {rows.map(({ node, titles, subtitles = [], look = 'plain', colors, bars, files = [], heartbeats_s }, i) => {
        const row = rowAt(i)
        const subtitle = row.height > 2.7 * fontSize && firstTextThatFits(subtitles, nameWidth, fontSize)
        const [nameX, middle] = [row.x + nameWidth / 2, row.y + row.height / 2]
        const offset = subtitle ? 0.55 * fontSize : 0
        return (
          <g key={i} data-node={node} style={colors as CSSProperties}>
            <DiagramBox box={{ ...row, width: nameWidth }} radius={8} look={look} />
            <FigureText
              x={nameX}
              y={middle - offset}
              anchor="middle"
              size={fontSize}
              tone="strong"
              text={firstTextThatFits(titles, nameWidth - 4, fontSize) ?? titles.at(-1) ?? ''}
            />
            <FigureText
              x={nameX}
              y={middle + offset}
              anchor="middle"
              size={smallFontSize}
              tone="muted"
              weight={500}
              text={subtitle || ''}
            />
            {files.slice(0, row.height > 34 ? 2 : 1).map((line, lineIndex, lines) =>
              line.map(({ look, labels, colors }, k) => {
                const disk = rowOfRect({ ...row, x: diskX, width: diskWidth }, lines.length, 4, lineIndex)
                const box = columnOfRect(disk, Math.max(TIME_CHART_FILES_PER_LINE, line.length), 4, k)
                const label = firstTextThatFits(labels, box.width, smallFontSize)
                return (
                  <g key={k} style={colors as CSSProperties}>
                    <DiagramBox {...{ box, look, label }} radius={2} fontSize={smallFontSize} />
                  </g>
                )
              }),
            )}
            <TimeChartBars {...{ bars, xAt, now_s, fontSize }} laneAt={(slot) => laneAt(i, slot)} right={size.width} />
            {heartbeats_s?.map((time_s) => (
              <circle key={time_s} className={styles.heartbeat} cx={xAt(time_s)} cy={row.y + row.height} r={3} />
            ))}
          </g>
        )
      })}
      {hasDisks && <FigureText x={diskX} y={labelY} size={fontSize} tone="muted" weight={500} text="Local disk" />}
      {rows.some((row) => row.heartbeats_s?.length) && (
        <FigureText x={margin} y={nowY} size={fontSize} tone="message" weight={700} text="● Heartbeat" />
      )}
      {legend && <FigureText x={margin} y={axisY} size={fontSize} text={legend} />}
      {axis.shortened && (
        <path
          className={styles.axisBreak}
          d={axisBreakPath(xAt(axis.shortened.from_s), xAt(axis.shortened.to_s), bottom + 6)}
        />
      )}
      {axis.labels.map(({ time_s, text }) => (
        <FigureText
          key={time_s}
          x={xAt(time_s)}
          y={axisY}
          anchor="middle"
          size={fontSize}
          tone="muted"
          weight={500}
          text={text}
        />
      ))}
      <FigureText
        x={xAt(now_s)}
        y={nowY}
        anchor={now_s > 0.7 * axis_s ? 'end' : 'middle'}
        size={1.2 * fontSize}
        tone="strong"
        text={`${nowLabel}: ${now_s.toFixed(1)} s`}
      />
    </g>
  )
}

function axisBreakPath(left: number, right: number, y: number): string {
  const count = Math.max(1, Math.round((right - left) / 12))
  const dx = (right - left) / count / 2
  return `M${left} ${y}${`l${dx} -6l${dx} 6`.repeat(count)}`
}
