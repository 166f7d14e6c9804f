import { useContext, useEffect, useEffectEvent, useRef } from 'react'
import { createArray } from '../../engine/text/collections.ts'
import type { LiveTrip } from '../../page-models/live/LiveSystem.ts'
import { type BezierCurve, pointOnCurve } from '../../scene/graphics/geometry.ts'
import { LiveNodeGroupContext } from './LiveNodes.tsx'
import styles from './LiveTrips.module.css'

const KEYFRAME_COUNT = 12
const MAX_DOTS = 24
/** A lost message disappears after this part of its path. */
const LOST_AT = 0.85
/** A labeled message moves more slowly, so that the user can read it. */
const LABEL_SLOWDOWN = 2.2

interface LiveTripsProps {
  readonly trips: readonly LiveTrip[]
  /** Returns undefined if an end of the trip is no longer in the figure. */
  curveOf(trip: LiveTrip): BezierCurve | undefined
}

/** The sampled messages as moving dots. They are animated outside React, so that the compositor can move them alone. */
export function LiveTrips({ trips, curveOf }: LiveTripsProps) {
  const layer = useRef<HTMLDivElement>(null)
  const { isPaused } = useContext(LiveNodeGroupContext)
  const launch = useEffectEvent((trip: LiveTrip) => {
    const curve = curveOf(trip)
    if (curve && layer.current && layer.current.childElementCount < MAX_DOTS) launchDot(layer.current, trip, curve)
  })
  useEffect(() => {
    for (const trip of trips) launch(trip)
  }, [trips])
  useEffect(() => {
    for (const animation of layer.current?.getAnimations({ subtree: true }) ?? [])
      animation[isPaused ? 'pause' : 'play']()
  }, [isPaused])
  return <div ref={layer} className={styles.layer} aria-hidden="true" />
}

function launchDot(layer: HTMLElement, { kind, label, duration_ms }: LiveTrip, curve: BezierCurve): void {
  const dot = document.createElement('span')
  const isLabeled = label !== undefined && kind === 'request' && layer.textContent === ''
  dot.dataset.trip = kind
  dot.textContent = isLabeled ? label : ''
  const keyframes = createArray(KEYFRAME_COUNT + 1, (i) => {
    const { x, y } = pointOnCurve(curve, ((kind === 'lost' ? LOST_AT : 1) * i) / KEYFRAME_COUNT)
    return { transform: `translate(${x}px, ${y}px) translate(-50%, -50%)`, opacity: i % KEYFRAME_COUNT === 0 ? 0 : 1 }
  })
  layer.append(dot)
  dot.animate(keyframes, duration_ms * (isLabeled ? LABEL_SLOWDOWN : 1)).onfinish = () => dot.remove()
}
