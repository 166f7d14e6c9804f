import { validationError } from '../../engine/scenario/fault.ts'
import type { ScenarioFormat } from '../../engine/scenario/parse.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { scenarioSchema } from '../../engine/scenario/schema.ts'
import { isObject } from '../../engine/scenario/shapes.ts'
import { groupFaults } from '../groupFaults.ts'
import { bends } from './bends.ts'
import { configWith, type TiersConfig, tiersActionSchema, tiersConfigSchema } from './config.ts'
import { allCopies, allNodes } from './names.ts'
import { tiersProperties } from './properties.ts'

export const tiersFormat: ScenarioFormat = {
  schema: scenarioSchema('tiers', tiersConfigSchema, tiersActionSchema),
  mutations: bends,
  properties: tiersProperties.properties.map(({ name }) => name),
  check(document, sound) {
    if (
      !isObject(document.config) ||
      !['shards', 'replicas', 'fanOut', 'keys'].every((name) => sound(['config', name]))
    )
      return []
    // A document with a schema error elsewhere arrives without its defaults.
    const { shards, replicas, fanOut, keys } = document.config as TiersConfig
    const config = configWith({ shards, replicas, fanOut, keys })
    const nodes = new Set<unknown>(allNodes(config))
    const copies = new Set<unknown>(allCopies(config))
    const aCopy = `a replica from 1a to ${allCopies(config).at(-1)}`
    const aNode = `u1 to u3, lb, w1 to w3, index, db, jobs or ${aCopy}`
    const faultsIn = (list: string) =>
      (Array.isArray(document[list]) ? (document[list] as ScenarioAction[]) : []).flatMap((action, i) => {
        if (!sound([list, i])) return []
        const { do: verb, node, key, groups } = action
        if (verb === 'partition')
          return groupFaults(
            groups as string[][],
            [list, i, 'groups'],
            (name) => (nodes.has(name) ? undefined : aNode),
            nodes,
          )
        if (Number(key) > config.keys)
          return validationError(`${list}[${i}].key`, `a key from 1 to ${config.keys}`, key)
        const [known, words] = verb === 'stall' || verb === 'clear' ? [copies, aCopy] : [nodes, aNode]
        return node === undefined || known.has(node) ? [] : validationError(`${list}[${i}].node`, words, node, known)
      })
    return [
      ...(config.fanOut > config.shards
        ? [validationError('config.fanOut', `at most ${config.shards}, the number of shards`, config.fanOut)]
        : []),
      ...['actions', 'may', 'solution'].flatMap(faultsIn),
    ]
  },
}
