import { extent } from 'd3-array'
import { scaleLinear, scaleLog } from 'd3-scale'
import { createArray } from '../../engine/text/collections.ts'
import { type ChartAxis, formatTickLabel } from './chartModel.ts'

/** Maps the values of an axis to pixels and lists the axis's ticks. */
export interface AxisScale {
  /** Returns the pixel position of a value. */
  at(value: number): number
  readonly ticks: readonly AxisTick[]
}

interface AxisTick {
  readonly value: number
  readonly text: string
}

/** Controls how an axis derives its ends and ticks from the data. */
export interface AxisScaleOptions {
  /** Whether a linear axis includes zero. */
  readonly zero?: boolean
  /** Whether the axis is extended to round numbers. */
  readonly round?: boolean
  /** Extra space before the first and after the last value, for bars. */
  readonly margin?: number
  /** The number of ticks on a linear axis. Two ticks mark the ends, and a third tick marks the middle. */
  readonly written?: 2 | 3
  /** Whether only integers get ticks. */
  readonly whole?: boolean
}

/**
 * Creates the mapping from an axis's values to pixels, and chooses its ticks.
 *
 * @param values The data values. The caller must remove values that the axis cannot show.
 * @param range The pixel positions of the axis's ends.
 * @param count The number of ticks that fit.
 */
export function createAxisScale(
  axis: ChartAxis,
  values: readonly number[],
  range: Domain,
  count: number,
  options: AxisScaleOptions,
): AxisScale {
  const domain = domainOf(axis, values, options)
  const { at, written } =
    axis.scale === 'linear'
      ? linearScale(axis, domain, range, count, options)
      : logScale(axis, domain, range, count, options)
  return {
    at,
    ticks: written
      .filter((value) => !options.whole || Number.isInteger(value))
      .map((value) => ({ value, text: (axis.text ?? formatTickLabel)(value) })),
  }
}

type Domain = readonly [low: number, high: number]

function linearScale(
  axis: ChartAxis,
  domain: Domain,
  range: Domain,
  count: number,
  { round, written }: AxisScaleOptions,
) {
  const scale = scaleLinear(domain, range)
  if (round) scale.nice(count).domain(applyFixedEnds(axis, scale.domain()))
  const at = (value: number) => scale(value)
  if (written === undefined) return { at, written: scale.ticks(Math.max(1, count)) }
  if (axis.written !== undefined) return { at, written: axis.written }
  const [low, high] = scale.domain() as [number, number]
  return { at, written: written === 2 ? [low, high] : [low, (low + high) / 2, high] }
}

function logScale(axis: ChartAxis, domain: Domain, range: Domain, count: number, { round }: AxisScaleOptions) {
  const scale = scaleLog(domain, range).base(baseOf(axis))
  if (round) scale.nice().domain(applyFixedEnds(axis, scale.domain()))
  const [low, high] = scale.domain() as [number, number]
  return { at: (value: number) => scale(value), written: getLogTicks(baseOf(axis), low, high, count) }
}

/**
 * Returns the range of an axis. The axis's own `from` and `to`, if set, override `low` and `high`. A logarithmic axis
 * ignores a `from` or `to` that is not positive.
 */
function applyFixedEnds({ scale, from, to }: ChartAxis, [low = 0, high = 1]: readonly number[]): Domain {
  const isValidEnd = (end: number | undefined): end is number => end !== undefined && (scale === 'linear' || end > 0)
  return [isValidEnd(from) ? from : low, isValidEnd(to) ? to : high]
}

const baseOf = ({ scale }: ChartAxis) => (scale === 'log2' ? 2 : 10)

function domainOf(axis: ChartAxis, values: readonly number[], { zero, margin = 0 }: AxisScaleOptions): Domain {
  const isLog = axis.scale !== 'linear'
  let [min = isLog ? 1 : 0, max = isLog ? baseOf(axis) : 1] = extent(values)
  if (zero && !isLog) [min, max] = [Math.min(0, min), Math.max(0, max)]
  // Add the margin even if the axis has fixed ends, because a bar at the first or last value needs space on both sides.
  const [first, last] = applyFixedEnds(axis, [min, max])
  const [low, high] = isLog ? [first / (1 + margin), last * (1 + margin)] : [first - margin, last + margin]
  if (low < high) return [low, high]
  return isLog ? [low / 2, low * 2] : [low - (zero ? 0 : 0.5), low + (zero ? 1 : 0.5)]
}

/**
 * Returns at most `count` ticks for a logarithmic axis, at powers of the base. If there is enough space, a base-10 axis
 * gets the ticks 1, 2, 5, 10, 20, 50, … instead.
 */
function getLogTicks(base: number, low: number, high: number, count: number): readonly number[] {
  const log = (value: number) => Math.log(value) / Math.log(base)
  const [first, last] = [Math.ceil(log(low) - 1e-9), Math.floor(log(high) + 1e-9)]
  if (base === 10 && count >= 3 * (log(high) - log(low)) + 1) return getOneTwoFiveTicks(low, high)
  if (last <= first) return [low, high]
  const stride = Math.max(1, Math.ceil((last - first + 1) / Math.max(1, count)))
  const length = Math.floor((last - first) / stride) + 1
  return createArray(length, (i) => base ** (first + i * stride))
}

function getOneTwoFiveTicks(low: number, high: number): readonly number[] {
  const values: number[] = []
  for (let power = Math.floor(Math.log10(low)); 10 ** power <= high; power++) {
    // Dividing by a power of ten is correctly rounded, but multiplying by 0.1 adds a rounding error.
    values.push(...[1, 2, 5].map((item) => (power < 0 ? item / 10 ** -power : item * 10 ** power)))
  }
  return values.filter((value) => value >= low * (1 - 1e-9) && value <= high * (1 + 1e-9))
}
