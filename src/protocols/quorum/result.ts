import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { createRecord } from '../../engine/text/collections.ts'
import {
  didOperationSucceed,
  isPutRequest,
  type QuorumOperationVerdict,
  quorumRequestOf,
} from './invariants/checkOperation.ts'
import { checkQuorumLinearizability } from './invariants/linearizability.ts'
import type { QuorumGetResult, QuorumNodeName, QuorumNodeState, QuorumPutResult, QuorumRequest } from './messages.ts'
import { valueStoredOnReplica } from './messages.ts'
import { listSiblingValues } from './versions.ts'

/** Returns the result that the command line prints: the replicas' data and the results of the clients' operations. */
export function buildQuorumResult(world: World<QuorumNodeState>): Record<string, unknown> {
  return {
    replicas: replicasByKey(world),
    hints: listHints(world),
    operations: world.operations.map(operationResult),
    linearizable: buildLinearizabilityResult(world.operations),
  }
}

/** Maps each key that an operation has used to its replicas. */
export function replicasByAccessedKey({ operations }: World): Map<string, readonly QuorumNodeName[]> {
  return new Map(operations.map(quorumRequestOf).map(({ key, replicas }) => [key, replicas]))
}

function replicasByKey(world: World<QuorumNodeState>): Record<string, unknown> {
  return Object.fromEntries(
    Array.from(replicasByAccessedKey(world), ([key, replicas]) => [
      key,
      createRecord(replicas, (name) => valueStoredOnReplica(world, name, key) ?? null),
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
  const { node, result = {}, invoked_us, returned_us } = operation
  const request = quorumRequestOf(operation)
  const { status = 'pending', acks = [], answers = [], copy } = result as Partial<QuorumPutResult & QuorumGetResult>
  const siblings = listSiblingValues(copy)
  return {
    do: request.do,
    client: node,
    key: request.key,
    value: getOperationValue(operation),
    ...(siblings.length > 1 && { siblings }),
    status,
    outcome: classifyQuorumOperationResult(operation),
    acks,
    answers: answers.map(({ from, copy }) => ({ from, value: copy?.value ?? null })),
    invoked_us,
    returned_us: returned_us ?? null,
  }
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
  const { result: found, returned_us, judgement } = operation
  if (returned_us === undefined) return null
  const isPut = isPutRequest(operation)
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
        ...(at_us !== undefined && { at_us }),
      }
    }),
  }
}

function getOperationValue({ description, result: found }: UserOperation): string | null {
  const request = description as QuorumRequest
  return request.do === 'put' ? request.value : ((found as QuorumGetResult | undefined)?.copy?.value ?? null)
}
