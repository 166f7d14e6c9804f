import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { QuorumNodeName, QuorumReplicaState } from '../../../protocols/quorum/messages.ts'
import { countVotes, type ReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { appliedValuesByReplica, replicasWithOtherUpdateOrder } from './appliedUpdates.ts'

/**
 * The caption below a replica, which shows its role and the updates that it has applied. In the `quorum` scheme, it
 * shows the replica's votes, if any.
 */
export interface ReplicaCaption {
  readonly text: string
  readonly leads: boolean
  /** Whether the replica applied updates in a different order from the others. */
  readonly differs: boolean
}

/**
 * Returns the leader for a key. If several replicas believe that they are the leader, returns the one with the highest
 * term. If none does yet, returns the first replica.
 */
export function leaderOfKeyAt(
  frame: Frame<unknown>,
  replicas: readonly QuorumNodeName[],
  key: string | undefined,
): { readonly name: QuorumNodeName; readonly term: number } | undefined {
  const orders = replicas.flatMap((name) => {
    const order = key === undefined ? undefined : (frame.state(name) as QuorumReplicaState | undefined)?.orders[key]
    return order?.leads ? [{ name, term: order.term }] : []
  })
  const [first] = replicas
  return orders.toSorted((a, b) => b.term - a.term)[0] ?? (first === undefined ? undefined : { name: first, term: 1 })
}

/** Returns the notes below the replicas of a key. The quorum scheme has them only with weighted voting. */
export function buildReplicaCaptions(
  frame: Frame<unknown>,
  scheme: QuorumConfig['scheme'],
  replicas: readonly QuorumNodeName[],
  key: string | undefined,
  votes?: ReplicaVotes,
): ReadonlyMap<QuorumNodeName, ReplicaCaption> {
  if (votes !== undefined)
    return new Map(
      replicas.map((name) => [
        name,
        { text: formatCount(countVotes([name], votes), 'vote'), leads: false, differs: false },
      ]),
    )
  if (scheme === 'quorum') return new Map()
  const applied = appliedValuesByReplica(frame, key)
  const differing = scheme === 'everyone' ? replicasWithOtherUpdateOrder(applied) : new Set<QuorumNodeName>()
  const leader = scheme === 'leader' ? leaderOfKeyAt(frame, replicas, key) : undefined
  return new Map(
    replicas.map((name) => {
      const leads = leader?.name === name
      const role = leader === undefined ? '' : leads ? `leader, term ${leader.term}` : 'follower'
      const values = applied.get(name) ?? []
      const order = leader === undefined ? formatUpdateOrder(values) : formatValueChanges(values)
      return [
        name,
        { text: [role, order].filter((part) => part !== '').join(': '), leads, differs: differing.has(name) },
      ]
    }),
  )
}

/** Older updates are omitted. */
const MAX_LISTED_UPDATES = 3

/**
 * Formats a replica's successive values as "a → b". Returns an empty string for a single value, which the circle
 * already shows.
 */
export function formatValueChanges(values: readonly string[]): string {
  if (values.length < 2) return ''
  return `${values.length > MAX_LISTED_UPDATES ? '… ' : ''}${values.slice(-MAX_LISTED_UPDATES).join(' → ')}`
}

/** Formats the numbered updates as "1 a, 2 b" or "… 4 d, 5 e, 6 f". */
export function formatUpdateOrder(values: readonly string[]): string {
  const first = Math.max(0, values.length - MAX_LISTED_UPDATES)
  const listed = values.slice(first).map((value, i) => `${first + i + 1} ${value}`)
  return `${first > 0 ? '… ' : ''}${listed.join(', ')}`
}
