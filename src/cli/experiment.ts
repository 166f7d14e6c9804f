import { formatDidYouMean } from '../engine/text/didYouMean.ts'
import type { Experiment, ParameterValues } from '../experiments/experiment.ts'
import { describeAllowedValues, validateCliParameters } from '../experiments/parameterValues.ts'
import { experimentNames, loadExperiment } from '../experiments/registry.ts'
import { parameterValuesPerSweepRun, validateEveryRunOfSweep } from '../experiments/sweeps.ts'
import { InputError, throwIfInputIsInvalid } from '../library/inputError.ts'
import type { CliOptionSpec, CliOptionSpecs, CliOptionValues } from './arguments.ts'
import { readInputText } from './input.ts'
import { writeJsonLine } from './output.ts'
import { CliProgressReporter } from './progress.ts'

/** The option that every experiment accepts in addition to its own parameters. */
const SWEEP_OPTION: CliOptionSpecs = {
  sweep: {
    description:
      'which parameter sweep to run, by number; a sweep repeats the experiment with different values and prints one result per line',
  },
}

/**
 * `experiment NAME --key value …`: runs an experiment and prints its result. An empty name lists all experiments.
 *
 * A sweep is a predefined series of parameter values. `--sweep 1` runs the experiment once for each value in its first
 * sweep, and prints one result per line.
 */
export async function runExperimentCommand(name: string, options: CliOptionValues): Promise<number> {
  if (name === '') {
    for (const one of experimentNames)
      await writeJsonLine(describeExperiment((await loadExperiment(one)) as Experiment))
    return 0
  }
  const found = await requireExperiment(name)
  const { sweep, ...rest } = options as Readonly<Record<string, string>>
  const checked = validateCliParameters(found, rest)
  if ('errors' in checked) throw new InputError(checked.errors)
  const points = sweep === undefined ? [checked.values] : resolveSweepPoints(found, sweep, checked.values)
  const totalProgress = new CliProgressReporter()
  for (const [i, values] of points.entries()) {
    const progress = (share: number) => totalProgress.reportFraction((i + share) / points.length)
    const result = await found.run(values, { progress, cancelled: () => false, read: readInputText })
    totalProgress.end()
    await writeJsonLine(result)
  }
  return 0
}

/** Returns the command-line options of an experiment. Without a name, there are no options. */
export async function loadExperimentOptions(name: string | undefined): Promise<CliOptionSpecs> {
  if (name === undefined) return {}
  const { parameters } = await requireExperiment(name)
  const own = parameters.map((parameter): [string, CliOptionSpec] => [
    parameter.name,
    {
      default: String(parameter.default),
      description: `${parameter.meaning.replace(/\.$/, '')} (${describeAllowedValues(parameter)})`,
    },
  ])
  return { ...Object.fromEntries(own), ...SWEEP_OPTION }
}

async function requireExperiment(name: string): Promise<Experiment> {
  const found = await loadExperiment(name)
  if (found !== undefined) return found
  const others = formatDidYouMean(name, experimentNames) ?? `The experiments are ${experimentNames.join(', ')}.`
  throw new InputError([{ path: name, text: `unknown experiment. ${others}` }])
}

/** Returns the parameter values for each run of a sweep. `given` is the sweep's number, starting at 1. */
function resolveSweepPoints(
  experiment: Experiment,
  given: string,
  values: ParameterValues,
): readonly ParameterValues[] {
  const { name, sweeps = [] } = experiment
  const sweep = /^\d{1,3}$/.test(given) ? sweeps[Number(given) - 1] : undefined
  if (sweep !== undefined) {
    const errors = validateEveryRunOfSweep(experiment, sweep, values)
    throwIfInputIsInvalid(errors)
    return parameterValuesPerSweepRun(sweep, values)
  }
  const known = sweeps.map(({ title }, i) => `${i + 1} (${title})`)
  const text =
    known.length === 0
      ? `the experiment ${name} has no parameter sweeps`
      : `expected one of ${known.join(', ')}, got ${given}`
  throw new InputError([{ path: 'sweep', text }])
}

/** Returns an experiment's entry in the list of experiments, including its parameters and their allowed values. */
function describeExperiment({ name, title, summary, parameters, sweeps = [] }: Experiment) {
  return {
    name,
    title,
    summary,
    parameters: Object.fromEntries(
      parameters.map((parameter) => [
        parameter.name,
        { default: parameter.default, takes: describeAllowedValues(parameter), meaning: parameter.meaning },
      ]),
    ),
    sweeps: sweeps.map((sweep) => sweep.title),
  }
}
