import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import type { Name, ReplicaState } from '../../../protocols/quorum/messages.ts'
import { appliedBy, outOfOrder } from './applied.ts'

/** What stands under a replica where puts are ordered by a leader, or by nobody. */
export interface SchemeNote {
  readonly text: string
  readonly leads: boolean
  /** It applied updates in another order than the others. */
  readonly differs: boolean
}

/** The replica that leads a key: of the latest term that somebody leads; before anybody has heard of it, the first. */
export function leaderAt(
  frame: Frame<unknown>,
  replicas: readonly Name[],
  key: string | undefined,
): { readonly name: Name; readonly term: number } | undefined {
  const orders = replicas.flatMap((name) => {
    const order = key === undefined ? undefined : (frame.state(name) as ReplicaState | undefined)?.orders[key]
    return order?.leads ? [{ name, term: order.term }] : []
  })
  const [first] = replicas
  return orders.toSorted((a, b) => b.term - a.term)[0] ?? (first === undefined ? undefined : { name: first, term: 1 })
}

/** The notes under the replicas of a key; none with quorums, where versions say it all. */
export function schemeNotes(
  frame: Frame<unknown>,
  scheme: QuorumConfig['scheme'],
  replicas: readonly Name[],
  key: string | undefined,
): ReadonlyMap<Name, SchemeNote> {
  if (scheme === 'quorum') return new Map()
  const applied = appliedBy(frame, key)
  const differing = scheme === 'everyone' ? outOfOrder(applied) : new Set<Name>()
  const leader = scheme === 'leader' ? leaderAt(frame, replicas, key) : undefined
  return new Map(
    replicas.map((name) => {
      const leads = leader?.name === name
      const role = leader === undefined ? '' : leads ? `leader, term ${leader.term}` : 'follower'
      const values = applied.get(name) ?? []
      const order = leader === undefined ? orderText(values) : changesText(values)
      return [
        name,
        { text: [role, order].filter((part) => part !== '').join(': '), leads, differs: differing.has(name) },
      ]
    }),
  )
}

/** More updates than these are left out at the beginning. */
const MOST = 3

/** "a → b": what a copy has been. With a leader all have one order; a first value stands in the circle already. */
export function changesText(values: readonly string[]): string {
  if (values.length < 2) return ''
  return `${values.length > MOST ? '… ' : ''}${values.slice(-MOST).join(' → ')}`
}

/** "1 a, 2 b"; "… 4 d, 5 e, 6 f". */
export function orderText(values: readonly string[]): string {
  const first = Math.max(0, values.length - MOST)
  const listed = values.slice(first).map((value, i) => `${first + i + 1} ${value}`)
  return `${first > 0 ? '… ' : ''}${listed.join(', ')}`
}
