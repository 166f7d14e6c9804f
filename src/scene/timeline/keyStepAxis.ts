import { clamp } from '../graphics/geometry.ts'
import type { StepAxis, StepToTimelinePositionMapping } from './stepAxis.ts'

/**
 * Creates an axis on which the key steps are equally far apart. The ordinary steps between two key steps are spread
 * over the space between them.
 *
 * @param stops the step numbers of at least two key steps, in ascending order.
 */
export function createAxisWithEvenKeyStepSpacing(
  stops: readonly number[],
  width: number,
  recording: StepToTimelinePositionMapping,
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
    spacing: width / (positionAt(intervals) - positionAt(0)),
    x(step) {
      const position = recording.timelinePositionOf(step)
      const reached = positions.findLastIndex((item) => item <= position)
      if (reached === intervals) return width
      const i = Math.max(0, reached)
      return (i + (position - positionAt(i)) / (positionAt(i + 1) - positionAt(i))) * interval
    },
    stepAt: (x) => stops[clamp(Math.round(x / interval), 0, intervals)] as number,
    ticks: () => [],
  }
}
