import type { Address } from '../../../engine/kernel/role.ts'
import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import { checkQuorumOperation } from '../invariants/checkOperation.ts'
import type { QuorumGetResult, QuorumGetState, QuorumNodeState, QuorumRequest } from '../messages.ts'
import { compareVersions, mergeNewestVersions, type ReplicaValue } from '../versions.ts'

/** The model checker reuses the objects of equal histories and equal node states, so they can serve as keys. */
const cache = new WeakMap<readonly UserOperation[], WeakMap<QuorumGetState, boolean>>()

/**
 * Whether a client's pending get cannot return a stale value, no matter which responses it still receives. With
 * timestamps, it returns the newest value so far or a newer one. A put that has not started yet is never stale.
 */
export function isGetCertainlyFresh(client: Address, world: World<QuorumNodeState>): boolean {
  const state = world.state(client)
  const get = state?.role === 'client' ? state.operations[0] : undefined
  if (get?.do !== 'get' || (state?.role === 'client' && state.operations.length > 1)) return false
  const known = cache.get(world.operations) ?? new WeakMap<QuorumGetState, boolean>()
  cache.set(world.operations, known)
  const isFresh = known.get(get) ?? areAllPossibleResultsFresh(get, client, world)
  known.set(get, isFresh)
  return isFresh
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
