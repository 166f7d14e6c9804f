import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { didOperationSucceed, type QuorumOperationVerdict } from './invariants/checkOperation.ts'
import { checkQuorumLinearizability } from './invariants/linearizability.ts'
import type { QuorumGetResult, QuorumNodeState, QuorumPutResult, QuorumRequest } from './messages.ts'
import { listVersions, type ReplicaValue } from './versions.ts'

/** Returns the result that the command line prints: the replicas' data and the results of the clients' operations. */
export function buildQuorumResult(world: World<QuorumNodeState>): Record<string, unknown> {
  return {
    replicas: replicasByKey(world),
    hints: listHints(world),
    operations: world.operations.map(operationResult),
    linearizable: buildLinearizabilityResult(world.operations),
  }
}

function replicasByKey(world: World<QuorumNodeState>): Record<string, unknown> {
  const placed = new Map(
    world.operations.map(({ description }) => {
      const { key, replicas } = description as QuorumRequest
      return [key, replicas] as const
    }),
  )
  return Object.fromEntries(
    [...placed].map(([key, replicas]) => [
      key,
      Object.fromEntries(
        replicas.map((name) => {
          const state = world.state(name)
          return [name, state?.role === 'replica' ? (state.copies[key] ?? null) : null]
        }),
      ),
    ]),
  )
}

/** Returns the hints that have not been delivered. */
function listHints(world: World<QuorumNodeState>) {
  return world.addresses.flatMap((node) => {
    const state = world.state(node)
    if (state?.role !== 'replica') return []
    return state.hints.map(({ home, key, copy }) => ({ node, home, key, value: copy.value }))
  })
}

function operationResult(operation: UserOperation) {
  const { node, description, result: found, invoked_us, returned_us } = operation
  const request = description as QuorumRequest
  const put = request.do === 'put' ? (found as QuorumPutResult | undefined) : undefined
  const get = request.do === 'get' ? (found as QuorumGetResult | undefined) : undefined
  return {
    do: request.do,
    client: node,
    key: request.key,
    value: getOperationValue(operation),
    ...siblingsOf(get?.copy),
    status: put?.status ?? get?.status ?? 'pending',
    outcome: classifyQuorumOperationResult(operation),
    acks: put?.acks ?? [],
    answers: get?.answers.map(({ from, copy }) => ({ from, value: copy?.value ?? null })) ?? [],
    invoked_us,
    returned_us: returned_us ?? null,
  }
}

/** Returns all values of a get, newest first, if it returned concurrent versions. */
function siblingsOf(copy: ReplicaValue | null | undefined): { siblings?: string[] } {
  const values = listVersions(copy).map(({ value }) => value)
  return values.length > 1 ? { siblings: values } : {}
}

/**
 * Classifies an operation's result, such as a fresh or a stale read. Returns null while the client is waiting.
 *
 * A put without enough acks is `unknown`, not failed: the replicas that it reached keep the value, and a later get may
 * return it.
 */
export function classifyQuorumOperationResult(
  operation: UserOperation,
): 'fresh' | 'stale' | 'NIL' | 'stored' | 'refused' | 'unknown' | null {
  const { description, result: found, returned_us, judgement } = operation
  if (returned_us === undefined) return null
  const isPut = (description as QuorumRequest).do === 'put'
  if (!didOperationSucceed(operation)) return isPut ? 'unknown' : 'refused'
  if (isPut) return 'stored'
  if ((found as QuorumGetResult).copy === null) return 'NIL'
  return (judgement as QuorumOperationVerdict).get?.fresh === false ? 'stale' : 'fresh'
}

/**
 * Checks the whole run for linearizability, treating each key as a register. The witness includes the linearization
 * points.
 */
function buildLinearizabilityResult(operations: readonly UserOperation[]) {
  const { verdict, witness } = checkQuorumLinearizability(operations)
  return {
    // If no operation returned ok, there is nothing to check.
    verdict: operations.some(didOperationSucceed) ? verdict : null,
    witness: witness.map(({ operation, at_us }) => {
      const { node, description, invoked_us, returned_us } = operation
      const { do: verb, key } = description as QuorumRequest
      return {
        client: node,
        do: verb,
        key,
        value: getOperationValue(operation),
        invoked_us,
        returned_us: returned_us ?? null,
        ...(at_us === undefined ? {} : { at_us }),
      }
    }),
  }
}

function getOperationValue({ description, result: found }: UserOperation): string | null {
  const request = description as QuorumRequest
  return request.do === 'put' ? request.value : ((found as QuorumGetResult | undefined)?.copy?.value ?? null)
}
