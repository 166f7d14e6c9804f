import type { HistoryOperation } from './operations.ts'

/** What the operations need to be judged by: a put that did not return ok has no end. */
export type ConflictOperation = Pick<
  HistoryOperation,
  'client' | 'verb' | 'place' | 'value' | 'valueText' | 'call' | 'end'
>

/** Why no order explains some operations on one key. */
export type Conflict =
  /** A get returned a value that nobody had put. */
  | { readonly kind: 'invented'; readonly get: ConflictOperation }
  /** A get returned a value before its put began. */
  | { readonly kind: 'early'; readonly get: ConflictOperation; readonly put: ConflictOperation }
  /** An operation of a value returned before a get began that answered NIL. */
  | { readonly kind: 'nil'; readonly done: ConflictOperation; readonly get: ConflictOperation }
  /** Of each of two values, an operation returned before one of the other began: each would come before the other. */
  | { readonly kind: 'crossed'; readonly one: Precedence; readonly other: Precedence }

/** An operation that returned before another one began. */
export interface Precedence {
  readonly done: ConflictOperation
  readonly next: ConflictOperation
}

/** The put of a value and the gets that returned it: they stand together in every order that explains them. */
interface Cluster {
  readonly put: ConflictOperation | undefined
  readonly gets: readonly ConflictOperation[]
  /** The first of them to return, and the last to be called. */
  readonly first: ConflictOperation
  readonly last: ConflictOperation
}

/**
 * Why operations of one register violate linearizability (Gibbons and Korach 1997, on zones): the operations of a value stand
 * together in an order, so values have an order too; it is contradictory where each of two values has an operation that
 * returned before one of the other began. Undefined where a value was put twice or compared, or where nothing is wrong.
 */
export function conflictOf(operations: readonly ConflictOperation[]): Conflict | undefined {
  if (operations.some(({ verb }) => verb === 'cas')) return undefined
  const values = new Map<string | null, ConflictOperation[]>()
  for (const one of operations) {
    const others = values.get(one.value)
    if (others === undefined) values.set(one.value, [one])
    else others.push(one)
  }
  const clusters: Cluster[] = []
  for (const [value, members] of values) {
    const puts = members.filter(({ verb }) => verb === 'put')
    if (puts.length > 1) return undefined
    const cluster = clusterOf(members)
    if (value !== null) {
      const wrong = outOfNowhere(cluster)
      if (wrong !== undefined) return wrong
    }
    clusters.push(cluster)
  }
  const nil = clusters.find(({ put }) => put === undefined)
  const others = clusters.filter((one) => one !== nil)
  // NIL is there before everything else, so whatever has returned before a get of it contradicts.
  if (nil !== undefined) {
    const before = earliest(others.map(({ first }) => first))
    if (before !== undefined && before.end < nil.last.call) return { kind: 'nil', done: before, get: nil.last }
  }
  for (const [i, one] of others.entries()) {
    for (const other of others.slice(0, i)) {
      if (other.first.end < one.last.call && one.first.end < other.last.call) {
        return {
          kind: 'crossed',
          one: { done: other.first, next: one.last },
          other: { done: one.first, next: other.last },
        }
      }
    }
  }
  return undefined
}

function clusterOf(members: readonly ConflictOperation[]): Cluster {
  return {
    put: members.find(({ verb }) => verb === 'put'),
    gets: members.filter(({ verb }) => verb === 'get'),
    first: earliest(members) as ConflictOperation,
    last: members.reduce((late, one) => (one.call > late.call ? one : late)),
  }
}

function outOfNowhere({ put, gets }: Cluster): Conflict | undefined {
  const get = earliest(gets)
  if (get === undefined) return undefined
  if (put === undefined) return { kind: 'invented', get }
  return get.end < put.call ? { kind: 'early', get, put } : undefined
}

/** The first to return. */
function earliest(members: readonly ConflictOperation[]): ConflictOperation | undefined {
  return members.reduce<ConflictOperation | undefined>(
    (first, one) => (first === undefined || one.end < first.end ? one : first),
    undefined,
  )
}
