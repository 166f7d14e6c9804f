import { upsertInInvocationOrder } from '../kernel/operationChanges.ts'
import type { UserOperation } from '../kernel/world.ts'
import { checkLinearizability, type KeyedRegisterOperation } from './checkLinearizability.ts'

/**
 * The operations on one key during a run, for checking linearizability after every return.
 *
 * A *checkpoint* is a successful operation that overlaps no other operation, so the register's value is known after it.
 * If the history is linearizable up to a checkpoint, later checks can start there. Their cost then does not grow with
 * the length of the run.
 */
export class IncrementalLinearizabilityChecker {
  /** The operations on the key, in invocation order. */
  readonly operations: UserOperation[] = []
  /** The number of operations that have returned. */
  returned = 0
  /** The position of the latest checkpoint in `operations`. */
  #checkpoint: number | undefined
  readonly #toEntry: (
    operation: UserOperation,
    operations: readonly UserOperation[],
  ) => KeyedRegisterOperation | undefined

  /** @param toEntry Returns undefined for an operation that does not constrain the history, such as a failed get. */
  constructor(
    toEntry: (operation: UserOperation, operations: readonly UserOperation[]) => KeyedRegisterOperation | undefined,
  ) {
    this.#toEntry = toEntry
  }

  /** Adds a new operation, or replaces a pending operation that has returned. */
  update(operation: UserOperation): void {
    upsertInInvocationOrder(this.operations, operation)
    if (operation.returned_us !== undefined) this.returned++
  }

  /**
   * Returns whether the history is linearizable, or null if that is undecided.
   *
   * @param checkAll Checks the whole history. It is called if the operations since the checkpoint are not linearizable
   * on their own. The whole history may still be linearizable, because an older put that timed out may take effect
   * after the checkpoint.
   */
  check(checkAll: () => boolean | null, bound?: number): boolean | null {
    const entries = this.operations
      .slice(this.#checkpoint)
      .flatMap((operation) => this.#toEntry(operation, this.operations) ?? [])
    const verdict = (this.#checkpoint !== undefined && isLinearizableFromFirst(entries, bound)) || checkAll()
    if (verdict === true && this.#endsWithCheckpoint(entries)) this.#checkpoint = this.operations.length - 1
    return verdict
  }

  #endsWithCheckpoint(entries: readonly KeyedRegisterOperation[]): boolean {
    const { operations } = this
    if (operations.length === 0 || this.returned < operations.length) return false
    const last = this.#toEntry(operations.at(-1) as UserOperation, operations)
    if (last === undefined || last.return === null) return false
    return entries.slice(0, -1).every((entry) => entry.return === null || entry.return < last.call)
  }
}

/**
 * Checks a history whose first entry is a checkpoint. That entry is treated as a put of the value that it read or
 * wrote.
 */
function isLinearizableFromFirst(
  [first, ...later]: readonly KeyedRegisterOperation[],
  bound: number | undefined,
): boolean {
  const put = { ...first, do: 'put' } as KeyedRegisterOperation
  return checkLinearizability([put, ...later], bound).verdict === true
}
