import * as v from 'valibot'
import { action, atLeast, commonActions, integer } from '../../engine/scenario/schema.ts'
import { about, choice, fields, isObject } from '../../engine/scenario/shapes.ts'
import {
  failPart,
  from,
  get,
  id,
  join,
  key,
  keys,
  keyText,
  names,
  nodeOrAll,
  nodes,
  numericId,
  put,
  type ToAll,
  withNames,
} from '../dht/schema.ts'

/** In one round, every node runs all of its maintenance procedures. */
const MAX_ROUNDS = 10_000
export const MAX_SUCCESSORS = 64
const nodeState = fields({
  successors: about(
    'The node’s successor list, nearest successor first.',
    v.pipe(v.array(numericId), v.minLength(1, 'at least one successor'), v.maxLength(MAX_SUCCESSORS)),
  ),
  predecessor: v.optional(about('The node’s predecessor. The default is nil.', v.nullable(numericId)), null),
})

const ms = atLeast(1, 1e9)
const interval = choice(
  [
    about('A fixed interval, in milliseconds.', ms),
    about(
      'A random interval between min and max, in milliseconds.',
      fields({ min: about('The shortest interval.', ms), max: about('The longest interval.', ms) }),
    ),
  ],
  'a number of milliseconds, or {"min", "max"}',
  (value) => (typeof value === 'number' ? 0 : isObject(value) ? 1 : undefined),
)

const maintenance = choice(
  [
    about(
      'Nodes run maintenance, such as stabilize(), only when an action in the scenario starts it.',
      v.literal('manual'),
    ),
    fields({
      stabilize_ms: v.optional(about('The interval at which each node runs stabilize().', interval)),
      fixFingers_ms: v.optional(about('The interval at which each node refreshes one finger.', interval)),
      checkPredecessor_ms: v.optional(
        about('The interval at which each node checks that its predecessor is alive.', interval),
      ),
    }),
  ],
  '"manual", or {"stabilize_ms", "fixFingers_ms", "checkPredecessor_ms"}',
  (value) => (value === 'manual' ? 0 : isObject(value) ? 1 : undefined),
)

const routing = v.picklist(['successor', 'finger'])

export const chordConfigSchema = fields({
  bits: about('The number of bits in an identifier (m). Identifiers range from 0 to 2^m - 1.', integer(3, 32)),
  nodes: about('The nodes in the ring at the start. Their pointers are correct unless `state` overrides them.', nodes),
  keys: v.optional(about('The keys that the ring stores at the start.', keys), {}),
  names,
  state: v.optional(
    about(
      'Sets the initial pointers of individual nodes. Use it to start with a ring whose pointers are wrong.',
      v.record(keyText, nodeState),
    ),
  ),
  successors: v.optional(about('The length of each node’s successor list (r).', integer(1, MAX_SUCCESSORS)), 1),
  replicas: v.optional(
    about(
      'The number of replicas of each key. They are stored on the key’s owner and its successors.',
      integer(1, MAX_SUCCESSORS),
    ),
    1,
  ),
  virtualNodes: v.optional(about('The number of virtual nodes (identifiers) per machine.', integer(1, 1000)), 1),
  variant: v.optional(
    about(
      'The version of the protocol: the lecture slides, the paper (Stoica et al. 2003), or the corrected version (Zave 2017).',
      v.picklist(['lecture', 'paper', 'corrected']),
    ),
    'lecture',
  ),
  routing: v.optional(about('Whether lookups follow successor pointers or use finger tables.', routing), 'successor'),
  mode: v.optional(
    about(
      'In a recursive lookup, each node forwards the request. In an iterative lookup, the starting node contacts each node on the path itself.',
      v.picklist(['recursive', 'iterative']),
    ),
    'recursive',
  ),
  maintenance: v.optional(
    about('When nodes run maintenance (stabilization) to correct their pointers.', maintenance),
    'manual',
  ),
})

const node = about('The node that performs the action.', id)
const ownActions = [
  join,
  action('create', 'A new node creates a ring with itself as the only member.', { node }),
  action(
    'stabilize',
    'The node asks its successor, “Who is your predecessor?” If that predecessor lies between the two nodes, it becomes the new successor. The node then notifies its successor.',
    {
      node: nodeOrAll,
    },
  ),
  action('reconcile', 'The node rebuilds its successor list from its successor’s list.', { node: nodeOrAll }),
  action('update', 'The node removes dead nodes from the front of its successor list.', { node: nodeOrAll }),
  action('fixFingers', 'The node refreshes its finger table, one entry at a time.', { node: nodeOrAll }),
  action(
    'checkPredecessor',
    'The node pings its predecessor. If there is no reply, the node sets its predecessor pointer to nil.',
    {
      node: nodeOrAll,
    },
  ),
  action('leave', 'The node transfers its keys to its successor and leaves the ring permanently.', {
    node: nodeOrAll,
  }),
  failPart,
  action(
    'maintain',
    'Every live node runs stabilize() and its other maintenance procedures. The nodes take turns in identifier order.',
    {
      rounds: about('The number of maintenance rounds.', integer(1, MAX_ROUNDS)),
    },
  ),
  action('lookup', 'Finds the node that is responsible for a key.', {
    from,
    key,
    routing: v.optional(
      about(
        'Whether this lookup follows successor pointers or uses finger tables. The default is `config.routing`.',
        routing,
      ),
    ),
  }),
  get,
  put,
] as const

export const chordActionSchema = v.variant('do', withNames([...ownActions, ...commonActions(id, nodeOrAll)]))

export type ChordConfig = v.InferOutput<typeof chordConfigSchema>
export type ChordAction = v.InferOutput<(typeof ownActions)[number]> | ToAll
