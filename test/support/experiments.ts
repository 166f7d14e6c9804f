import { readInputText } from '../../src/cli/input.ts'
import type { ExperimentCallbacks, ExperimentResult, ParameterValue } from '../../src/experiments/experiment.ts'
import { validateCliParameters } from '../../src/experiments/parameterValues.ts'
import { loadExperiment } from '../../src/experiments/registry.ts'

const DEFAULT_CONTROL: ExperimentCallbacks = { progress: () => {}, cancelled: () => false, read: readInputText }

/** Runs an experiment by name, as the command line does. Throws if a parameter value is invalid. */
export async function runExperiment(
  name: string,
  given: Readonly<Record<string, ParameterValue>> = {},
  control = DEFAULT_CONTROL,
): Promise<ExperimentResult> {
  const experiment = await loadExperiment(name)
  if (experiment === undefined) throw new Error(`There is no experiment ${name}`)
  const checked = validateCliParameters(experiment, given)
  if ('errors' in checked) throw new Error(JSON.stringify(checked.errors))
  return experiment.run(checked.values, control)
}

/** Returns the validation errors for the parameter values, one line each. */
export async function experimentErrors(
  name: string,
  given: Readonly<Record<string, ParameterValue>>,
): Promise<readonly string[]> {
  const experiment = await loadExperiment(name)
  if (experiment === undefined) throw new Error(`There is no experiment ${name}`)
  const checked = validateCliParameters(experiment, given)
  return 'errors' in checked ? checked.errors.map(({ path, text }) => `${path}: ${text}`) : []
}

/** Returns the points of the named series or reference curve in a result. */
export function pointsNamed(
  { series, reference }: ExperimentResult,
  name: string,
): readonly (readonly [x: number, y: number])[] {
  const found = [...series, ...reference].find((item) => item.name === name)
  if (found === undefined) throw new Error(`The result has no points named ${name}`)
  return found.points
}
