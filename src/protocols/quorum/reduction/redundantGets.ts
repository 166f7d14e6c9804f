import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'

const isTimed = ({ at_step, at_ms }: ScenarioAction): boolean => at_step !== undefined || at_ms !== undefined

/**
 * Returns the gets that the search can omit. A get without repair changes no replica, and without message loss it can
 * finish at once. It therefore matters only if the property or a later put uses its result.
 */
export function findRedundantGets(traits: QuorumScenarioTraits): ReadonlySet<ScenarioAction> {
  const { quorum, actions, checks, hasRepair, canLoseMessages } = traits
  if (hasRepair || canLoseMessages || checks('Linearizable', 'ReplicasAgree')) return new Set()
  // With vector clocks, a client's next put builds on the result of its get.
  const canAffectVersion = (get: ScenarioAction, index: number): boolean =>
    quorum.versions !== 'timestamp' &&
    actions.some(
      (put, i) => put.do === 'put' && put.client === get.client && (i > index || isTimed(put) || isTimed(get)),
    )
  const gets = actions.filter((action, i) => action.do === 'get' && !canAffectVersion(action, i))
  if (checks('EveryPutOnWReplicas')) return new Set(gets)
  // If a client only reads and repeats a get, its last such get is enough. That get can start at any moment at which an
  // earlier one could, with the same result.
  const isUntimedGet = (action: ScenarioAction): boolean => action.do === 'get' && !isTimed(action)
  const onlyReads = (client: unknown): boolean =>
    actions.every((action) => (action.client !== client && action.node !== client) || isUntimedGet(action))
  const requests = gets.map(({ client, key, from, r }) => JSON.stringify([client, key, from, r]))
  return new Set(gets.filter((get, i) => onlyReads(get.client) && requests.includes(requests[i] as string, i + 1)))
}
