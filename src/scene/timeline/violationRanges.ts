import { isPropertyViolated, type Property, type PropertyVerdict } from '../../engine/checker/property.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { VisibleStepRange } from './stepAxis.ts'

/** A range of consecutive steps in which a safety property is violated. */
export interface StepRangeWithViolation {
  readonly from: number
  readonly to: number
}

/**
 * Returns the ranges of steps between `first` and `last` in which a safety property is violated. A property that only
 * has to hold eventually is ignored, because it may be false for a while.
 *
 * @param hidden the names of the properties that do not apply to this run.
 */
export function findViolationRanges(
  recording: Recording,
  properties: readonly Property[],
  { first, last }: VisibleStepRange,
  config: unknown,
  hidden: readonly string[] = [],
): StepRangeWithViolation[] {
  const breaks = (property: Property, verdict: PropertyVerdict) =>
    !hidden.includes(property.name) && isPropertyViolated(property, verdict, config)
  const found: { from: number; to: number }[] = []
  for (let step = first; step <= Math.min(last, recording.length); step++) {
    const verdicts = step === 0 ? recording.initialVerdicts : recording.step(step)?.verdicts
    if (!verdicts?.some((verdict, i) => breaks(properties[i] as Property, verdict))) continue
    const before = found.at(-1)
    if (before?.to === step - 1) before.to = step
    else found.push({ from: step, to: step })
  }
  return found
}
