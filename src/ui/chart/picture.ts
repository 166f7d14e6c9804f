/** How values lie along an axis. */
export interface ChartAxis {
  /** With its unit. */
  readonly label: string
  readonly scale: 'linear' | 'log2' | 'log10'
  /** Ends of the axis where the data should not decide. */
  readonly from?: number
  readonly to?: number
  /** What is written beside it in a small chart, instead of its ends. */
  readonly written?: readonly number[]
  /** How its values are written where they are no plain numbers: years, bytes. */
  readonly text?: (value: number) => string
}

export type Point = readonly [x: number, y: number]

/**
 * What a curve is drawn in: `now` is vivid, `plain` grey beside it, `reference` dashed ink; the others are told apart
 * by marks too.
 */
export type Tone = 'now' | 'plain' | 'cat-2' | 'cat-3' | 'cat-4' | 'cat-5' | 'reference'

/** The tones of curves that stand beside each other, in their order. */
export const TONES: readonly Tone[] = ['now', 'cat-2', 'cat-3', 'cat-4', 'cat-5']

export interface Curve {
  /** Stands on the curve; no other curve of the picture has it. */
  readonly name: string
  readonly points: readonly Point[]
  readonly shape: 'line' | 'bars'
  readonly tone: Tone
  /** Which mark and, of references, which dashes it has; such as its place in the picture. */
  readonly mark: number
  /** An earlier one, to compare with. */
  readonly pale?: boolean
  /** Where it comes from, for the caption. */
  readonly source?: string
  /** The x at which its name stands in a small chart; at the end otherwise. */
  readonly labelAt?: number
  /** Its name stands on the left of that point, where the curve rises steeply. */
  readonly before?: true
}

/** What a chart shows. */
export interface Picture {
  readonly title: string
  readonly x: ChartAxis
  readonly y: ChartAxis
  readonly curves: readonly Curve[]
}

/** A line whose points have one x: it stands upright over the whole height, whatever its y. */
export function isUpright({ shape, points }: Curve): boolean {
  const [first] = points
  return shape === 'line' && first !== undefined && points.length > 1 && points.every(([x]) => x === first[0])
}

/** The points that have a place on the axes. */
export function drawable(points: readonly Point[], x: ChartAxis, y: ChartAxis): readonly Point[] {
  return points.filter(([a, b]) => fits(a, x) && fits(b, y))
}

/** Below this a logarithmic axis runs out of numbers. */
const LEAST_POSITIVE = 1e-300

function fits(value: number, axis: ChartAxis): boolean {
  return Number.isFinite(value) && (axis.scale === 'linear' || value >= LEAST_POSITIVE)
}

const PLAIN = new Intl.NumberFormat('en', { maximumSignificantDigits: 4 })
const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })
const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 4 })

/** A number as it stands in a sentence or a table: `16,384`, `0.2516`, `2e-6`. Whole numbers are whole. */
export function numberText(value: number): string {
  const size = Math.abs(value)
  if (!Number.isFinite(value)) return '–'
  if (size === 0) return '0'
  if (size < 1e-4) return value.toExponential(2).replace(/\.?0+e/, 'e')
  return (size >= 1000 ? WHOLE : PLAIN).format(value)
}

/** A value of an axis as it stands in a sentence or a table. */
export const valueText = ({ text = numberText }: ChartAxis, value: number): string => text(value)

/** A number as it stands at an axis: `1,024`, `0.25`, `131.1K`. */
export function tickText(value: number): string {
  return Math.abs(value) >= 100_000 ? COMPACT.format(value) : numberText(value)
}

/** What a chart shows, for those who do not see it. */
export function describe({ title, x, y, curves }: Picture): string {
  const lines = curves.map((curve) => {
    const points = drawable(curve.points, x, y)
    const [first, last] = [points[0], points.at(-1)]
    if (first === undefined || last === undefined) return `${curve.name}: no data yet.`
    if (isUpright(curve)) return `${curve.name}: vertical line at ${valueText(x, first[0])}.`
    return `${curve.name}: from ${valueText(y, first[1])} at ${valueText(x, first[0])} to ${valueText(y, last[1])} at ${valueText(x, last[0])}.`
  })
  return `${title}: ${y.label} versus ${x.label}. ${lines.join(' ')}`
}

/** Where the dashed curves come from: `Dashed: Stoica et al. 2003, table II.` With several sources, by name. */
export function sourceLines({ curves }: Picture): readonly string[] {
  const bySource = new Map<string, string[]>()
  for (const { name, source } of curves) {
    if (source !== undefined) bySource.set(source, [...(bySource.get(source) ?? []), name])
  }
  if (bySource.size === 1) return [...bySource.keys()].map((source) => `Source of dashed lines: ${source}.`)
  return [...bySource].map(([source, names]) => `${names.join(' and ')}: ${source}.`)
}
