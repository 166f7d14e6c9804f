import { area, curveStepAfter, type SeriesPoint, stack } from 'd3-shape'
import type { ComponentProps } from 'react'
import { paintLine } from '../../scene/graphics/tones.ts'

/** One category of a stacked area chart, with the attributes of its area. */
interface StackedLayer<Name> extends Omit<ComponentProps<'path'>, 'name'> {
  readonly name: Name
}

interface StackedAreasProps<Sample, Name> {
  samples: readonly Sample[]
  /** From bottom to top. */
  layers: readonly StackedLayer<Name>[]
  amountOf(sample: Sample, name: Name): number
  x(sample: Sample, index: number): number
  y(amount: number): number
}

/** Draws amounts that change instantly, so each area keeps its height until the next sample. */
export function StackedAreas<Sample, Name extends string>({
  samples,
  layers,
  amountOf,
  x,
  y,
}: StackedAreasProps<Sample, Name>) {
  const series = stack<Sample, StackedLayer<Name>>()
    .keys([...layers])
    .value((sample, layer) => amountOf(sample, layer.name))([...samples])
  const outline = area<SeriesPoint<Sample>>(
    ({ data }, i) => x(data, i),
    ([low]) => y(low),
    ([, high]) => y(high),
  ).curve(curveStepAfter)
  return series.map((points) => {
    const { name, ...attributes } = points.key
    return <path key={name} d={outline(points) ?? ''} {...attributes} />
  })
}

/** Marks the current time in a chart, and fades the later part up to `right`. */
export function ChartPlayhead({ x, right, bottom }: { x: number; right: number; bottom: number }) {
  return (
    <>
      <rect x={x} width={Math.max(0, right - x)} height={bottom} fill="var(--paper)" opacity={0.6} />
      <path d={`M${x} 0V${bottom}`} {...paintLine('strong', 2)} />
    </>
  )
}
