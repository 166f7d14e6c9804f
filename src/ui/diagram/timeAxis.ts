import { greatest, pairs, sort, ticks } from 'd3-array'
import { clamp } from '../../scene/graphics/geometry.ts'

/** A period without events takes at most this fraction of an axis. */
const MAX_QUIET_FRACTION = 0.45
/** A period with a smaller fraction of the time stays to scale, because a broken axis is harder to read. */
const MIN_SHORTENED_FRACTION = 0.7

/**
 * Maps times to fractions of an axis, and labels the axis.
 *
 * @param events_s if given, a long period between two of these times is shortened, so that it leaves space for the rest.
 */
export function createTimeAxis(length_s: number, events_s: readonly number[] = []) {
  const [from_s, to_s] = greatest(pairs(sort(events_s)), ([a, b]) => b - a) ?? [0, 0]
  const [quiet_s, busy_s] = [to_s - from_s, length_s - to_s + from_s]
  if (quiet_s < MIN_SHORTENED_FRACTION * length_s || busy_s <= 0)
    return {
      fractionAt: (time_s: number) => Math.min(1, time_s / length_s),
      labels: ticks(0, length_s, 5).map((time_s) => ({ time_s, text: `${time_s} s` })),
    }
  const fractionAt = (time_s: number) => {
    const within_s = clamp(time_s - from_s, 0, quiet_s)
    return (MAX_QUIET_FRACTION * within_s) / quiet_s + ((1 - MAX_QUIET_FRACTION) * (time_s - within_s)) / busy_s
  }
  const ends = [...(fractionAt(from_s) > 0.15 ? [0] : []), from_s, to_s].map((time_s) => ({
    time_s,
    text: `${Math.round(time_s)} s`,
  }))
  return {
    fractionAt,
    shortened: { from_s, to_s },
    labels: [...ends, { time_s: from_s + quiet_s / 2, text: 'not to scale' }],
  }
}
