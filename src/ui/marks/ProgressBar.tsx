import { useRef } from 'react'
import type { Microseconds } from '../../engine/kernel/time.ts'
import { clamp, type PixelRect } from '../../scene/graphics/geometry.ts'
import { useSimulatedTime } from '../hooks/useSimulatedTime.ts'

interface ProgressBarProps {
  readonly box: PixelRect
  /** A fixed fraction, or the period during which the bar fills. */
  readonly progress: number | { readonly start_us: Microseconds; readonly end_us: Microseconds }
  readonly color: string
  readonly trackColor?: string
}

/** A bar that fills with the simulated time. */
export function ProgressBar({ box, progress, color, trackColor = 'var(--line)' }: ProgressBarProps) {
  const fill = useRef<SVGRectElement>(null)
  useSimulatedTime((now_us) => {
    const fraction =
      typeof progress === 'number'
        ? progress
        : (now_us - progress.start_us) / Math.max(1, progress.end_us - progress.start_us)
    const width = (clamp(fraction, 0, 1) * box.width).toFixed(1)
    if (fill.current?.getAttribute('width') !== width) fill.current?.setAttribute('width', width)
  }, 'coarseReading')
  const { x, y, height } = box
  return (
    <g data-progress>
      <rect {...box} rx={height / 2} fill={trackColor} />
      <rect ref={fill} {...{ x, y, height }} rx={height / 2} fill={color} />
    </g>
  )
}
