import { type ValidationError, validationError } from '../engine/scenario/fault.ts'
import type { Experiment, Parameter, ParameterFault, Value, Values } from './experiment.ts'

/**
 * Validates the given values and fills in defaults for the rest. Returns either the complete values or all validation
 * errors.
 */
export function checkValues(
  experiment: Experiment,
  given: Readonly<Record<string, Value>>,
): { readonly values: Values } | { readonly faults: readonly ParameterFault[] } {
  const known = experiment.parameters.map(({ name }) => name)
  const faults = Object.keys(given)
    .filter((name) => !known.includes(name))
    .map(
      (name): ParameterFault => ({
        path: name,
        text: `is not a parameter of the experiment ${experiment.name}. Use one of these parameters: ${known.join(', ')}`,
      }),
    )
  const values: Record<string, Value> = {}
  for (const parameter of experiment.parameters) {
    const value = Object.hasOwn(given, parameter.name) ? read(parameter, given[parameter.name]) : parameter.default
    if (value === undefined)
      faults.push({
        ...validationError(parameter.name, expected(parameter), given[parameter.name]),
        requirement: { kind: 'domain', parameter },
      })
    else values[parameter.name] = value
  }
  if (faults.length === 0) faults.push(...(experiment.validate?.(values) ?? []))
  return faults.length > 0 ? { faults } : { values }
}

/** Like `validateParameters`, but each error has only a path and a text, as the command line reports it. */
export function valuesOf(
  experiment: Experiment,
  given: Readonly<Record<string, Value>>,
): { readonly values: Values } | { readonly faults: readonly ValidationError[] } {
  const checked = checkValues(experiment, given)
  return 'faults' in checked ? { faults: checked.faults.map(({ path, text }) => ({ path, text })) } : checked
}

export function defaultsOf({ parameters }: Experiment): Values {
  return Object.fromEntries(parameters.map((one) => [one.name, one.default]))
}

/**
 * Converts a value, which may be text from the command line, to the parameter's type. Returns undefined if it is
 * invalid.
 */
function read(parameter: Parameter, given: Value | undefined): Value | undefined {
  switch (parameter.kind) {
    case 'number': {
      const number = typeof given === 'string' && given.trim() !== '' ? Number(given) : given
      if (typeof number !== 'number' || !Number.isFinite(number)) return undefined
      if (number < parameter.min || number > parameter.max) return undefined
      return parameter.integer && !Number.isInteger(number) ? undefined : number
    }
    case 'choice':
      return typeof given === 'string' && parameter.options.includes(given) ? given : undefined
    case 'switch':
      return given === true || given === 'true' ? true : given === false || given === 'false' ? false : undefined
    case 'file':
      return typeof given === 'string' ? given : undefined
  }
}

/** Describes the values that a parameter accepts, for an error message. */
export function expected(parameter: Parameter): string {
  switch (parameter.kind) {
    case 'number':
      return `${parameter.integer ? 'an integer' : 'a number'} ${parameter.min}..${parameter.max}`
    case 'choice':
      return `one of ${parameter.options.join(', ')}`
    case 'switch':
      return 'true or false'
    case 'file':
      return 'a text file'
  }
}
