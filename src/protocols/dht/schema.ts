import * as v from 'valibot'
import { defineActionSchema, integerSchema, SCENARIO_LIMITS } from '../../engine/scenario/schema.ts'
import { isObject, strictObjectSchema, unionByShape, withDescription } from '../../engine/scenario/shapes.ts'
import { NAMED_FIELDS } from './names.ts'
import { isName, MOST_NAMES, NAME, PREFIXED_NUMBER } from './naming.ts'

const MAX_ID = 2 ** 32 - 1
const idNumber = integerSchema(0, MAX_ID, 'an identifier')
/**
 * An identifier that cannot be a name. The string form is listed only for editors, because it is converted to a number
 * before validation.
 */
export const numericId = unionByShape(
  [
    idNumber,
    withDescription(
      'A hexadecimal or binary number, such as "0x2c" or "0b101".',
      v.pipe(v.string(), v.regex(PREFIXED_NUMBER)),
    ),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  () => 0,
) as v.GenericSchema<number>
const name = v.pipe(v.string(), v.regex(NAME, 'a name'))
/**
 * An identifier or a name. The name form is listed only for editors, because names are hashed to numbers before
 * validation.
 */
export const id = unionByShape(
  [
    idNumber,
    withDescription(
      'A number such as "0x2c" or "0b101", or a name. A name is hashed with SHA-1, and the first bits of the hash become the identifier.',
      name,
    ),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  (value) => (isName(value) ? 1 : 0),
) as v.GenericSchema<number>

const nameList = v.pipe(v.array(name), v.maxLength(MOST_NAMES, `at most ${MOST_NAMES} names`))
export const names = v.optional(
  withDescription(
    'The names that were hashed to produce these identifiers. This field is added when a scenario is saved.',
    strictObjectSchema({
      nodes: v.optional(withDescription('The names of nodes.', nameList)),
      keys: v.optional(withDescription('The names of keys.', nameList)),
    }),
  ),
)

/** Adds the `names` field to each action that refers to nodes or keys. */
export function withNames<const Actions extends readonly (v.GenericSchema & { readonly entries: v.ObjectEntries })[]>(
  actions: Actions,
): Actions {
  return actions.map((one) =>
    Object.keys(one.entries).some((field) => field in NAMED_FIELDS)
      ? withDescription(v.getDescription(one) ?? '', strictObjectSchema({ ...one.entries, names }))
      : one,
  ) as unknown as Actions
}

export const nodeOrAll = unionByShape(
  [withDescription('One node.', id), withDescription('Every live node, in identifier order.', v.literal('all'))],
  'an identifier, or "all"',
  (value) => (typeof value === 'number' || isName(value) ? 0 : value === 'all' ? 1 : undefined),
)
const INTEGER = /^(0|[1-9]\d{0,9})$/
export const keyText = v.pipe(
  v.string(),
  v.regex(new RegExp(`${INTEGER.source}|${PREFIXED_NUMBER.source}`), 'a key (an integer in quotes)'),
)
const keyOrName = v.pipe(
  v.string(),
  v.regex(new RegExp(`${INTEGER.source}|${NAME.source}`), 'a key (an integer in quotes, or a name)'),
)
const value = v.pipe(v.string(), v.maxLength(200, 'at most 200 characters'))

export const nodes = unionByShape(
  [
    withDescription(
      'The identifiers of the nodes.',
      v.pipe(v.array(id), v.maxLength(SCENARIO_LIMITS.nodes, `at most ${SCENARIO_LIMITS.nodes} nodes`)),
    ),
    strictObjectSchema({
      count: withDescription('The number of machines.', integerSchema(0, SCENARIO_LIMITS.nodes)),
      placement: v.optional(
        withDescription(
          'How identifiers are chosen: by hashing names, evenly spaced, or at random.',
          v.picklist(['hash', 'even', 'random']),
        ),
        'random',
      ),
    }),
  ],
  'a list of identifiers, or {"count", "placement"}',
  (value) => (Array.isArray(value) ? 0 : isObject(value) ? 1 : undefined),
)

export const keys = unionByShape(
  [
    strictObjectSchema({
      count: withDescription(
        'The number of keys. Their identifiers are random.',
        integerSchema(0, SCENARIO_LIMITS.nodes),
      ),
    }),
    withDescription('An object that maps each key to its value.', v.record(keyOrName, value)),
  ],
  'an object of keys and values, or {"count"}',
  (value) => (!isObject(value) ? undefined : Object.hasOwn(value, 'count') ? 0 : 1),
)

export const key = withDescription('The key. Keys and nodes share one identifier space.', id)
export const from = withDescription('The node where the request starts.', id)

export const join = defineActionSchema('join', 'A new node joins by contacting an existing node.', {
  node: withDescription('The identifier of the new node.', id),
  via: withDescription('The existing node that the new node contacts.', id),
})

export const failPart = defineActionSchema(
  'failPart',
  'Crashes a random fraction of the live nodes at the same time.',
  {
    percent: withDescription('The percentage of live nodes that crash.', integerSchema(1, 99)),
    seed: v.optional(
      withDescription('The random seed. The same seed selects the same nodes.', integerSchema(0, 999_999)),
      1,
    ),
  },
)

export const get = defineActionSchema('get', 'Reads the value of a key.', { from, key })

export const put = defineActionSchema('put', 'Stores a value under a key.', {
  from,
  key,
  value: withDescription('The value to store.', value),
})

/** A crash or recover action that applies to all nodes at once. */
export interface ToAll {
  readonly do: 'crash' | 'fail' | 'recover'
  readonly node: 'all'
}
