import { PROTOCOL_LIMITS } from './limits.ts'
import type {
  ProtocolHandlerCall,
  ProtocolHandlerResult,
  ProtocolModule,
  ProtocolNodeState,
  ProtocolWorkBudget,
} from './types.ts'

const NOT_LOADED = 'The JavaScript interpreter is not loaded'

/** Loads the interpreter. The other functions are synchronous, so this must finish first. */
export async function loadProtocolSandbox(): Promise<void> {}

/** Evaluates and validates a module, or takes it from a cache. Throws a `ProtocolCodeError`. */
export function loadProtocolModule(_source: string): ProtocolModule {
  throw new Error(NOT_LOADED)
}

/** Runs one handler. A handler that the module does not define changes nothing. Throws a `ProtocolCodeError`. */
export function runProtocolHandler(_module: ProtocolModule, _call: ProtocolHandlerCall): ProtocolHandlerResult {
  throw new Error(NOT_LOADED)
}

/**
 * Returns whether each invariant holds, in the order of `module.invariants`. The states are in the order of
 * `module.nodes`. Throws a `ProtocolCodeError`.
 */
export function checkProtocolInvariants(
  _module: ProtocolModule,
  _states: readonly ProtocolNodeState[],
  _budget?: ProtocolWorkBudget,
): readonly boolean[] {
  throw new Error(NOT_LOADED)
}

export const createProtocolWorkBudget = (): ProtocolWorkBudget => ({ remaining: PROTOCOL_LIMITS.workPerRun })
