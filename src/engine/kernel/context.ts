import type { Fact } from './fact.ts'
import type { Address, HandlerContext, OperationId, TimerId } from './role.ts'
import type { Microseconds } from './time.ts'

/** The kernel operations that handlers can trigger. `at` and `from` are node indices in `addresses`. */
export interface KernelEffects<M, T> {
  send(from: number, to: Address, message: M): void
  setTimer(at: number, timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId
  cancelTimer(id: TimerId): void
  replaceTimer(at: number, timer: T, delay_us: Microseconds | undefined): void
  choose(count: number): number
  begin(at: number, description: unknown): OperationId
  reply(id: OperationId, result: unknown): void
}

/**
 * A kernel's single, reused `HandlerContext`. Before each step, the kernel points it at the node whose handler runs.
 */
export class KernelContext<M, T> implements HandlerContext<M, T> {
  self: Address = 0
  index = 0
  stopping = false
  note: ((fact: Fact) => void) | undefined = undefined
  noteDetail: ((fact: Fact) => void) | undefined = undefined
  readonly #kernel: KernelEffects<M, T>

  constructor(kernel: KernelEffects<M, T>) {
    this.#kernel = kernel
  }

  send(to: Address, message: M): void {
    this.#kernel.send(this.index, to, message)
  }
  setTimer(timer: T, delay_us: Microseconds, kind: 'foreground' | 'background'): TimerId {
    return this.#kernel.setTimer(this.index, timer, delay_us, kind)
  }
  cancelTimer(id: TimerId): void {
    this.#kernel.cancelTimer(id)
  }
  replaceTimer(timer: T, delay_us: Microseconds | undefined): void {
    this.#kernel.replaceTimer(this.index, timer, delay_us)
  }
  choose(count: number): number {
    return this.#kernel.choose(count)
  }
  begin(description: unknown): OperationId {
    return this.#kernel.begin(this.index, description)
  }
  reply(operation: OperationId, result: unknown): void {
    this.#kernel.reply(operation, result)
  }
  stop(): void {
    this.stopping = true
  }
}
