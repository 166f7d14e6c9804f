import * as v from 'valibot'
import { action, atLeast, commonActions, integer } from '../../engine/scenario/schema.ts'
import { about, fields } from '../../engine/scenario/shapes.ts'

export const MOST = { shards: 2000, replicas: 3, keys: 200 } as const
export const USERS = ['u1', 'u2', 'u3'] as const

export const tiersConfigSchema = fields({
  shards: v.optional(about('The number of cache shards.', integer(1, MOST.shards)), 8),
  replicas: v.optional(
    about(
      'The number of replicas of each shard. The replicas of shard 1 are named 1a, 1b and 1c.',
      integer(1, MOST.replicas),
    ),
    2,
  ),
  fanOut: v.optional(
    about(
      'The fan-out k: each page has k parts, stored on k different shards. k cannot exceed the number of shards.',
      integer(1, MOST.shards),
    ),
    1,
  ),
  keys: v.optional(
    about('The number of pages. Pages are numbered from 1, and page 1 is the most popular.', integer(1, MOST.keys)),
    100,
  ),
  cacheSize: v.optional(about('The number of keys that each replica can cache.', integer(0, MOST.keys)), 100),
  warm: v.optional(
    about('If true, each cache starts with its most popular keys. If false, the caches start empty.', v.boolean()),
    true,
  ),
  skew: v.optional(
    about(
      'How strongly the load test favors popular keys. Key i is requested with a probability proportional to 1 / i^skew, so 0 makes all keys equally popular.',
      atLeast(0, 4),
    ),
    1,
  ),
  slow: v.optional(about('The probability that a replica’s reply is slow.', atLeast(0, 1)), 0.01),
  hedge_ms: v.optional(
    about(
      'The delay before a hedged request goes to a second replica, in milliseconds. 0 disables hedging.',
      atLeast(0, 100),
    ),
    0,
  ),
  updates: v.optional(
    about(
      'When an update is confirmed to the user: after all replicas have it ("wait"), or before they have it ("background").',
      v.picklist(['wait', 'background']),
    ),
    'wait',
  ),
})

const name = v.pipe(v.string('the name of a node'), v.maxLength(8, 'the name of a node'))
const asking = {
  user: v.optional(about('The user who sends the request.', v.picklist(USERS)), 'u2'),
  key: about('The number of the page.', integer(1, MOST.keys)),
}
const node = about('A replica of a shard, such as "3a".', name)

const ownActions = [
  action('request', 'A user requests a page.', asking),
  action('update', 'A user writes the next version of a page.', asking),
  action('stall', 'Makes the next reply of a replica slow.', { node }),
  action('clear', 'Empties the cache of a replica.', { node }),
  action('rebuild', 'A background job rebuilds the index from the database.', {}),
] as const

export const tiersActionSchema = v.variant('do', [...ownActions, ...commonActions(name)])

export type TiersConfig = v.InferOutput<typeof tiersConfigSchema>
export type TiersAction = v.InferOutput<(typeof ownActions)[number]>

/** Returns a configuration with the given values and defaults for the rest. */
export const configWith = (values: Partial<TiersConfig>): TiersConfig => v.parse(tiersConfigSchema, values)
