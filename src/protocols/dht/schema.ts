import * as v from 'valibot'
import { defineActionSchema, integerSchema, SCENARIO_LIMITS } from '../../engine/scenario/schema.ts'
import {
  isObject,
  optionalField,
  strictObjectSchema,
  unionSchemaWithOptionSelector,
  withDescription,
} from '../../engine/scenario/schemaHelpers.ts'
import { FIELDS_THAT_ACCEPT_NAMES } from './hashedNames.ts'
import {
  HEX_OR_BINARY_PATTERN,
  isValidNodeOrKeyName,
  MAX_NODE_OR_KEY_NAMES_PER_LIST,
  NODE_OR_KEY_NAME_PATTERN,
} from './nameHashing.ts'

export const MAX_ID = 2 ** 32 - 1
const idNumber = integerSchema(0, MAX_ID, 'an identifier')
/**
 * The schema of an identifier in a field that does not accept names. Validation sees only numbers, because strings such
 * as "0x2c" are converted first. The schema still allows these strings, so that JSON editors do not flag them.
 */
export const numericIdSchema = unionSchemaWithOptionSelector(
  [
    idNumber,
    withDescription(
      'A hexadecimal or binary number, such as "0x2c" or "0b101".',
      v.pipe(v.string(), v.regex(HEX_OR_BINARY_PATTERN)),
    ),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  () => 0,
) as v.GenericSchema<number>
const name = v.pipe(v.string(), v.regex(NODE_OR_KEY_NAME_PATTERN, 'a name'))
/**
 * The schema of an identifier or a name. Validation sees only numbers, because names are hashed first. The schema still
 * allows names, so that JSON editors do not flag them.
 */
export const dhtIdSchema = unionSchemaWithOptionSelector(
  [
    idNumber,
    withDescription(
      'A number such as "0x2c" or "0b101", or a name. A name is hashed with SHA-1, and the first bits of the hash become the identifier.',
      name,
    ),
  ],
  `an identifier from 0 to ${MAX_ID}`,
  (value) => (isValidNodeOrKeyName(value) ? 1 : 0),
) as v.GenericSchema<number>

const nameList = v.pipe(
  v.array(name),
  v.maxLength(MAX_NODE_OR_KEY_NAMES_PER_LIST, `at most ${MAX_NODE_OR_KEY_NAMES_PER_LIST} names`),
)
export const nodeAndKeyNamesSchema = optionalField(
  'If you gave names to nodes or keys, this field remembers them, because the saved file has only their hashes (identifiers). The app adds it when you save.',
  strictObjectSchema({
    nodes: optionalField('The node names that were hashed to produce identifiers.', nameList),
    keys: optionalField('The key names that were hashed to produce identifiers.', nameList),
  }),
)

/** Adds the `names` field to each action that refers to nodes or keys. */
export function addNamesFieldToActionSchemas<
  const Actions extends readonly (v.GenericSchema & { readonly entries: v.ObjectEntries })[],
>(actions: Actions): Actions {
  return actions.map((action) =>
    Object.keys(action.entries).some((field) => field in FIELDS_THAT_ACCEPT_NAMES)
      ? withDescription(
          v.getDescription(action) ?? '',
          strictObjectSchema({ ...action.entries, names: nodeAndKeyNamesSchema }),
        )
      : action,
  ) as unknown as Actions
}

export const nodeOrAllSchema = unionSchemaWithOptionSelector(
  [
    withDescription('The node that performs the action.', dhtIdSchema),
    withDescription('Every live node performs it, lowest identifier first.', v.literal('all')),
  ],
  'an identifier, or "all"',
  (value) => (typeof value === 'number' || isValidNodeOrKeyName(value) ? 0 : value === 'all' ? 1 : undefined),
)
const INTEGER = /^(0|[1-9]\d{0,9})$/
export const numericKeyStringSchema = v.pipe(
  v.string(),
  v.regex(new RegExp(`${INTEGER.source}|${HEX_OR_BINARY_PATTERN.source}`), 'a key (an integer in quotes)'),
)
const keyOrName = v.pipe(
  v.string(),
  v.regex(
    new RegExp(`${INTEGER.source}|${NODE_OR_KEY_NAME_PATTERN.source}`),
    'a key (an integer in quotes, or a name)',
  ),
)
const value = v.pipe(v.string(), v.maxLength(200, 'at most 200 characters'))

export const dhtNodesSchema = unionSchemaWithOptionSelector(
  [
    withDescription(
      'The identifiers of the nodes.',
      v.pipe(v.array(dhtIdSchema), v.maxLength(SCENARIO_LIMITS.nodes, `at most ${SCENARIO_LIMITS.nodes} nodes`)),
    ),
    strictObjectSchema({
      count: withDescription(
        'The number of machines to create, if you do not list the nodes yourself.',
        integerSchema(0, SCENARIO_LIMITS.nodes),
      ),
      placement: optionalField(
        'How the created nodes get their identifiers. "hash": by hashing their names. "even": evenly spaced. "random": at random.',
        v.picklist(['hash', 'even', 'random']),
        'random',
      ),
    }),
  ],
  'a list of identifiers, or {"count", "placement"}',
  (value) => (Array.isArray(value) ? 0 : isObject(value) ? 1 : undefined),
)

export const dhtKeysSchema = unionSchemaWithOptionSelector(
  [
    strictObjectSchema({
      count: withDescription(
        'The number of random keys to create, if you do not list the keys yourself.',
        integerSchema(0, SCENARIO_LIMITS.nodes),
      ),
    }),
    withDescription('An object that maps each key to its value.', v.record(keyOrName, value)),
  ],
  'an object of keys and values, or {"count"}',
  (value) => (!isObject(value) ? undefined : Object.hasOwn(value, 'count') ? 0 : 1),
)

/** The fields that the actions `lookup`, `get` and `put` have in common. */
export const dhtRequestFieldSchemas = {
  from: withDescription('The node where the request starts.', dhtIdSchema),
  key: withDescription('The key. It has the same range of identifiers as the nodes.', dhtIdSchema),
}

/** Returns the schema of a join, with the fields that only one lab has. */
export const defineDhtJoinActionSchema = <Fields extends v.ObjectEntries>(ownFields: Fields) =>
  defineActionSchema('join', 'A new node joins by contacting an existing node.', {
    node: withDescription('The identifier of the new node.', dhtIdSchema),
    via: withDescription('The existing node that the new node contacts.', dhtIdSchema),
    ...ownFields,
  })

export const crashRandomNodesActionSchema = defineActionSchema(
  'failPart',
  'Crashes a random fraction of the live nodes at the same time.',
  {
    percent: withDescription('The percentage of live nodes that crash.', integerSchema(1, 99)),
    seed: optionalField('The random seed. The same seed selects the same nodes.', integerSchema(0, 999_999), 1),
  },
)

export const dhtGetActionSchema = defineActionSchema('get', 'Reads the value of a key.', dhtRequestFieldSchemas)

export const dhtPutActionSchema = defineActionSchema('put', 'Stores a value under a key.', {
  ...dhtRequestFieldSchemas,
  value: withDescription('The value to store.', value),
})

/** A crash or recover action that applies to all nodes at once. */
export interface CrashOrRecoverAllAction {
  readonly do: 'crash' | 'recover'
  readonly node: 'all'
}
