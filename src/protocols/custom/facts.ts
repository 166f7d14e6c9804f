import type { FactOf, NoFields } from '../../engine/kernel/fact.ts'
import type { ProtocolEffect, ProtocolHandlerInput } from './runtime/types.ts'
import type { CustomNodeState } from './state.ts'

/** One call of a user's handler, with its outcome. */
export interface CustomHandlerRun {
  readonly input: ProtocolHandlerInput
  /** The handler's first line in the user's module. Undefined if the module has no handler for the input. */
  readonly sourceLine: number | undefined
  readonly before: CustomNodeState
  readonly after: CustomNodeState
  readonly effects: readonly ProtocolEffect[]
}

export type CustomFact = FactOf<{
  handlerRan: CustomHandlerRun
  /** The user's handler called `ctx.say(text)`. */
  textSaid: { text: string }
  startedWithoutEffect: NoFields
  crashed: { before: CustomNodeState; after: CustomNodeState }
}>
