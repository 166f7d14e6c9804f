import * as v from 'valibot'
import { isObject, unionSchemaWithOptionSelector } from '../engine/scenario/schemaHelpers.ts'

/** The schema of the name of a node, such as a worker or an executor. */
export const nodeNameSchema = v.pipe(
  v.string('a name'),
  v.regex(
    /^[A-Za-z][\w.-]{0,23}$/,
    'a name that starts with a letter and has at most 24 letters, digits, periods, underscores or hyphens',
  ),
)

/** Returns the schema of a list with 1 to `max` items. Error messages call an item by `noun`. */
export function nonEmptyListSchema<Item extends v.GenericSchema>(
  description: string,
  item: Item,
  noun: string,
  max: number,
) {
  return v.pipe(
    v.array(item),
    v.minLength(1, `at least one ${noun}`),
    v.maxLength(max, `at most ${max} ${noun}s`),
    v.description(description),
  )
}

/** Returns the schema of a field that gives either the number of nodes or a list of nodes. */
export const countOrListSchema = <const Options extends v.UnionOptions>(options: Options, expected: string) =>
  unionSchemaWithOptionSelector(options, expected, (value) =>
    typeof value === 'number' ? 0 : Array.isArray(value) ? 1 : undefined,
  )

/**
 * Returns a function that decides which option of a union a value belongs to. Option `i` is recognized by the field
 * `fields[i]`, and the first field that the value has wins.
 */
export const createUnionOptionSelector =
  (fields: readonly string[]) =>
  (value: unknown): number | undefined => {
    const index = fields.findIndex((field) => isObject(value) && Object.hasOwn(value, field))
    return index < 0 ? undefined : index
  }
