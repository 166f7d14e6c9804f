import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import { getReadingIndexForKey } from '../../../ui/chart/probe.ts'
import { getPointerPosition } from '../../../ui/pointIn.ts'
import { machinesText } from '../machinesText.ts'
import styles from './LoadFigure.module.css'
import { type Load, MOST_MACHINES, type Pen, spanOf } from './loads.ts'

const upTo = (most: number, value: number) => Math.max(0, Math.min(most, value))

/** Converts the pointer's height to a number of machines. The element must have the same height as the plot. */
export const machinesAt = (event: PointerEvent<HTMLElement>): number =>
  upTo(MOST_MACHINES, Math.round(MOST_MACHINES * (1 - getPointerPosition(event).y / event.currentTarget.offsetHeight)))

/** An overlay on the bars that lets the user draw the load with a mouse, a finger or the keyboard. */
export function LoadPad({
  load,
  slot,
  onPoint,
  onStroke,
}: {
  load: Load
  /** The time slot that the keyboard edits. */
  slot: number
  onPoint(slot: number | undefined): void
  onStroke(from: Pen, to: Pen): void
}) {
  const last = useRef<Pen>(undefined)
  const span = spanOf(load)
  const machines = load[slot] ?? 0
  const point = (event: PointerEvent<HTMLElement>) => {
    if (!event.isPrimary) return
    const along = getPointerPosition(event).x / event.currentTarget.offsetWidth
    const pen = { slot: upTo(load.length - 1, Math.floor(along * load.length)), machines: machinesAt(event) }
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
    const isAlong = event.key === 'ArrowLeft' || event.key === 'ArrowRight'
    const to = isAlong
      ? getReadingIndexForKey(event.key, slot, load.length)
      : getReadingIndexForKey(event.key, machines, MOST_MACHINES + 1)
    if (to === undefined || event.ctrlKey || event.altKey || event.metaKey) return
    event.preventDefault()
    const pen = isAlong ? { slot: to, machines } : { slot, machines: to }
    onPoint(pen.slot)
    if (!isAlong || event.shiftKey) onStroke(pen, pen)
  }
  return (
    <div
      className={styles.pad}
      role="slider"
      tabIndex={0}
      aria-label={`Load in machines. Use the left and right arrow keys to select the ${span.slot}, and the up and down arrow keys to change its load.`}
      aria-orientation="vertical"
      aria-valuemin={0}
      aria-valuemax={MOST_MACHINES}
      aria-valuenow={machines}
      aria-valuetext={`${span.slots[slot]}: ${machinesText(machines)}`}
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
