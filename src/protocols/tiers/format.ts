import type { MutablePseudocodeLine } from '../../engine/scenario/codeMutations.ts'
import { createExpectedGotError } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioParsingRules } from '../../engine/scenario/parse.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/schemaHelpers.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { actionsAcceptedBySchema, validateNodesInActionExist } from '../formatChecks.ts'
import type { WebTiersAction, WebTiersScenario } from './config.ts'
import { createWebTiersConfig, type WebTiersConfig, webTiersActionSchema, webTiersConfigSchema } from './config.ts'
import { getAllCacheReplicas, getAllWebTiersNodes } from './names.ts'
import { webTiersProperties } from './properties.ts'

const LINES = ['answer.hedge', 'answer.retry', 'answer.index', 'update.wait', 'ask.keep', 'put.keep', 'keep.if']

/** The lines that the user can disable. Disabling some makes pages incorrect, and disabling others makes them slow. */
const tiersMutations: readonly MutablePseudocodeLine[] = LINES.map((line) => ({ line, canDisable: true }))

export const webTiersScenarioFormat: ScenarioParsingRules<WebTiersScenario> = {
  schema: scenarioSchema('tiers', webTiersConfigSchema, webTiersActionSchema),
  mutations: tiersMutations,
  properties: namesOfItems(webTiersProperties.properties),
  check(document, isValidAt) {
    if (
      !isObject(document.config) ||
      !['shards', 'replicas', 'fanOut', 'keys'].every((name) => isValidAt(['config', name]))
    )
      return []
    // Apply the defaults here, because the schema does not apply them if the document has an error in another field.
    const { shards, replicas, fanOut, keys } = document.config as WebTiersConfig
    const config = createWebTiersConfig({ shards, replicas, fanOut, keys })
    const nodes = getAllWebTiersNodes(config)
    const replicaNames = getAllCacheReplicas(config)
    const expectedReplica = `a replica from 1a to ${replicaNames.at(-1)}`
    const expectedNode = `u1 to u3, lb, w1 to w3, index, db, jobs or ${expectedReplica}`
    const actionErrors = actionsAcceptedBySchema<WebTiersAction>(document, isValidAt, [
      'actions',
      'may',
      'solution',
    ]).flatMap(({ action, path }) => {
      if ('key' in action && action.key > config.keys)
        return createExpectedGotError([...path, 'key'], `a key from 1 to ${config.keys}`, action.key)
      return action.do === 'stall' || action.do === 'clear'
        ? validateNodesInActionExist(action, path, replicaNames, expectedReplica)
        : validateNodesInActionExist(action, path, nodes, expectedNode)
    })
    return [
      ...(config.fanOut > config.shards
        ? [createExpectedGotError('config.fanOut', `at most ${config.shards}, the number of shards`, config.fanOut)]
        : []),
      ...actionErrors,
    ]
  },
}
