import type {
  Experiment,
  ExperimentResult,
  ExperimentSeries,
  ParameterSweep,
  ParameterValidationError,
  ParameterValues,
} from './experiment.ts'
import { validateParameters } from './parameterValues.ts'

/**
 * Returns the parameter values for each run of a sweep: the given values, overridden by the sweep's fixed values and
 * its swept parameter.
 */
export function parameterValuesPerSweepRun(sweep: ParameterSweep, values: ParameterValues): readonly ParameterValues[] {
  return sweep.values.map((value) => ({ ...values, ...sweep.fixed, [sweep.parameter]: value }))
}

/**
 * Validates the parameter values of each run in a sweep, and returns the errors of the first invalid run. The sweep
 * overrides some of the user's values, so a run can be invalid even if the user's values are valid.
 */
export function validateEveryRunOfSweep(
  experiment: Experiment,
  sweep: ParameterSweep,
  values: ParameterValues,
): readonly ParameterValidationError[] {
  for (const point of parameterValuesPerSweepRun(sweep, values)) {
    const checked = validateParameters(experiment, point)
    if ('errors' in checked) return checked.errors
  }
  return []
}

/**
 * Whether the sweep keeps the user's value for the parameter `name`. False for the parameter that the sweep varies, and
 * for the parameters in `fixed`.
 */
export function doesSweepUseValueFromUser({ parameter, fixed = {} }: ParameterSweep, name: string): boolean {
  return name !== parameter && !Object.hasOwn(fixed, name)
}

/** Returns one curve per metric of a sweep, from the runs that have finished so far. */
export function buildSweepSeries(
  sweep: ParameterSweep,
  results: readonly ExperimentResult[],
): readonly ExperimentSeries[] {
  return sweep.figures.map(({ figure, name, label }) => ({
    name,
    label,
    points: results.flatMap(({ parameters, summary }): [number, number][] => {
      const y = summary[figure]
      return y === undefined ? [] : [[Number(parameters[sweep.parameter]), y]]
    }),
  }))
}
