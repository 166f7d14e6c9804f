import type { Address, OperationId } from './role.ts'
import type { Microseconds } from './time.ts'
import type { LiveWorld, Operation } from './world.ts'

/** Evaluates an operation's result at the moment when it returns. The kernel stores the value with the operation. */
export type Judge<S> = (operation: Operation, world: LiveWorld<S>) => unknown

/** The user operations of a run, in invocation order. */
export class OperationLog {
  readonly operations: Operation[] = []
  /** The number of operations that were discarded before the first entry of `operations`. */
  #discardedCount = 0

  begin(node: Address, description: unknown, invoked_us: Microseconds): Operation {
    const operation: Operation = {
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
    judge: Judge<S> | undefined,
    world: LiveWorld<S>,
  ): Operation | undefined {
    const place = id - 1 - this.#discardedCount
    const pending = this.operations[place]
    if (pending === undefined || pending.returned_us !== undefined) return undefined
    // The fields are copied one by one, because an object spread would take as long as the rest of the step.
    const { node, description, invoked_us } = pending
    const returned: Operation = {
      id,
      node,
      description,
      invoked_us,
      returned_us,
      result,
      judgement: undefined,
    }
    const operation = judge === undefined ? returned : { ...returned, judgement: judge(returned, world) }
    this.operations[place] = operation
    return operation
  }

  forget(): void {
    this.#discardedCount += this.operations.length
    this.operations.length = 0
  }
}
