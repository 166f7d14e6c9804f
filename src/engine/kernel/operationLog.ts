import type { Address, OperationId } from './role.ts'
import type { Microseconds } from './time.ts'
import type { RunningWorld, UserOperation } from './world.ts'

/** Evaluates an operation's result at the moment when it returns. The kernel stores the value with the operation. */
export type OperationResultEvaluator<S> = (operation: UserOperation, world: RunningWorld<S>) => unknown

/** The user operations of a run, in invocation order. */
export class OperationLog {
  readonly operations: UserOperation[] = []
  /** The number of operations that were discarded before the first entry of `operations`. */
  #discardedCount = 0

  begin(node: Address, description: unknown, invoked_us: Microseconds): UserOperation {
    const operation: UserOperation = {
      id: this.#discardedCount + this.operations.length + 1,
      node,
      description,
      invoked_us,
      returned_us: undefined,
      result: undefined,
      judgement: undefined,
    }
    this.operations.push(operation)
    return operation
  }

  /**
   * Records the result and returns the completed operation. Returns undefined if the operation has already returned or
   * was discarded.
   */
  reply<S>(
    id: OperationId,
    result: unknown,
    returned_us: Microseconds,
    evaluate: OperationResultEvaluator<S> | undefined,
    world: RunningWorld<S>,
  ): UserOperation | undefined {
    const index = id - 1 - this.#discardedCount
    const pending = this.operations[index]
    if (pending === undefined || pending.returned_us !== undefined) return undefined
    // The fields are copied one by one, because an object spread would take as long as the rest of the step.
    const { node, description, invoked_us } = pending
    const returned: UserOperation = { id, node, description, invoked_us, returned_us, result, judgement: undefined }
    const operation = evaluate === undefined ? returned : { ...returned, judgement: evaluate(returned, world) }
    this.operations[index] = operation
    return operation
  }

  forget(): void {
    this.#discardedCount += this.operations.length
    this.operations.length = 0
  }
}
