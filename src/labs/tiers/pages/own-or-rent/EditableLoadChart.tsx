import { Pencil } from 'lucide-react'
import { type PointerEvent, useState } from 'react'
import type { CapacityPlanCosts } from '../../../../page-models/tiers/own-or-rent/costs.ts'
import {
  LOAD_CHART_MAX_MACHINES,
  type LoadChartPoint,
  type LoadProfile,
  periodOfLoadProfile,
} from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'
import type { ElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { formatMachineCount } from '../../formatMachineCount.ts'
import styles from './EditableLoadChart.module.css'
import { findIdleCapacityLabelCenter } from './idleCardPosition.ts'
import { MachineDemandBars } from './LoadBars.tsx'
import { LoadProfileDrawingArea, machineCountAtPointer } from './LoadProfileDrawingArea.tsx'
import { formatCapacityPercent } from './text.ts'

const MARGIN = { left: 36, right: 22, top: 30, bottom: 26 }
const LABEL_px = 26
const CARD = { width: 250, height: 92 }
const NARROW_CARD = { width: 130, height: 48 }

interface EditableLoadChartProps {
  load: LoadProfile
  costs: CapacityPlanCosts
  size: ElementSize
  onStroke(from: LoadChartPoint, to: LoadChartPoint): void
  onOwn(machines: number): void
}

/**
 * A bar chart of the machines needed over time. The user can redraw the bars, and drag the horizontal line that shows
 * the number of owned machines.
 */
export function EditableLoadChart({ load, costs, size, onStroke, onOwn }: EditableLoadChartProps) {
  const [pointed, setPointed] = useState<number>()
  const { owned, cheapest, peak } = costs
  const plot = {
    width: Math.max(1, size.width - MARGIN.left - MARGIN.right),
    height: Math.max(1, size.height - MARGIN.top - MARGIN.bottom),
  }
  const isWide = plot.width > 480
  const unit = plot.height / LOAD_CHART_MAX_MACHINES
  const y = (machines: number) => plot.height - machines * unit
  const card = findIdleCapacityLabelCenter(
    load,
    owned,
    cheapest.owned + LABEL_px / unit,
    plot,
    isWide ? CARD : NARROW_CARD,
  )
  const markedSlot = pointed ?? load.indexOf(peak)
  const isNear = Math.abs(owned - cheapest.owned) * unit < LABEL_px
  const drag = (event: PointerEvent<HTMLElement>) => {
    const track = event.currentTarget
    if (event.type === 'pointerdown') track.setPointerCapture(event.pointerId)
    else if (track.hasPointerCapture(event.pointerId)) onOwn(machineCountAtPointer(event))
  }
  return (
    <div className={styles.figure}>
      <svg {...size} aria-hidden="true">
        <g transform={`translate(${MARGIN.left} ${MARGIN.top})`}>
          <Axes load={load} plot={plot} />
          <MachineDemandBars load={load} owned={owned} marked={markedSlot} size={plot} />
          <path
            d={`M0 ${y(cheapest.owned)}H${plot.width}`}
            stroke="var(--ink)"
            strokeWidth="1.75"
            strokeDasharray="7 4"
          />
        </g>
      </svg>
      <div className={styles.plot} style={MARGIN}>
        <b className={styles.label} style={{ top: y(isNear ? Math.max(owned, cheapest.owned) : owned) - LABEL_px }}>
          Owned: {isNear ? `${owned} (cheapest: ${cheapest.owned})` : formatMachineCount(owned)}
        </b>
        {!isNear && (
          <b className={styles.label} style={{ top: y(cheapest.owned) - LABEL_px }}>
            Cheapest: own {cheapest.owned}
            {isWide && ' machines and rent the rest'}
          </b>
        )}
        {card && (
          <p className={styles.card} style={{ left: card.x, top: card.y }} data-wide={isWide}>
            <b>{formatCapacityPercent(1 - costs.use)} idle</b>
            {isWide && `${formatChartNumber(costs.idle_h)} of ${formatChartNumber(costs.paid_h)} machine-hours`}
          </p>
        )}
        <span className={styles.hint} data-aside>
          <Pencil size={15} />
          {pointed === undefined
            ? isWide
              ? 'Drag to draw the load'
              : 'Draw'
            : `${periodOfLoadProfile(load).slots[pointed]}: ${formatMachineCount(load[pointed] ?? 0)}`}
        </span>
        <LoadProfileDrawingArea load={load} slot={markedSlot} onPoint={setPointed} onStroke={onStroke} />
        {/* Keyboard users change this value with the slider in the sidebar. */}
        <div className={styles.track} onPointerDown={drag} onPointerMove={drag} aria-hidden="true">
          <span className={styles.handle} style={{ top: y(owned) }} title="Drag to change the number of machines owned">
            <i />
          </span>
        </div>
      </div>
    </div>
  )
}

function Axes({ load, plot: { width, height } }: { load: LoadProfile; plot: ElementSize }) {
  const { name, slots } = periodOfLoadProfile(load)
  const band = width / load.length
  const every = name === 'day' ? 4 : Math.ceil(36 / band)
  return (
    <g fill="var(--ink-3)" fontSize="13">
      {[0, 0.25, 0.5, 0.75, 1].map((fraction) => (
        <text key={fraction} x="-10" y={height * (1 - fraction)} dy="0.35em" textAnchor="end">
          {fraction * LOAD_CHART_MAX_MACHINES}
        </text>
      ))}
      {slots.map(
        (slot, i) =>
          i % every === 0 && (
            <text key={slot} x={(name === 'day' ? i : i + 0.5) * band} y={height + 21} textAnchor="middle">
              {name === 'day' ? slot : slot.slice(0, 3)}
            </text>
          ),
      )}
    </g>
  )
}
