import { chooseReplicasToAskFirst } from '../client/getCoordinator.ts'
import type { QuorumAction } from '../config.ts'
import type { QuorumNodeName } from '../messages.ts'
import { quorumSizeForRequest } from '../settings.ts'
import { countVotes } from '../votes.ts'
import type { QuorumScenarioTraits } from './scenarioTraits.ts'

/**
 * Matches names such as "copy". Swapping two replicas replaces their names everywhere in a state, even in field names,
 * so a replica with such a name is never swapped.
 */
const LIKE_A_FIELD_NAME = /^[a-z][A-Za-z_]+$/

/**
 * Groups the replicas into classes of interchangeable replicas. A strict quorum uses a key's replicas as a set. Two
 * replicas are therefore interchangeable if they have the same votes and every action treats them in the same way.
 */
export function findReplicaSymmetryClasses(traits: QuorumScenarioTraits): QuorumNodeName[][] {
  const { nodes, votes, antiEntropy_us } = traits.quorum
  // Periodic anti-entropy visits the other replicas in a fixed order.
  if (antiEntropy_us !== undefined) return []
  const classes = Map.groupBy(nodes, (name) => {
    const roles = traits.actions.map((action) => roleInAction(name, action, traits))
    return JSON.stringify([countVotes([name], votes), roles, LIKE_A_FIELD_NAME.test(name) && name])
  })
  return [...classes.values()]
}

function roleInAction(name: QuorumNodeName, action: QuorumAction, { quorum }: QuorumScenarioTraits): unknown {
  if (action.do === 'partition') return action.groups.map((group) => group.includes(name))
  if (action.do !== 'put' && action.do !== 'get')
    return Object.values(action).map((value) => [value].flat().includes(name))
  if (action.key === name || (action.do === 'put' && action.value === name)) return name
  const replicas = quorum.replicasOf(action.key)
  if (action.do === 'put') return replicas.includes(name)
  const from = action.from ?? []
  const { size } = quorumSizeForRequest('get', action.r, quorum)
  return [replicas.includes(name), chooseReplicasToAskFirst(replicas, from, size, quorum.votes).includes(name)]
}
