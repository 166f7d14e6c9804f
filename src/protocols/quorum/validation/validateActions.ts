import {
  createExpectedGotError,
  formatDocumentPath,
  type IsValidAtPath,
  type ValidationError,
} from '../../../engine/scenario/createExpectedGotError.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { DownNodeTracker } from '../../downNodes.ts'
import { validateAtMost } from '../../formatChecks.ts'
import { validatePartitionGroups } from '../../validatePartitionGroups.ts'
import type { QuorumAction } from '../config.ts'
import { isQuorumRequestAction, QUORUM_LIMITS, type QuorumConfig } from '../config.ts'
import type { QuorumNodeName } from '../messages.ts'
import { createReplicaPlacement } from '../placement.ts'
import { clientNamesInAction } from '../population.ts'
import { validateQuorumSizeOfRequest } from './validateVotes.ts'

const KNOWN_NODE = 'the name of a replica, or of a client that appears in another action'

/** Returns an error for each action that names an unknown node or a node that is down at that point. */
export function validateQuorumActions(
  actions: readonly QuorumAction[],
  config: QuorumConfig,
  isConfigValid: boolean,
  isValidAt: IsValidAtPath,
): ValidationError[] {
  const parsed = actions.map((action, i) => (isValidAt(['actions', i]) ? action : undefined))
  const validActions = parsed.filter(isNotUndefined)
  // Include the clients that appear only in user actions (those with `at_step`), because a partition action may name
  // them too.
  const clients = new Set(validActions.flatMap(clientNamesInAction))
  const replicas = new Set<unknown>(config.nodes)
  const replicasOf = isConfigValid ? createReplicaPlacement(config) : undefined
  const down = new DownNodeTracker(
    validActions.filter((action) => action.at_step !== undefined).map(({ node }) => node),
  )
  const errors = validateAtMost('actions', QUORUM_LIMITS.clients, 'clients', clients.size)
  parsed.forEach((action, i) => {
    if (action === undefined) return
    const found = [
      ...validateNames(action, i, replicas, clients),
      ...(replicasOf === undefined ? [] : validateReadTargets(action, i, replicasOf)),
      ...(isConfigValid
        ? [
            ...validateScheme(action, i, config),
            ...(isQuorumRequestAction(action) ? validateQuorumSizeOfRequest(action, ['actions', i], config) : []),
          ]
        : []),
    ]
    const isPlanned = action.at_step === undefined && found.length === 0
    errors.push(...found, ...(isPlanned ? validateCrashOrder(action, i, down) : []))
  })
  return errors
}

function validateNames(
  action: QuorumAction,
  index: number,
  replicas: ReadonlySet<unknown>,
  clients: ReadonlySet<QuorumNodeName>,
): ValidationError[] {
  const at = (field: string) => ['actions', index, field]
  const isKnown = (name: unknown) => replicas.has(name) || clients.has(name as QuorumNodeName)
  const checkReplica = (field: string, name: QuorumNodeName) =>
    replicas.has(name) ? [] : [createExpectedGotError(at(field), 'the name of a replica', name, replicas)]

  const [client] = clientNamesInAction(action)
  if (client !== undefined) {
    const field = action.do === 'clockSkew' ? 'node' : 'client'
    return [
      ...(replicas.has(client)
        ? [createExpectedGotError(at(field), 'a client name that is not the name of a replica', client)]
        : []),
      ...(isQuorumRequestAction(action) && action.beside !== undefined ? checkReplica('beside', action.beside) : []),
    ]
  }
  if (action.do === 'refuse' || action.do === 'wipe') return checkReplica('node', action.node)
  if (action.do === 'antiEntropy') {
    const errors = [...checkReplica('node', action.node), ...checkReplica('with', action.with)]
    if (errors.length > 0 || action.with !== action.node) return errors
    return [createExpectedGotError(at('with'), 'a different replica from the one in the field "node"', action.with)]
  }
  if (action.do === 'partition') {
    return validatePartitionGroups(action.groups, at('groups'), (name) => (isKnown(name) ? undefined : KNOWN_NODE), [
      ...replicas,
      ...clients,
    ])
  }
  // Accept any node name in a user action (one with `at_step`). Such an action runs at an arbitrary step, so its target
  // is not checked here.
  if (action.node === undefined || isKnown(action.node) || action.at_step !== undefined) return []
  return [createExpectedGotError(at('node'), KNOWN_NODE, action.node, [...replicas, ...clients])]
}

function validateReadTargets(
  action: QuorumAction,
  index: number,
  replicasOf: (key: string) => readonly QuorumNodeName[],
): ValidationError[] {
  if (action.do !== 'get' || action.from === undefined) return []
  const { from } = action
  const replicas = replicasOf(action.key)
  return from.flatMap((name, i) => {
    const path = ['actions', index, 'from', i]
    if (!replicas.includes(name)) {
      const expected = `a member of the replica set of ${action.key} (${replicas.join(', ')})`
      return [createExpectedGotError(path, expected, name, replicas)]
    }
    return from.indexOf(name) < i
      ? [createExpectedGotError(path, 'a replica that is not already in the list', name)]
      : []
  })
}

/** Rejects actions that the configured scheme does not support. */
function validateScheme(action: QuorumAction, index: number, { scheme }: QuorumConfig): ValidationError[] {
  const errorAt = (field: string, text: string) => [{ path: formatDocumentPath(['actions', index, field]), text }]
  const restriction = `only with the scheme "quorum", not with "${scheme}"`
  if (scheme !== 'quorum' && action.do === 'antiEntropy') return errorAt('do', `antiEntropy is allowed ${restriction}`)
  if (scheme === 'leader' && action.do === 'get' && action.from !== undefined)
    return errorAt('from', `is not allowed with the scheme "leader", because every read goes to the leader`)
  return []
}

/** Tracks which nodes are down from action to action, and rejects an action on a crashed node. */
function validateCrashOrder(action: QuorumAction, index: number, down: DownNodeTracker): ValidationError[] {
  const [field, name] = isQuorumRequestAction(action) ? ['client', action.client] : ['node', action.node]
  if (name === undefined) return []
  const path = ['actions', index, field]
  if (action.do === 'recover') return down.recover(name, path)
  if (down.isDown(name)) return [createExpectedGotError(path, 'a node that has not crashed before this action', name)]
  if (action.do === 'crash') down.crash(name)
  return []
}
