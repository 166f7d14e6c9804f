import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import {
  LOAD_CHART_MAX_MACHINES,
  type LoadChartPoint,
  type LoadProfile,
  periodOfLoadProfile,
} from '../../../../page-models/tiers/own-or-rent/loadProfiles.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'
import { pointIndexAfterKeyPress } from '../../../../ui/chart/readings.ts'
import { getPointerPosition } from '../../../../ui/dom/pointerPosition.ts'
import { formatMachineCount } from '../../formatMachineCount.ts'
import styles from './EditableLoadChart.module.css'

/** Converts the pointer's height to a number of machines. The element must have the same height as the plot. */
export function machineCountAtPointer(event: PointerEvent<HTMLElement>): number {
  const fraction = 1 - getPointerPosition(event).y / event.currentTarget.offsetHeight
  return clamp(Math.round(LOAD_CHART_MAX_MACHINES * fraction), 0, LOAD_CHART_MAX_MACHINES)
}

interface LoadProfileDrawingAreaProps {
  load: LoadProfile
  /** The time slot that the keyboard edits. */
  slot: number
  onPoint(slot: number | undefined): void
  onStroke(from: LoadChartPoint, to: LoadChartPoint): void
}

/** An overlay on the bars that lets the user draw the load with a mouse, a finger or the keyboard. */
export function LoadProfileDrawingArea({ load, slot, onPoint, onStroke }: LoadProfileDrawingAreaProps) {
  const last = useRef<LoadChartPoint>(undefined)
  const span = periodOfLoadProfile(load)
  const machines = load[slot] ?? 0
  const point = (event: PointerEvent<HTMLElement>) => {
    if (!event.isPrimary) return
    const fractionX = getPointerPosition(event).x / event.currentTarget.offsetWidth
    const pen = {
      slot: clamp(Math.floor(fractionX * load.length), 0, load.length - 1),
      machines: machineCountAtPointer(event),
    }
    if (event.type === 'pointerdown' && event.button === 0) {
      event.currentTarget.setPointerCapture(event.pointerId)
      last.current = pen
    }
    onPoint(pen.slot)
    if (last.current === undefined) return
    onStroke(last.current, pen)
    last.current = pen
  }
  const press = (event: KeyboardEvent) => {
    const isHorizontal = event.key === 'ArrowLeft' || event.key === 'ArrowRight'
    const to = isHorizontal
      ? pointIndexAfterKeyPress(event.key, slot, load.length)
      : pointIndexAfterKeyPress(event.key, machines, LOAD_CHART_MAX_MACHINES + 1)
    if (to === undefined || event.ctrlKey || event.altKey || event.metaKey) return
    event.preventDefault()
    const pen = isHorizontal ? { slot: to, machines } : { slot, machines: to }
    onPoint(pen.slot)
    if (!isHorizontal || event.shiftKey) onStroke(pen, pen)
  }
  return (
    <div
      className={styles.pad}
      role="slider"
      tabIndex={0}
      aria-label={`Load in machines. Use the left and right arrow keys to select the ${span.slot}, and the up and down arrow keys to change its load.`}
      aria-orientation="vertical"
      aria-valuemin={0}
      aria-valuemax={LOAD_CHART_MAX_MACHINES}
      aria-valuenow={machines}
      aria-valuetext={`${span.slots[slot]}: ${formatMachineCount(machines)}`}
      onPointerDown={point}
      onPointerMove={point}
      onLostPointerCapture={() => {
        last.current = undefined
      }}
      // Do not take the focus, so that the arrow keys still move through the lecture after drawing.
      onMouseDown={(event) => event.preventDefault()}
      onPointerLeave={() => onPoint(undefined)}
      onFocus={() => onPoint(slot)}
      onBlur={() => onPoint(undefined)}
      onKeyDown={press}
    >
      <span>← → select {span.slot}, ↑ ↓ change load, Shift ← → copy load</span>
    </div>
  )
}
