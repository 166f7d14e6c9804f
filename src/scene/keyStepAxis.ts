import type { StepAxis, StepPlaces } from './stepAxis.ts'

/**
 * An axis on which the key steps are evenly spaced. The steps between two key steps share that interval.
 *
 * @param stops at least two steps, ascending.
 */
export function keyStepAxis(stops: readonly number[], width: number, recording: StepPlaces): StepAxis {
  const places = stops.map((step) => recording.timelinePositionOf(step))
  const intervals = stops.length - 1
  const interval = width / intervals
  const placeAt = (index: number) => places[index] as number
  return {
    first: stops[0] as number,
    last: stops[intervals] as number,
    width,
    keyStepInterval: interval,
    spacing: width / (placeAt(intervals) - placeAt(0)),
    x(step) {
      const place = recording.timelinePositionOf(step)
      const reached = places.findLastIndex((one) => one <= place)
      if (reached === intervals) return width
      const i = Math.max(0, reached)
      return (i + (place - placeAt(i)) / (placeAt(i + 1) - placeAt(i))) * interval
    },
    stepAt: (x) => stops[Math.max(0, Math.min(intervals, Math.round(x / interval)))] as number,
    ticks: () => [],
  }
}
