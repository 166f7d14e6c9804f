import { type PointerEvent, useEffect, useEffectEvent, useRef, useState } from 'react'
import { type InkPoint, type InkStroke, MAX_POINTS_PER_STROKE } from '../../loading/stored/readInk.ts'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import styles from './InkLayer.module.css'
import { addStroke, type InkLocation } from './inkStorage.ts'
import { StrokeShape } from './StrokeShape.tsx'
import { chooseAnchors } from './strokeAnchors.ts'
import { measureScreenLayout, type ScreenLayout } from './useScreenLayout.ts'

/** Closer points add nothing to the shape, and would fill the browser's storage. */
const MIN_POINT_DISTANCE_px = 2
/** Strokes with a shorter pause between them may belong to one word or arrow. */
const MAX_PAUSE_IN_DRAWING_ms = 1500
/** A touch so soon after a stylus was near the screen is the hand that holds it. */
const PALM_REJECTION_ms = 1000
const DEFAULT_PRESSURE = 0.5

interface UnfinishedStroke {
  readonly pointerId: number
  /** The layout when the stroke began. The next screen may have replaced it by the time the stroke ends. */
  readonly layout: ScreenLayout
  readonly previous: InkStroke | undefined
  points: InkPoint[]
}

const toInkPoint = ({ clientX, clientY, pressure, pointerType }: globalThis.PointerEvent): InkPoint => [
  Math.round(clientX),
  Math.round(clientY),
  pointerType === 'pen' ? Math.round(pressure * 100) / 100 : DEFAULT_PRESSURE,
]

interface PenSurfaceProps {
  readonly location: InkLocation
  readonly isBoard: boolean
  readonly windowSize: Size
}

/** Records the strokes of a mouse, a stylus or a finger. Give it a new `key` for each location. */
export function PenSurface({ location, isBoard, windowSize }: PenSurfaceProps) {
  const unfinished = useRef<UnfinishedStroke>(undefined)
  const finished = useRef<{ readonly stroke: InkStroke; readonly at_ms: number }>(undefined)
  const stylusSeenAt_ms = useRef(Number.NEGATIVE_INFINITY)
  const [shownPoints, setShownPoints] = useState<InkPoint[]>()
  const finish = () => {
    if (unfinished.current === undefined) return
    const { points, layout, previous } = unfinished.current
    const stroke = { points, window: layout.window, anchors: chooseAnchors(points, layout.landmarks, previous) }
    unfinished.current = undefined
    finished.current = { stroke, at_ms: performance.now() }
    setShownPoints(undefined)
    addStroke(location, stroke)
  }
  // A remote can change the screen in the middle of a stroke.
  const finishOnUnmount = useEffectEvent(finish)
  useEffect(() => () => finishOnUnmount(), [])
  const start = ({ button, pointerId, pointerType, currentTarget, nativeEvent }: PointerEvent) => {
    const now_ms = performance.now()
    const isPalm = pointerType === 'touch' && now_ms - stylusSeenAt_ms.current < PALM_REJECTION_ms
    // A stylus replaces the stroke of a palm that came down before it.
    if (button !== 0 || isPalm || (unfinished.current && pointerType !== 'pen')) return
    currentTarget.setPointerCapture(pointerId)
    const last = finished.current
    const previous = last && now_ms - last.at_ms < MAX_PAUSE_IN_DRAWING_ms ? last.stroke : undefined
    const points = [toInkPoint(nativeEvent)]
    unfinished.current = { pointerId, layout: measureScreenLayout(!isBoard), previous, points }
    setShownPoints(points)
  }
  const extend = ({ pointerId, pointerType, nativeEvent }: PointerEvent) => {
    if (pointerType === 'pen') stylusSeenAt_ms.current = performance.now()
    // The method is missing on plain HTTP.
    for (const point of [...(nativeEvent.getCoalescedEvents?.() ?? []), nativeEvent].map(toInkPoint)) {
      const stroke = unfinished.current
      if (stroke?.pointerId !== pointerId) return
      const [x, y] = stroke.points.at(-1) ?? point
      if (Math.hypot(point[0] - x, point[1] - y) < MIN_POINT_DISTANCE_px) continue
      stroke.points = [...stroke.points, point]
      if (stroke.points.length === MAX_POINTS_PER_STROKE) {
        finish()
        unfinished.current = { ...stroke, points: [point] }
      }
      setShownPoints(unfinished.current?.points)
    }
  }
  const end = ({ pointerId }: PointerEvent) => unfinished.current?.pointerId === pointerId && finish()
  return (
    <svg
      className={styles.pen}
      aria-hidden="true"
      onPointerDown={start}
      onPointerMove={extend}
      onPointerUp={end}
      onPointerCancel={end}
      onContextMenu={(event) => event.preventDefault()}
    >
      {shownPoints && <StrokeShape points={shownPoints} windowSize={windowSize} />}
    </svg>
  )
}
