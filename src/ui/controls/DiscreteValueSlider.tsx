import { ParameterSlider } from './ParameterSlider.tsx'

/**
 * A slider that takes only the values in `stops`, spaced evenly. If `value` is not in the list, the thumb is shown at
 * the nearest listed value.
 */
export function DiscreteValueSlider({
  stops,
  value,
  text = String(value),
  onChange,
  ...label
}: Omit<Parameters<typeof ParameterSlider>[0], 'min' | 'max'> & { stops: readonly number[] }) {
  const distances = stops.map((stop) => Math.abs(stop - value))
  return (
    <ParameterSlider
      {...label}
      min={0}
      max={stops.length - 1}
      value={distances.indexOf(Math.min(...distances))}
      text={text}
      onChange={(index) => onChange(stops[index] ?? value)}
    />
  )
}
