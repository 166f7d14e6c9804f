import * as v from 'valibot'
import { commonActionSchemas, defineActionSchema, integerSchema, numberSchema } from '../../engine/scenario/schema.ts'
import { isObject, strictObjectSchema, unionByShape, withDescription } from '../../engine/scenario/schemaHelpers.ts'
import {
  type AllNodesFaultAction,
  addNamesToActionSchemas,
  dhtGetActionSchema,
  dhtIdSchema,
  dhtJoinActionSchema,
  dhtKeySchema,
  dhtKeysSchema,
  dhtNodesSchema,
  dhtPutActionSchema,
  failPartActionSchema,
  hashedNamesSchema,
  keyTextSchema,
  nodeOrAllSchema,
  numericIdSchema,
  startNodeSchema,
} from '../dht/schema.ts'

/** In one round, every node runs all of its maintenance procedures. */
const MAX_ROUNDS = 10_000
export const MAX_SUCCESSOR_LIST_LENGTH = 64
const nodeState = strictObjectSchema({
  successors: withDescription(
    'The node’s successor list, nearest successor first.',
    v.pipe(v.array(numericIdSchema), v.minLength(1, 'at least one successor'), v.maxLength(MAX_SUCCESSOR_LIST_LENGTH)),
  ),
  predecessor: v.optional(
    withDescription('The node’s predecessor. The default is nil.', v.nullable(numericIdSchema)),
    null,
  ),
})

const ms = numberSchema(1, 1e9)
const interval = unionByShape(
  [
    withDescription('A fixed interval, in milliseconds.', ms),
    withDescription(
      'A random interval between min and max, in milliseconds.',
      strictObjectSchema({
        min: withDescription('The shortest interval.', ms),
        max: withDescription('The longest interval.', ms),
      }),
    ),
  ],
  'a number of milliseconds, or {"min", "max"}',
  (value) => (typeof value === 'number' ? 0 : isObject(value) ? 1 : undefined),
)

const maintenance = unionByShape(
  [
    withDescription(
      'Nodes run maintenance, such as stabilize(), only when an action in the scenario starts it.',
      v.literal('manual'),
    ),
    strictObjectSchema({
      stabilize_ms: v.optional(withDescription('The interval at which each node runs stabilize().', interval)),
      fixFingers_ms: v.optional(withDescription('The interval at which each node refreshes one finger.', interval)),
      checkPredecessor_ms: v.optional(
        withDescription('The interval at which each node checks that its predecessor is alive.', interval),
      ),
    }),
  ],
  '"manual", or {"stabilize_ms", "fixFingers_ms", "checkPredecessor_ms"}',
  (value) => (value === 'manual' ? 0 : isObject(value) ? 1 : undefined),
)

const routing = v.picklist(['successor', 'finger'])

export const chordConfigSchema = strictObjectSchema({
  bits: withDescription(
    'The number of bits in an identifier (m). Identifiers range from 0 to 2^m - 1.',
    integerSchema(3, 32),
  ),
  nodes: withDescription(
    'The nodes in the ring at the start. Their pointers are correct unless `state` overrides them.',
    dhtNodesSchema,
  ),
  keys: v.optional(withDescription('The keys that the ring stores at the start.', dhtKeysSchema), {}),
  names: hashedNamesSchema,
  state: v.optional(
    withDescription(
      'Sets the initial pointers of individual nodes. Use it to start with a ring whose pointers are wrong.',
      v.record(keyTextSchema, nodeState),
    ),
  ),
  successors: v.optional(
    withDescription('The length of each node’s successor list (r).', integerSchema(1, MAX_SUCCESSOR_LIST_LENGTH)),
    1,
  ),
  replicas: v.optional(
    withDescription(
      'The number of replicas of each key. They are stored on the key’s owner and its successors.',
      integerSchema(1, MAX_SUCCESSOR_LIST_LENGTH),
    ),
    1,
  ),
  virtualNodes: v.optional(
    withDescription('The number of virtual nodes (identifiers) per machine.', integerSchema(1, 1000)),
    1,
  ),
  variant: v.optional(
    withDescription(
      'The version of the protocol: the lecture slides, the paper (Stoica et al. 2003), or the corrected version (Zave 2017).',
      v.picklist(['lecture', 'paper', 'corrected']),
    ),
    'lecture',
  ),
  routing: v.optional(
    withDescription('Whether lookups follow successor pointers or use finger tables.', routing),
    'successor',
  ),
  mode: v.optional(
    withDescription(
      'In a recursive lookup, each node forwards the request. In an iterative lookup, the starting node contacts each node on the path itself.',
      v.picklist(['recursive', 'iterative']),
    ),
    'recursive',
  ),
  maintenance: v.optional(
    withDescription('When nodes run maintenance (stabilization) to correct their pointers.', maintenance),
    'manual',
  ),
})

const node = withDescription('The node that performs the action.', dhtIdSchema)
const ownActions = [
  dhtJoinActionSchema,
  defineActionSchema('create', 'A new node creates a ring with itself as the only member.', { node }),
  defineActionSchema(
    'stabilize',
    'The node asks its successor, “Who is your predecessor?” If that predecessor lies between the two nodes, it becomes the new successor. The node then notifies its successor.',
    {
      node: nodeOrAllSchema,
    },
  ),
  defineActionSchema('reconcile', 'The node rebuilds its successor list from its successor’s list.', {
    node: nodeOrAllSchema,
  }),
  defineActionSchema('update', 'The node removes dead nodes from the front of its successor list.', {
    node: nodeOrAllSchema,
  }),
  defineActionSchema('fixFingers', 'The node refreshes its finger table, one entry at a time.', {
    node: nodeOrAllSchema,
  }),
  defineActionSchema(
    'checkPredecessor',
    'The node pings its predecessor. If there is no reply, the node sets its predecessor pointer to nil.',
    {
      node: nodeOrAllSchema,
    },
  ),
  defineActionSchema('leave', 'The node transfers its keys to its successor and leaves the ring permanently.', {
    node: nodeOrAllSchema,
  }),
  failPartActionSchema,
  defineActionSchema(
    'maintain',
    'Every live node runs stabilize() and its other maintenance procedures. The nodes take turns in identifier order.',
    {
      rounds: withDescription('The number of maintenance rounds.', integerSchema(1, MAX_ROUNDS)),
    },
  ),
  defineActionSchema('lookup', 'Finds the node that is responsible for a key.', {
    from: startNodeSchema,
    key: dhtKeySchema,
    routing: v.optional(
      withDescription(
        'Whether this lookup follows successor pointers or uses finger tables. The default is `config.routing`.',
        routing,
      ),
    ),
  }),
  dhtGetActionSchema,
  dhtPutActionSchema,
] as const

export const chordActionSchema = v.variant(
  'do',
  addNamesToActionSchemas([...ownActions, ...commonActionSchemas(dhtIdSchema, nodeOrAllSchema)]),
)

export type ChordConfig = v.InferOutput<typeof chordConfigSchema>
export type ChordAction = v.InferOutput<(typeof ownActions)[number]> | AllNodesFaultAction
