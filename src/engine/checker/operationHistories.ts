import type { Address, OperationId } from '../kernel/role.ts'
import type { UserOperation } from '../kernel/world.ts'
import { compareNumbers, findByName, namesOfItems } from '../text/collections.ts'
import type { MemoryBudget } from './memoryBudget.ts'
import type { OperationStartOrReply } from './nodeTransitions.ts'
import { ValueInterningTable } from './storage/internTable.ts'

/** An operation as the model checker stores it. */
interface Entry {
  /** The id by which nodes refer to the operation. It does not depend on the order of earlier events. */
  readonly name: OperationId
  /** The operations that had returned when this operation started. */
  readonly after: readonly OperationId[]
  readonly operation: UserOperation
}

/**
 * A history of user operations and their results. Several orders of events can give equivalent histories, and this
 * snapshot stores the first order that the search found.
 */
export interface OperationHistorySnapshot {
  readonly entries: readonly Entry[]
  readonly operations: readonly UserOperation[]
  /** The nodes with an operation that has not yet returned. */
  readonly busyNodes: readonly Address[]
  /** Whether an operation has returned. `name` is the id by which nodes refer to the operation. */
  readonly isDone: (name: OperationId) => boolean
}

/**
 * Gives each distinct history of operations an integer id. Two histories get the same id if no client could tell them
 * apart. This means that the operations have the same results, and that "A returned before B started" is true for the
 * same pairs A and B.
 */
export class OperationHistoryTable {
  readonly #known: ValueInterningTable<OperationHistorySnapshot>
  readonly start: number

  readonly #relevantResult: (operation: UserOperation, history: readonly UserOperation[]) => unknown
  readonly #isOrderRelevant: ((earlier: UserOperation, later: UserOperation) => boolean) | undefined

  /** @param relevantResult Returns the part of an operation's result that matters later. */
  constructor(
    operations: readonly UserOperation[],
    memory: MemoryBudget,
    relevantResult: (operation: UserOperation, history: readonly UserOperation[]) => unknown = ({
      result,
      judgement,
    }) => [result, judgement],
    isOrderRelevant?: (earlier: UserOperation, later: UserOperation) => boolean,
  ) {
    this.#isOrderRelevant = isOrderRelevant
    this.#known = new ValueInterningTable(memory)
    this.#relevantResult = relevantResult
    this.start = this.numberOf(operations.map((operation) => ({ name: operation.id, after: [], operation })))
  }

  get(history: number): OperationHistorySnapshot {
    return this.#known.get(history)
  }

  /** Returns the part of a history that distinguishes it from other histories. */
  keyOf(history: number): unknown {
    return this.#known.keyOf(history)
  }

  /** Whether an operation at this node has not yet returned. */
  isBusy(history: number, node: Address): boolean {
    return this.get(history).busyNodes.includes(node)
  }

  /**
   * Returns the id of the history after applying a handler's effects.
   * @param evaluate Called when an operation returns, to evaluate its result. It also receives all operations so far.
   */
  after(
    history: number,
    node: Address,
    effects: readonly OperationStartOrReply[],
    evaluate: (operation: UserOperation, operations: readonly UserOperation[]) => unknown,
  ): number {
    let { entries } = this.get(history)
    for (const effect of effects) {
      // Times are logical: they count all calls and returns so far.
      const returned = entries.filter(({ operation }) => operation.returned_us !== undefined)
      const now_us = entries.length + returned.length + 1
      if (effect.do === 'begin') {
        const operation: UserOperation = {
          id: entries.length + 1,
          idInNodeStates: effect.operation,
          node,
          description: effect.description,
          invoked_us: now_us,
          returned_us: undefined,
          result: undefined,
          judgement: undefined,
        }
        entries = [...entries, { name: effect.operation, after: namesOfItems(returned), operation }]
        continue
      }
      const index = entries.findIndex(({ name }) => name === effect.operation)
      const entry = entries[index]
      if (entry === undefined || entry.operation.returned_us !== undefined) continue
      const answered: UserOperation = { ...entry.operation, returned_us: now_us, result: effect.result }
      const operations = entries.map(({ operation }) => operation)
      const operation = { ...answered, judgement: evaluate(answered, operations) }
      entries = entries.with(index, { ...entry, operation })
    }
    return this.numberOf(entries)
  }

  numberOf(entries: readonly Entry[]): number {
    const isRelevant = (earlier: OperationId, later: UserOperation): boolean =>
      this.#isOrderRelevant?.((findByName(entries, earlier) as Entry).operation, later) !== false
    const snapshot = createSnapshot(entries)
    const key = entries
      .map(({ name, after, operation }) => [
        name,
        after.filter((earlier) => isRelevant(earlier, operation)).sort(compareNumbers),
        operation.description,
        operation.returned_us === undefined ? null : this.#relevantResult(operation, snapshot.operations),
      ])
      .sort(([a], [b]) => (a as number) - (b as number))
    return this.#known.numberOf(snapshot, key)
  }
}

function createSnapshot(entries: readonly Entry[]): OperationHistorySnapshot {
  const operations = entries.map(({ operation }) => operation)
  const doneNames = namesOfItems(entries.filter(({ operation }) => operation.returned_us !== undefined))
  return {
    entries,
    operations,
    busyNodes: operations.filter(({ returned_us }) => returned_us === undefined).map(({ node }) => node),
    isDone: (name) => doneNames.includes(name),
  }
}
