import * as v from 'valibot'
import { isObjectOrArray } from '../text/collections.ts'
import { describeExpectedValue } from './createExpectedGotError.ts'

/** Adds a description to a schema. It appears in the published JSON Schema. */
export function withDescription<S extends v.GenericSchema>(description: string, schema: S) {
  return v.pipe(schema, v.description(description))
}

/** Returns the schema of an optional field, with a description. If the field is omitted, it gets `defaultValue`. */
export function optionalField<S extends v.GenericSchema, const Default extends v.Default<S, undefined> = undefined>(
  description: string,
  schema: S,
  defaultValue?: Default,
) {
  return v.optional(withDescription(description, schema), defaultValue as Default)
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return isObjectOrArray(value) && !Array.isArray(value)
}

/**
 * Returns a schema for an object with these fields and no others. It extends valibot's `strictObject`: it rejects
 * arrays, reports every unknown field instead of only the first, and describes the expected value of a missing field.
 */
export function strictObjectSchema<const E extends v.ObjectEntries>(entries: E) {
  const schema = v.strictObject(entries, (issue) => {
    const name = issue.path?.[0]?.key as string | undefined
    const isMissing = name !== undefined && Object.hasOwn(entries, name)
    return isMissing ? describeExpectedValue(entries[name] as v.GenericSchema) : 'an object'
  })
  const plain = schema as unknown as v.StrictObjectSchema<v.ObjectEntries, undefined>
  return withCustomRun(schema, (dataset, config) => {
    const input = dataset.value
    if (Array.isArray(input)) {
      v._addIssue(plain, 'type', dataset, config)
      return dataset
    }
    const output = plain['~run'](dataset, config)
    if (!isObject(input)) return output
    const unknown = Object.keys(input).filter((key) => !Object.hasOwn(entries, key))
    for (const key of unknown.slice(1)) {
      const path: [v.ObjectPathItem] = [{ type: 'object', origin: 'key', input, key, value: input[key] }]
      v._addIssue(plain, 'key', output, config, { input: key, expected: 'never', path })
    }
    // Attach the names of the known fields to each "unknown field" issue. They are used to suggest "Did you mean …?".
    for (const issue of output.issues ?? []) {
      if (issue.expected === 'never' && issue.path?.length === 1)
        Object.assign(issue, { requirement: Object.keys(entries) })
    }
    return output
  })
}

/**
 * Returns a union schema that selects one option by inspecting the value, so the errors refer to the shape that the
 * author intended. `selectOption` returns the option's index, or undefined if no option applies.
 */
export function unionSchemaWithOptionSelector<const O extends v.UnionOptions>(
  options: O,
  expected: string,
  selectOption: (value: unknown) => number | undefined,
) {
  const schema = v.union(options, expected)
  return withCustomRun(schema, (dataset, config) => {
    const index = selectOption(dataset.value)
    if (index !== undefined) return (options[index] as v.GenericSchema)['~run'](dataset, config)
    v._addIssue(schema as v.UnionSchema<v.UnionOptions, string>, 'type', dataset, config)
    return dataset
  })
}

/** Returns a copy of the schema with a custom validation function. */
function withCustomRun<S extends v.GenericSchema>(
  schema: S,
  run: (dataset: v.UnknownDataset, config: v.Config<v.BaseIssue<unknown>>) => unknown,
): S {
  return { ...schema, '~run': run }
}
