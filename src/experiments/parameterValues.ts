import { createExpectedGotError, type ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import { namesOfItems, withoutItems } from '../engine/text/collections.ts'
import { parsePastedNumber } from '../engine/text/pastedNumber.ts'
import type {
  Experiment,
  ExperimentParameter,
  ParameterValidationError,
  ParameterValue,
  ParameterValues,
} from './experiment.ts'

/**
 * Validates the given values and fills in defaults for the rest. Returns either the complete values or all validation
 * errors.
 */
export function validateParameters(
  experiment: Experiment,
  given: Readonly<Record<string, ParameterValue>>,
  parseNumber: (text: string) => number | undefined = parseTypedNumber,
): { readonly values: ParameterValues } | { readonly errors: readonly ParameterValidationError[] } {
  const known = namesOfItems(experiment.parameters)
  const errors = withoutItems(Object.keys(given), known).map(
    (name): ParameterValidationError => ({
      path: name,
      text: `is not a parameter of the experiment ${experiment.name}. Use one of these parameters: ${known.join(', ')}`,
    }),
  )
  const values: Record<string, ParameterValue> = {}
  for (const parameter of experiment.parameters) {
    const value = Object.hasOwn(given, parameter.name)
      ? parseValue(parameter, given[parameter.name], parseNumber)
      : parameter.default
    if (value === undefined)
      errors.push({
        ...createExpectedGotError(parameter.name, describeAllowedValues(parameter), given[parameter.name]),
        requirement: { kind: 'domain', parameter },
      })
    else values[parameter.name] = value
  }
  if (errors.length === 0) errors.push(...(experiment.validate?.(values) ?? []))
  return errors.length > 0 ? { errors } : { values }
}

/** Like `validateParameters`, but each error has only a path and a text, as the command line reports it. */
export function validateCliParameters(
  experiment: Experiment,
  given: Readonly<Record<string, ParameterValue>>,
): { readonly values: ParameterValues } | { readonly errors: readonly ValidationError[] } {
  // Parse with `Number`, which rejects `10,100`. The page reads that as 10100, but on a command line it is more likely
  // a list of two numbers.
  const checked = validateParameters(experiment, given, Number)
  return 'errors' in checked ? { errors: checked.errors.map(({ path, text }) => ({ path, text })) } : checked
}

export function defaultParameterValues({ parameters }: Experiment): ParameterValues {
  return Object.fromEntries(parameters.map((parameter) => [parameter.name, parameter.default]))
}

function parseTypedNumber(text: string): number | undefined {
  const parsed = parsePastedNumber(text)
  return parsed.ok ? parsed.value : undefined
}

/**
 * Converts a value, which may be text from the command line, to the parameter's type. Returns undefined if it is
 * invalid.
 */
function parseValue(
  parameter: ExperimentParameter,
  given: ParameterValue | undefined,
  parseNumber: (text: string) => number | undefined,
): ParameterValue | undefined {
  switch (parameter.kind) {
    case 'number': {
      const number = typeof given === 'string' && given.trim() !== '' ? parseNumber(given) : given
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
export function describeAllowedValues(parameter: ExperimentParameter): string {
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
