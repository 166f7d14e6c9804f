import type { PseudocodeProcedure } from '../../../engine/run/protocol.ts'

export type ProtocolJsonValue = null | boolean | number | string | readonly ProtocolJsonValue[] | ProtocolNodeState

/**
 * The state of one node. The sandbox sorts the keys of every object that enters or leaves it, so two states that differ
 * only in the order of their keys behave the same.
 */
export interface ProtocolNodeState {
  readonly [field: string]: ProtocolJsonValue
}

/** The first and last line of a function in the module. The first line of the module is line 1. */
export interface SourceLineRange {
  readonly from: number
  readonly to: number
}

export type ProtocolHandlerName = 'init' | 'onStart' | 'onMessage' | 'onTimer' | 'onRecover' | 'conclusion'

export interface ProtocolCommand {
  readonly name: string
  /** The nodes that offer the command. */
  readonly nodes: readonly string[]
  readonly lines: SourceLineRange
}

export interface ProtocolInvariant {
  readonly name: string
  readonly lines: SourceLineRange
  readonly isEndCondition?: true
}

export type ProtocolViewFunctionName = 'node' | 'message' | 'sets'

/** The members of a module's `view`. If the object is invalid, it has only `error`, and the protocol still runs. */
export interface ProtocolViewDescription extends Partial<Record<ProtocolViewFunctionName, SourceLineRange>> {
  /** The color of each word that is drawn as a chip. */
  readonly colors?: ReadonlyMap<string, string>
  readonly error?: string
}

/** The validated description of a user's protocol. It is plain data. */
export interface ProtocolModule {
  readonly source: string
  readonly nodes: readonly string[]
  /** The results of `init`, in the order of `nodes`. */
  readonly initialStates: readonly ProtocolNodeState[]
  /** The fields of each initial state in the order in which `init` wrote them, for display. */
  readonly fieldOrders: readonly (readonly string[])[]
  readonly durable: readonly string[]
  /** The handlers that the module defines. */
  readonly handlers: Readonly<Partial<Record<ProtocolHandlerName, SourceLineRange>>>
  readonly commands: readonly ProtocolCommand[]
  /** The members of `invariants`, followed by the end conditions in `eventually`. */
  readonly invariants: readonly ProtocolInvariant[]
  readonly pseudocode: readonly PseudocodeProcedure[]
  readonly view: ProtocolViewDescription
  /** The probable mistakes in the code that do not keep it from running. */
  readonly warnings: readonly string[]
}

/** One value that an invariant reads from the array of node states. `path` is a node's index, then field names. */
export interface StatePathReadByInvariant {
  readonly path: readonly string[]
  /** True if the invariant listed the keys of the object at `path`, for example with `Object.keys`. */
  readonly isKeys?: true
}

export type ProtocolHandlerInput =
  | { readonly handler: 'onStart' | 'onRecover' }
  | { readonly handler: 'onMessage'; readonly message: ProtocolJsonValue; readonly from: string }
  | { readonly handler: 'onTimer' | 'command'; readonly name: string }

/** One call of a `ctx` method or of `console.log`. A broadcast becomes one `send` for each peer. */
export type ProtocolEffect = { readonly line: number | null } & (
  | { readonly kind: 'send'; readonly to: string; readonly message: ProtocolJsonValue }
  | { readonly kind: 'setTimer'; readonly name: string; readonly ms: number }
  | { readonly kind: 'clearTimer'; readonly name: string }
  | { readonly kind: 'choose'; readonly options: readonly ProtocolJsonValue[]; readonly index: number }
  | { readonly kind: 'say' | 'log'; readonly text: string }
  | { readonly kind: 'pseudocode'; readonly name: string; readonly text: string }
)

export interface ProtocolHandlerCall {
  readonly node: string
  readonly state: ProtocolNodeState
  readonly input: ProtocolHandlerInput
  /** Decides one call of `ctx.choose`, and returns the index of the chosen option. `options` is never empty. */
  choose(options: readonly ProtocolJsonValue[]): number
}

export interface ProtocolHandlerResult {
  readonly state: ProtocolNodeState
  readonly effects: readonly ProtocolEffect[]
  /** The units of work that the call used. The number is the same on every machine. */
  readonly work: number
}
