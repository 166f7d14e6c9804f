import type { KernelInstruction } from '../../src/engine/kernel/instruction.ts'
import { Kernel } from '../../src/engine/kernel/kernel.ts'
import type { KernelObserver } from '../../src/engine/kernel/observer.ts'
import type { Address, HandlerContext, Role } from '../../src/engine/kernel/role.ts'
import { DEFAULT_NETWORK, type NetworkConfig } from '../../src/engine/network/network.ts'

/** The state of a test node: a log of received events with their times, plus any fields that a test adds. */
export interface LogState {
  log: string[]
  [field: string]: unknown
}

/** A function that a test runs on a node. */
export type TestCommand = (ctx: HandlerContext<string, string>, state: LogState) => void

type LogRole = Role<LogState, string, string, TestCommand>

/** The kernel under test. Messages and timers are strings, and commands are functions that run on a node. */
export interface TestKernel {
  readonly kernel: Kernel<LogState, string, string, TestCommand>
  /** Runs a command on a node, as one step. */
  command(node: Address, nodeCommand: TestCommand): boolean
  execute(instruction: KernelInstruction<TestCommand>): boolean
  /** Runs until nothing is pending. */
  drain(): void
  /** Returns a node's log. */
  log(node: Address): string[] | undefined
}

/**
 * Creates a kernel with the given nodes. Each node logs `message from sender @time` and `timer @time`, and then calls
 * the optional handlers in `role`.
 */
export function testKernel(
  nodes: readonly Address[],
  {
    role = {},
    network = {},
    seed = 1,
    tap,
    judge,
    spawn = () => ({ log: ['spawned'] }),
  }: {
    role?: Partial<LogRole>
    network?: Partial<NetworkConfig>
    seed?: number
    tap?: Partial<KernelObserver<LogState>>
    spawn?: () => LogState | undefined
    judge?: ConstructorParameters<typeof Kernel<LogState, string, string, TestCommand>>[3]
  } = {},
): TestKernel {
  const logging: LogRole = {
    onMessage(state, message, from, ctx) {
      state.log.push(`${message} from ${from} @${kernel.now_us / 1000}`)
      role.onMessage?.(state, message, from, ctx)
    },
    onTimer(state, timer, ctx) {
      state.log.push(`${timer} @${kernel.now_us / 1000}`)
      role.onTimer?.(state, timer, ctx)
    },
    onCommand: (state, nodeCommand, ctx) => nodeCommand(ctx, state),
    onRecover(state, ctx) {
      state.log.push(`back @${kernel.now_us / 1000}`)
      role.onRecover?.(state, ctx)
    },
  }
  const kernel = new Kernel<LogState, string, string, TestCommand>(
    { role: () => logging, spawn },
    { ...DEFAULT_NETWORK, ...network },
    seed,
    judge,
  )
  for (const node of nodes) kernel.addNode(node, { log: [] })
  if (tap) kernel.attach({ ...noopTestObserver, ...tap })
  return {
    kernel,
    command: (node, nodeCommand) => kernel.execute({ do: 'command', node, command: nodeCommand }),
    execute: (instruction) => kernel.execute(instruction),
    drain() {
      while (kernel.step());
    },
    log: (node) => kernel.state(node)?.log,
  }
}

const ignore = () => {}

/** A no-op observer that runs handlers in place. */
export const noopTestObserver: KernelObserver<LogState> = {
  stepBegins: ignore,
  stepEnds: ignore,
  handle(_node, state, handler) {
    handler(state)
    return state
  },
  spawned: ignore,
  statusChanged: ignore,
  sent: ignore,
  ended: ignore,
  rescheduled: ignore,
  timerSet: ignore,
  timerCancelled: ignore,
  operationChanged: ignore,
}
