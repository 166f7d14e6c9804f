import type { Point } from '../../../scene/graphics/geometry.ts'
import { paintLine } from '../../../scene/graphics/tones.ts'

/** Six dots around a point, which show that a task can be dragged. */
export function GripDots({ x, y }: Point) {
  return (
    <path
      className="screen-only"
      d={`M${x - 2} ${y - 5}v11M${x + 2} ${y - 5}v11`}
      {...paintLine('muted', 2.2)}
      strokeDasharray="0.1 4.9"
      strokeLinecap="round"
    />
  )
}
