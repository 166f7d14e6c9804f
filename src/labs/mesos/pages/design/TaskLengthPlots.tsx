import { useState } from 'react'
import { MESOS_DESIGN_SLIDER_RANGES } from '../../../../page-models/mesos/design/urlState.ts'
import { getRunWithTaskLength, MESOS_WAITING_GOALS } from '../../../../page-models/mesos/design/waitingRuns.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { FigureText } from '../../../../ui/marks/FigureText.tsx'
import { MESOS_TITLE } from '../../components/figureParts.tsx'
import { PANEL_PAINT } from './panel.tsx'

const PLOTS = [
  { field: 'wait_s', isMet: 'isWaitShort', title: 'Pregel’s wait', unit: ' s', axis: [0, 60], best: 0 },
  {
    field: 'utilizationPercent',
    isMet: 'isUtilizationHigh',
    title: 'Utilization',
    unit: '%',
    axis: [70, 100],
    best: 100,
  },
] as const

/** Plots both sides of the trade-off against the task length, with a point for each length that the user has tried. */
export function TaskLengthPlots({ length_s, box }: { length_s: number; box: PixelRect }) {
  const [tried, setTried] = useState([length_s])
  if (!tried.includes(length_s)) setTried([...tried, length_s])
  const [left, right] = [box.x + 50, box.x + box.width - 16]
  const xOf = (value: number) => left + ((right - left) * value) / MESOS_DESIGN_SLIDER_RANGES.length_s.max
  const resultsAt = (value: number) => getRunWithTaskLength(value).results
  const pitch = (box.height - 50) / PLOTS.length
  const axisY = box.y + PLOTS.length * pitch
  return (
    <>
      {PLOTS.map(({ field, isMet, title, unit, axis: [min, max], best }, i) => {
        const [top, bottom] = [box.y + i * pitch + 46, box.y + (i + 1) * pitch]
        const yOf = (value: number) => bottom - ((bottom - top) * (value - min)) / (max - min)
        const goal = MESOS_WAITING_GOALS[field]
        const band = { y: Math.min(yOf(goal), yOf(best)), height: Math.abs(yOf(goal) - yOf(best)) }
        return (
          <g key={field} data-plot={field}>
            <FigureText
              {...MESOS_TITLE}
              x={left}
              y={top - 20}
              text={`${title}: ${resultsAt(length_s)[field]}${unit}`}
              size={15}
            />
            <rect x={left} width={right - left} {...band} fill="var(--join-tint)" />
            <FigureText
              x={right - 6}
              y={yOf(goal) + (best < goal ? 11 : -11)}
              text="Goal"
              tone="joining"
              anchor="end"
            />
            <path {...PANEL_PAINT.grid} d={`M${left} ${top}V${bottom}H${right}M${xOf(length_s)} ${top}V${bottom}`} />
            {[min, goal, max].map((tick) => (
              <FigureText key={tick} x={left - 8} y={yOf(tick)} text={tick + unit} size={13} anchor="end" />
            ))}
            {tried.map((value) => (
              <circle
                key={value}
                cx={xOf(value)}
                cy={yOf(resultsAt(value)[field])}
                r={value === length_s ? 6.5 : 3.5}
                fill={resultsAt(value)[isMet] ? 'var(--ink)' : 'var(--fail)'}
              />
            ))}
          </g>
        )
      })}
      {[0, 20, 40, 60].map((tick) => (
        <FigureText key={tick} x={xOf(tick)} y={axisY + 16} text={`${tick} s`} size={13} anchor="middle" />
      ))}
      <FigureText x={(left + right) / 2} y={axisY + 36} text="Task lengths that you tried" anchor="middle" />
    </>
  )
}
