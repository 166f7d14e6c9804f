import type { Experiment, ExperimentResult, ParameterFault, Series, Sweep, Values } from './experiment.ts'
import { checkValues } from './values.ts'

/** The values of each run of a sweep: those that were given, those that the sweep fixes, and its own parameter. */
export function pointsOf(sweep: Sweep, values: Values): readonly Values[] {
  return sweep.values.map((value) => ({ ...values, ...sweep.fixed, [sweep.parameter]: value }))
}

/** What is wrong with the points of a sweep: values that are right by themselves need not fit its own. */
export function faultsOfPoints(experiment: Experiment, sweep: Sweep, values: Values): readonly ParameterFault[] {
  for (const point of pointsOf(sweep, values)) {
    const checked = checkValues(experiment, point)
    if ('faults' in checked) return checked.faults
  }
  return []
}

/** Whether a sweep takes the value of a parameter as it is given. */
export function isFree({ parameter, fixed = {} }: Sweep, name: string): boolean {
  return name !== parameter && !Object.hasOwn(fixed, name)
}

/** The figures of a sweep as curves, as far as its runs are done. */
export function curvesOf(sweep: Sweep, results: readonly ExperimentResult[]): readonly Series[] {
  return sweep.figures.map(({ figure, name, label }) => ({
    name,
    label,
    points: results.flatMap(({ parameters, summary }): [number, number][] => {
      const y = summary[figure]
      return y === undefined ? [] : [[Number(parameters[sweep.parameter]), y]]
    }),
  }))
}
