import * as v from 'valibot'
import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import { commonActionSchemas, defineActionSchema, integerSchema, numberSchema } from '../../engine/scenario/schema.ts'
import { optionalField, strictObjectSchema, withDescription } from '../../engine/scenario/schemaHelpers.ts'

export const WEB_TIERS_LIMITS = { shards: 2000, replicas: 3, keys: 200 } as const
export const WEB_TIERS_USERS = ['u1', 'u2', 'u3'] as const

export const webTiersConfigSchema = strictObjectSchema({
  shards: optionalField(
    'The number of shards (parts) into which the cached data is divided.',
    integerSchema(1, WEB_TIERS_LIMITS.shards),
    8,
  ),
  replicas: optionalField(
    'The number of replicas of each shard. The replicas of shard 1 are named 1a, 1b and 1c.',
    integerSchema(1, WEB_TIERS_LIMITS.replicas),
    2,
  ),
  fanOut: optionalField(
    'The fan-out k: each page has k parts, stored on k different shards. k cannot exceed the number of shards.',
    integerSchema(1, WEB_TIERS_LIMITS.shards),
    1,
  ),
  keys: optionalField(
    'The number of web pages. The key of a page is its number. Pages are numbered from 1, and page 1 is the most popular.',
    integerSchema(1, WEB_TIERS_LIMITS.keys),
    100,
  ),
  cacheSize: optionalField(
    'The number of keys that each replica can cache.',
    integerSchema(0, WEB_TIERS_LIMITS.keys),
    100,
  ),
  warm: optionalField(
    'If true, each cache starts with its most popular keys. If false, the caches start empty.',
    v.boolean(),
    true,
  ),
  skew: optionalField(
    'How strongly the simulated users of the load test favor popular keys. Key i is requested with a probability proportional to 1 / i^skew, so 0 makes all keys equally popular.',
    numberSchema(0, 4),
    1,
  ),
  slow: optionalField('The probability that a replica’s reply is slow.', numberSchema(0, 1), 0.01),
  hedge_ms: optionalField(
    'How many milliseconds the web server waits for a replica before it also asks a second replica (a hedged request). 0 turns hedged requests off.',
    numberSchema(0, 100),
    0,
  ),
  updates: optionalField(
    'When an update is confirmed to the user: after all replicas have it ("wait"), or before they have it ("background").',
    v.picklist(['wait', 'background']),
    'wait',
  ),
})

const name = v.pipe(v.string('the name of a node'), v.maxLength(8, 'the name of a node'))
const requestFields = {
  user: optionalField('The user who sends the request.', v.picklist(WEB_TIERS_USERS), 'u2'),
  key: withDescription('The number of the page.', integerSchema(1, WEB_TIERS_LIMITS.keys)),
}
const node = withDescription('A replica of a shard, such as "3a".', name)

const ownActions = [
  defineActionSchema('request', 'A user requests a page.', requestFields),
  defineActionSchema('update', 'A user writes the next version of a page.', requestFields),
  defineActionSchema('stall', 'Makes the next reply of a replica slow.', { node }),
  defineActionSchema('clear', 'Empties the cache of a replica.', { node }),
  defineActionSchema(
    'rebuild',
    'A background job rebuilds the index, which records where each row is on the disk of the database.',
    {},
  ),
] as const

export const webTiersActionSchema = v.variant('do', [...ownActions, ...commonActionSchemas(name)])

export type WebTiersConfig = v.InferOutput<typeof webTiersConfigSchema>
export type WebTiersAction = LabAction<v.InferOutput<(typeof ownActions)[number]>>
export type WebTiersScenario = Scenario<WebTiersConfig, WebTiersAction>

/** Returns a configuration with the given values and defaults for the rest. */
export const createWebTiersConfig = (values: Partial<WebTiersConfig>): WebTiersConfig =>
  v.parse(webTiersConfigSchema, values)
