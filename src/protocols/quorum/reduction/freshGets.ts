import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import { getOrCompute } from '../../collections.ts'
import { checkQuorumOperation } from '../invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumGetState, QuorumNodeState, QuorumRequest } from '../messages.ts'
import { compareVersions, mergeNewestVersions, type ReplicaValue } from '../versions.ts'

/**
 * Caches whether a get is certainly fresh, by history and by get. Comparing these keys by identity works, because the
 * model checker reuses one object for equal values.
 */
const cache = new WeakMap<readonly UserOperation[], WeakMap<QuorumGetState, boolean>>()

/**
 * Whether a client's pending get cannot return a stale value, no matter which responses it still receives. With
 * timestamps, the get will return the newest value that it has received so far, or a newer value. Puts that have not
 * started yet need no check, because their values cannot be stale for this get.
 */
export function isGetCertainlyFresh(client: Address, world: World<QuorumNodeState>): boolean {
  const get = findGetIfSoleClientOperation(world.state(client))
  if (get === undefined) return false
  const known = getOrCompute(cache, world.operations, () => new WeakMap())
  return getOrCompute(known, get, () => areAllPossibleResultsFresh(get, client, world))
}

/** Returns a client's get, if the client tracks no other operation. */
export function findGetIfSoleClientOperation(state: QuorumNodeState | undefined): QuorumGetState | undefined {
  const [op, ...others] = state?.role === 'client' ? state.operations : []
  return op?.do === 'get' && others.length === 0 ? op : undefined
}

function areAllPossibleResultsFresh(get: QuorumGetState, client: Address, world: World<QuorumNodeState>): boolean {
  const operation = world.operations.findLast(({ node, returned_us }) => node === client && returned_us === undefined)
  if (operation === undefined) return false
  const newest = mergeNewestVersions(get.answers.map(({ copy }) => copy))
  const newer = world.operations.flatMap(({ description }): ReplicaValue[] => {
    const request = description as QuorumRequest
    if (request.do !== 'put' || request.key !== get.key) return []
    const { value, version } = request
    return newest === null || compareVersions(version, newest.version) > 0 ? [{ value, version }] : []
  })
  return [newest, ...newer].every((copy) => {
    const result: QuorumGetResult = { status: 'ok', answers: [], copy }
    return checkQuorumOperation({ ...operation, result }, world).get?.fresh === true
  })
}
