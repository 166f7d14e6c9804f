import type { Address } from '../kernel/role.ts'
import type { NetworkPartition } from '../network/partition.ts'
import { createMap, isObjectOrArray } from '../text/collections.ts'
import type { SymmetryClasses } from './modelCheckSpec.ts'
import type { HandlerInput, NodeTransitionCache } from './nodeTransitions.ts'
import type { OperationHistoryTable } from './operationHistories.ts'

/** Each state is hashed once per permutation, so their number is limited. This limit is enough for four nodes. */
const MAX_PERMUTATIONS = 24

/**
 * Applies one permutation of node addresses to the parts of a state. If the nodes are interchangeable, the permuted
 * state behaves like the original.
 */
export class NodePermutation<S, M, T, C> {
  readonly #names: ReadonlyMap<Address, Address>
  readonly #cells: NodeTransitionCache<S, M, T, C>
  readonly #histories: OperationHistoryTable
  /** Maps the id of a handler input to the id of the permuted input. */
  readonly #inputs: (number | undefined)[] = []
  /** The index of each node after the permutation. */
  readonly nodeIndices: readonly number[]

  constructor(
    names: ReadonlyMap<Address, Address>,
    cells: NodeTransitionCache<S, M, T, C>,
    histories: OperationHistoryTable,
  ) {
    this.#names = names
    this.#cells = cells
    this.#histories = histories
    this.nodeIndices = cells.addresses.map((address) => cells.indexOfNode(names.get(address) ?? address) as number)
  }

  /** Whether the permutation leaves every group of a network partition unchanged. */
  preserves(partition: NetworkPartition): boolean {
    return partition.every((group) => group.every((node) => group.includes(this.#names.get(node) ?? node)))
  }

  cell(number: number): number {
    const { state, timers, ...rest } = this.#cells.snapshots.get(number)
    const renamed = timers.map((timer) => this.input(timer))
    return this.#cells.numberOf({ ...rest, state: this.#rename(state) as S | undefined, timers: renamed })
  }

  input(number: number): number {
    return this.#inputs[number] ?? remember(this.#inputs, number, this.#permuteInput(number))
  }

  #permuteInput(number: number): number {
    const input = this.#rename(this.#cells.inputs.get(number)) as HandlerInput<M, T, C>
    const newIndex = (at: number) => this.nodeIndices[at] as number
    const moved = { ...input, to: newIndex(input.to), ...('from' in input ? { from: newIndex(input.from) } : {}) }
    return this.#cells.inputs.numberOf(moved as HandlerInput<M, T, C>)
  }

  history(number: number): number {
    const { entries } = this.#histories.get(number)
    return this.#histories.numberOf(
      entries.map(({ operation, ...rest }) => ({
        ...rest,
        operation: {
          ...operation,
          node: this.#names.get(operation.node) ?? operation.node,
          description: this.#rename(operation.description),
          result: this.#rename(operation.result),
          judgement: this.#rename(operation.judgement),
        },
      })),
    )
  }

  #rename(value: unknown): unknown {
    if (typeof value === 'string') return this.#names.get(value) ?? value
    if (!isObjectOrArray(value)) return value
    if (Array.isArray(value)) {
      const items = value.map((item) => this.#rename(item))
      // A list that contains only interchangeable nodes is treated as a set. Sort it, so that its order cannot make
      // equivalent states look different.
      return items.every((item) => this.#names.has(item as Address)) ? items.sort(byText) : items
    }
    return Object.fromEntries(Object.entries(value).map(([name, inner]) => [this.#rename(name), this.#rename(inner)]))
  }
}

const byText = (a: unknown, b: unknown) => (String(a) < String(b) ? -1 : 1)

/** Stores the permuted form of the value with this id in a cache, and returns it. */
export function remember<V>(known: (V | undefined)[], number: number, permuted: V): V {
  // Fill the skipped indices, because JavaScript engines store an array with large holes as a slow hash table.
  while (known.length < number) known.push(undefined)
  known[number] = permuted
  return permuted
}

/**
 * Returns every way to swap addresses within each class of interchangeable nodes, including the identity. If there
 * would be more than `MAX_PERMUTATIONS`, the remaining nodes keep their addresses.
 */
export function addressPermutations(classes: SymmetryClasses): ReadonlyMap<Address, Address>[] {
  let mappings = [createMap(classes.flat(), (name) => name)]
  for (const nodes of classes) {
    let size = 1
    for (let count = mappings.length; size < nodes.length && count * (size + 1) <= MAX_PERMUTATIONS; count *= size)
      size++
    const orders = permutationsOf(nodes.slice(0, size))
    mappings = mappings.flatMap((mapping) =>
      orders.map((order) => new Map([...mapping, ...order.map((name, i) => [nodes[i] as Address, name] as const)])),
    )
  }
  return mappings
}

/** Returns all permutations of a short list. */
export function permutationsOf<V>(items: readonly V[]): V[][] {
  if (items.length === 0) return [[]]
  return items.flatMap((first, i) => permutationsOf(items.toSpliced(i, 1)).map((rest) => [first, ...rest]))
}
