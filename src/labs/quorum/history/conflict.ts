import { greatest, group, least } from 'd3-array'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { OperationOnKey } from './historyOperations.ts'

/**
 * An operation in a linearizability violation. A failed put may take effect at any later time, so its `end` is
 * infinite.
 */
export type ConflictingOperation = Pick<
  OperationOnKey,
  'client' | 'verb' | 'place' | 'value' | 'valueText' | 'call' | 'end'
>

/** The reason why some operations on one key are not linearizable. */
export type LinearizabilityConflict =
  /** A get returned a value that was never written. */
  | { readonly kind: 'invented'; readonly get: ConflictingOperation }
  /** A get returned a value before its put began. */
  | { readonly kind: 'early'; readonly get: ConflictingOperation; readonly put: ConflictingOperation }
  /** A put or get of some value completed, but a later get returned NIL. */
  | { readonly kind: 'nil'; readonly done: ConflictingOperation; readonly get: ConflictingOperation }
  /**
   * The history requires both that value A is older than value B and that B is older than A, which is impossible. An
   * operation on A returned before an operation on B began, and an operation on B returned before an operation on A
   * began.
   */
  | { readonly kind: 'crossed'; readonly one: NonOverlappingOperationPair; readonly other: NonOverlappingOperationPair }

/** A pair of operations in which `done` returned before `next` began. */
export interface NonOverlappingOperationPair {
  readonly done: ConflictingOperation
  readonly next: ConflictingOperation
}

/**
 * The put of one value and the gets that returned this value. In any valid order of the operations, no other put comes
 * between them.
 */
interface ValueCluster {
  readonly put: ConflictingOperation | undefined

  /** Of the operations on this value, `first` returned first and `last` was called last. */
  readonly first: ConflictingOperation
  readonly last: ConflictingOperation
}

/**
 * Finds the reason why operations on one key are not linearizable (the method of Gibbons and Korach 1997).
 *
 * The operations are grouped by the value that they wrote or read. If an operation on value A returned before an
 * operation on value B began, A must be older than B. There is a conflict if B must also be older than A.
 *
 * Returns undefined if there is no conflict. Also returns undefined if the method does not apply: a value was written
 * twice, or the history has a compare-and-set.
 */
export function findLinearizabilityConflict(
  operations: readonly ConflictingOperation[],
): LinearizabilityConflict | undefined {
  if (operations.some(({ verb }) => verb === 'cas')) return undefined
  const clusters: ValueCluster[] = []
  for (const [value, members] of group(operations, ({ value }) => value)) {
    const [put, secondPut] = members.filter(({ verb }) => verb === 'put')
    if (secondPut !== undefined) return undefined
    const get = firstToReturn(members.filter(({ verb }) => verb === 'get'))
    if (value !== null && get !== undefined) {
      if (put === undefined) return { kind: 'invented', get }
      if (get.end < put.call) return { kind: 'early', get, put }
    }
    clusters.push({ put, first: firstToReturn(members), last: greatest(members, ({ call }) => call) } as ValueCluster)
  }
  const nil = clusters.find(({ put }) => put === undefined)
  const others = withoutItem(clusters, nil)
  // NIL is the initial value. Once any operation on another value has returned, a get that begins later must not return
  // NIL.
  if (nil !== undefined) {
    const before = firstToReturn(others.map(({ first }) => first))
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

const firstToReturn = (members: readonly ConflictingOperation[]) => least(members, ({ end }) => end)
