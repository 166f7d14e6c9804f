import {
  createYieldToEventLoop,
  type Experiment,
  type ExperimentCallbacks,
  type ExperimentParameter,
  type ExperimentResult,
  type ParameterValidationError,
  type YieldToEventLoop,
} from './experiment.ts'

type ValueOf<P extends ExperimentParameter> = P extends { kind: 'choice'; options: readonly (infer Option)[] }
  ? Option
  : { number: number; switch: boolean; choice: string; file: string }[P['kind']]

/** The validated values of a list of parameters, by name. */
export type ParameterValuesOf<Parameters extends readonly ExperimentParameter[]> = {
  readonly [P in Parameters[number] as P['name']]: ValueOf<P>
}

/**
 * The fields of a result that an experiment computes. `defineExperiment` adds the experiment's name and the parameter
 * values.
 */
export type ComputedExperimentResult = Pick<ExperimentResult, 'summary' | 'series' | 'note'> &
  Partial<Pick<ExperimentResult, 'reference'>>

interface ExperimentDefinition<Parameters extends readonly ExperimentParameter[]>
  extends Omit<Experiment, 'parameters' | 'validate' | 'run'> {
  readonly parameters: Parameters
  validate?(values: ParameterValuesOf<Parameters>): readonly ParameterValidationError[]
  run(
    values: ParameterValuesOf<Parameters>,
    yieldControl: YieldToEventLoop,
    control: ExperimentCallbacks,
  ): Promise<ComputedExperimentResult>
}

/**
 * Defines an experiment whose `validate` and `run` receive values with the types of its parameters. The experiment's
 * name and the values are added to each result.
 */
export function defineExperiment<const Parameters extends readonly ExperimentParameter[]>(
  definition: ExperimentDefinition<Parameters>,
): Experiment {
  // The cast is safe because callers pass only values that `validateParameters` has accepted.
  const untyped = definition as unknown as ExperimentDefinition<readonly ExperimentParameter[]>
  return {
    ...untyped,
    async run(values, control) {
      const measurement = await untyped.run(values, createYieldToEventLoop(control), control)
      const { summary, series, reference = [], ...rest } = measurement
      return { name: definition.name, parameters: values, summary, series, reference, ...rest }
    },
  }
}
