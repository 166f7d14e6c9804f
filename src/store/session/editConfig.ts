import { editScenario } from './editScenario.ts'

/**
 * Changes some values in the scenario's `config` and runs the scenario again. See `editScenario` for the other
 * parameters.
 */
export function editScenarioConfig<Config extends object>(
  parameterName: string,
  values: Partial<Config> | ((config: Config) => Partial<Config>),
  cursor?: number,
): void {
  editScenario<Config>(
    parameterName,
    (old) => ({ ...old, config: { ...old.config, ...(typeof values === 'function' ? values(old.config) : values) } }),
    cursor,
  )
}

/**
 * Returns a function that creates the `value` and `onChange` props for an input that edits one field of `config`.
 *
 * @param edit applies a change. A lab passes its own function if it must also adjust other parts of the scenario.
 */
export function createConfigInputPropsFactory<Config extends object>(
  config: Config,
  edit: (parameterName: string, values: Partial<Config>) => void = editScenarioConfig,
) {
  return <Field extends keyof Config>(field: Field, parameterName: string) => ({
    value: config[field],
    onChange: (value: Config[Field]) => edit(parameterName, { [field]: value } as unknown as Partial<Config>),
  })
}
