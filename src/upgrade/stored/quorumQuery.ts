import { createArray } from '../../engine/text/collections.ts'
import { sumOverItems } from '../../protocols/collections.ts'

const DEFAULT_REPLICA_COUNT = 5
const MAX_REPLICAS = 25

/** Today a URL has its question and the whole system. Only version 1.1 wrote the fields of two questions together. */
const isCurrent = (query: URLSearchParams): boolean =>
  ['question', 'n', 'votes', 'w', 'r'].every((name) => query.has(name)) && !(query.has('rule') && query.has('p'))

/** Version 1.1 fitted the votes to N, and lowered W and R to the total number of votes. Today the form refuses both. */
export function upgradeQuorumQuery(query: URLSearchParams): void {
  const n = Number(query.get('n') ?? DEFAULT_REPLICA_COUNT)
  const text = query.get('votes') ?? ''
  if (isCurrent(query) || !Number.isInteger(n) || n < 1 || n > MAX_REPLICAS || !/^[\d\s,]*$/.test(text)) return
  const given = text.match(/\d+/g)?.map(Number) ?? []
  const fitted = createArray(n, (i) => given[i] ?? 1)
  const votes = fitted.some((count) => count > 0) ? fitted : fitted.map(() => 1)
  if (given.length > 0) {
    query.set('n', String(n))
    query.set('votes', votes.join(', '))
  }
  const total = sumOverItems(votes, (count) => count)
  for (const name of ['w', 'r']) if (Number(query.get(name)) > total) query.set(name, String(total))
}
