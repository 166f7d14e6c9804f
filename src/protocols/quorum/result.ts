import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { historyOf } from './history.ts'
import { type Judgement, returnedOk } from './judgement.ts'
import type { Asked, GetResult, PutResult, QuorumState } from './messages.ts'
import { type Copy, versionsIn } from './versions.ts'

/** Returns the result that the command line prints: the replicas' data and the results of the clients' operations. */
export function result(world: World<QuorumState>): Record<string, unknown> {
  return {
    replicas: replicasByKey(world),
    hints: hints(world),
    operations: world.operations.map(operationResult),
    linearizable: linearizable(world.operations),
  }
}

function replicasByKey(world: World<QuorumState>): Record<string, unknown> {
  const placed = new Map(
    world.operations.map(({ description }) => {
      const { key, replicas } = description as Asked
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
function hints(world: World<QuorumState>) {
  return world.addresses.flatMap((node) => {
    const state = world.state(node)
    if (state?.role !== 'replica') return []
    return state.hints.map(({ home, key, copy }) => ({ node, home, key, value: copy.value }))
  })
}

function operationResult(operation: UserOperation) {
  const { node, description, result: found, invoked_us, returned_us } = operation
  const asked = description as Asked
  const put = asked.do === 'put' ? (found as PutResult | undefined) : undefined
  const get = asked.do === 'get' ? (found as GetResult | undefined) : undefined
  return {
    do: asked.do,
    client: node,
    key: asked.key,
    value: askedValue(operation),
    ...siblingsOf(get?.copy),
    status: put?.status ?? get?.status ?? 'pending',
    outcome: outcomeOf(operation),
    acks: put?.acks ?? [],
    answers: get?.answers.map(({ from, copy }) => ({ from, value: copy?.value ?? null })) ?? [],
    invoked_us,
    returned_us: returned_us ?? null,
  }
}

/** Returns all values of a get, newest first, if it returned concurrent versions. */
function siblingsOf(copy: Copy | null | undefined): { siblings?: string[] } {
  const values = versionsIn(copy).map(({ value }) => value)
  return values.length > 1 ? { siblings: values } : {}
}

/**
 * Classifies an operation's result and whether it was up to date (CAP). Returns null while the client is waiting. A put
 * without enough acks is `unknown`: the replicas that it reached keep the value, and a later get may return it.
 */
export function outcomeOf(
  operation: UserOperation,
): 'fresh' | 'stale' | 'NIL' | 'stored' | 'refused' | 'unknown' | null {
  const { description, result: found, returned_us, judgement } = operation
  if (returned_us === undefined) return null
  const isPut = (description as Asked).do === 'put'
  if (!returnedOk(operation)) return isPut ? 'unknown' : 'refused'
  if (isPut) return 'stored'
  if ((found as GetResult).copy === null) return 'NIL'
  return (judgement as Judgement).get?.fresh === false ? 'stale' : 'fresh'
}

/**
 * Checks the whole run for linearizability, treating each key as a register. The witness includes the linearization
 * points.
 */
export function linearizable(operations: readonly UserOperation[]) {
  const { verdict, witness } = historyOf(operations)
  return {
    // If no operation returned ok, there is nothing to check.
    verdict: operations.some(returnedOk) ? verdict : null,
    witness: witness.map(({ operation, at_us }) => {
      const { node, description, invoked_us, returned_us } = operation
      const { do: verb, key } = description as Asked
      return {
        client: node,
        do: verb,
        key,
        value: askedValue(operation),
        invoked_us,
        returned_us: returned_us ?? null,
        ...(at_us === undefined ? {} : { at_us }),
      }
    }),
  }
}

function askedValue({ description, result: found }: UserOperation): string | null {
  const asked = description as Asked
  return asked.do === 'put' ? asked.value : ((found as GetResult | undefined)?.copy?.value ?? null)
}
