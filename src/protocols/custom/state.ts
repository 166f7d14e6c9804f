import type { LabAction, Scenario } from '../../engine/scenario/scenario.ts'
import type { ProtocolJsonValue, ProtocolNodeState } from './runtime/types.ts'

export interface CustomConfig {
  /** The user's JavaScript module. */
  readonly source: string
}

/**
 * A node's state is the object that the user's handlers change. It holds no timers, because the engine stores those.
 */
export type CustomNodeState = ProtocolNodeState

export interface CustomMessage {
  /** The `type` field of the body, or `message` if it has none. Event names use it, as in `prepare C>P1`. */
  readonly kind: string
  /** The value that the handler passed to `ctx.send`. */
  readonly body: ProtocolJsonValue
}

/** A timer of a user's protocol. `kind` is the name that the handler passed to `ctx.setTimer`. */
export interface CustomTimer {
  readonly kind: string
}

/** `do` is the name of a user command, or `start` for the handler `onStart`. */
export interface CustomCommand {
  readonly do: string
  readonly handler: 'onStart' | 'command'
}

export type CustomAction = LabAction<{ readonly do: 'command'; readonly node: string; readonly name: string }>
export type CustomScenario = Scenario<CustomConfig, CustomAction>
