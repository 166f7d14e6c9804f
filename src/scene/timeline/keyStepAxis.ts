import { clamp } from '../graphics/geometry.ts'
import type { StepAxis, StepToTimelinePositionMapping } from './stepAxis.ts'

/**
 * Creates an axis on which the key steps are equally far apart. The ordinary steps between two key steps are spread
 * over the space between them.
 *
 * @param stops the step numbers of at least two key steps, in ascending order.
 * @param snapsToKeySteps whether a position maps to the nearest key step, or to the nearest step of any kind.
 */
export function createAxisWithEvenKeyStepSpacing(
  stops: readonly number[],
  width: number,
  recording: StepToTimelinePositionMapping,
  snapsToKeySteps = true,
): StepAxis {
  const positions = stops.map((step) => recording.timelinePositionOf(step))
  const intervals = stops.length - 1
  const interval = width / intervals
  const positionAt = (index: number) => positions[index] as number
  return {
    first: stops[0] as number,
    last: stops[intervals] as number,
    width,
    keyStepInterval: interval,
    x(step) {
      const position = recording.timelinePositionOf(step)
      const reached = positions.findLastIndex((item) => item <= position)
      if (reached === intervals) return width
      const i = Math.max(0, reached)
      return (i + (position - positionAt(i)) / (positionAt(i + 1) - positionAt(i))) * interval
    },
    stepAt(x) {
      const index = clamp(x / interval, 0, intervals)
      if (snapsToKeySteps || index === intervals) return stops[Math.round(index)] as number
      const i = Math.floor(index)
      const position = positionAt(i) + (index - i) * (positionAt(i + 1) - positionAt(i))
      return clamp(recording.stopAt(Math.round(position)), stops[i] as number, stops[i + 1] as number)
    },
  }
}
