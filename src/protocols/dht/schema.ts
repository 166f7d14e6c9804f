import * as v from 'valibot'
import { action, integer, LIMITS } from '../../engine/scenario/schema.ts'
import { about, choice, fields, isObject } from '../../engine/scenario/shapes.ts'
import { NAMED_FIELDS } from './names.ts'
import { isName, MOST_NAMES, NAME, PREFIXED_NUMBER } from './naming.ts'

const MAX_ID = 2 ** 32 - 1
const idNumber = integer(0, MAX_ID, 'an identifier')
/**
 * An identifier that cannot be a name. The string form is listed only for editors, because it is converted to a number
 * before validation.
 */
export const numericId = choice(
  [
    idNumber,
    about('A hexadecimal or binary number, such as "0x2c" or "0b101".', v.pipe(v.string(), v.regex(PREFIXED_NUMBER))),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  () => 0,
) as v.GenericSchema<number>
const name = v.pipe(v.string(), v.regex(NAME, 'a name'))
/**
 * An identifier or a name. The name form is listed only for editors, because names are hashed to numbers before
 * validation.
 */
export const id = choice(
  [
    idNumber,
    about(
      'A number such as "0x2c" or "0b101", or a name. A name is hashed with SHA-1, and the first bits of the hash become the identifier.',
      name,
    ),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  (value) => (isName(value) ? 1 : 0),
) as v.GenericSchema<number>

const nameList = v.pipe(v.array(name), v.maxLength(MOST_NAMES, `at most ${MOST_NAMES} names`))
export const names = v.optional(
  about(
    'The names that were hashed to produce these identifiers. This field is added when a scenario is saved.',
    fields({
      nodes: v.optional(about('The names of nodes.', nameList)),
      keys: v.optional(about('The names of keys.', nameList)),
    }),
  ),
)

/** Adds the `names` field to each action that refers to nodes or keys. */
export function withNames<const Actions extends readonly (v.GenericSchema & { readonly entries: v.ObjectEntries })[]>(
  actions: Actions,
): Actions {
  return actions.map((one) =>
    Object.keys(one.entries).some((field) => field in NAMED_FIELDS)
      ? about(v.getDescription(one) ?? '', fields({ ...one.entries, names }))
      : one,
  ) as unknown as Actions
}

export const nodeOrAll = choice(
  [about('One node.', id), about('Every live node, in identifier order.', v.literal('all'))],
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

export const nodes = choice(
  [
    about(
      'The identifiers of the nodes.',
      v.pipe(v.array(id), v.maxLength(LIMITS.nodes, `at most ${LIMITS.nodes} nodes`)),
    ),
    fields({
      count: about('The number of machines.', integer(0, LIMITS.nodes)),
      placement: v.optional(
        about(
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

export const keys = choice(
  [
    fields({ count: about('The number of keys. Their identifiers are random.', integer(0, LIMITS.nodes)) }),
    about('An object that maps each key to its value.', v.record(keyOrName, value)),
  ],
  'an object of keys and values, or {"count"}',
  (value) => (!isObject(value) ? undefined : Object.hasOwn(value, 'count') ? 0 : 1),
)

export const key = about('The key. Keys and nodes share one identifier space.', id)
export const from = about('The node where the request starts.', id)

export const join = action('join', 'A new node joins by contacting an existing node.', {
  node: about('The identifier of the new node.', id),
  via: about('The existing node that the new node contacts.', id),
})

export const failPart = action('failPart', 'Crashes a random fraction of the live nodes at the same time.', {
  percent: about('The percentage of live nodes that crash.', integer(1, 99)),
  seed: v.optional(about('The random seed. The same seed selects the same nodes.', integer(0, 999_999)), 1),
})

export const get = action('get', 'Reads the value of a key.', { from, key })

export const put = action('put', 'Stores a value under a key.', {
  from,
  key,
  value: about('The value to store.', value),
})

/** A crash or recover action that applies to all nodes at once. */
export interface ToAll {
  readonly do: 'crash' | 'fail' | 'recover'
  readonly node: 'all'
}
