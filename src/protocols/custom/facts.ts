import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { ProtocolEffect, ProtocolHandlerInput } from './runtime/types.ts'
import type { CustomNodeState } from './state.ts'

/** One call of a user's handler, with its outcome. */
export interface CompletedCustomHandlerCall {
  readonly input: ProtocolHandlerInput
  /** The number of the line at which the handler starts in the user's code. Undefined if the input has no handler. */
  readonly sourceLine: number | undefined
  readonly before: CustomNodeState
  readonly after: CustomNodeState
  readonly effects: readonly ProtocolEffect[]
}

export type CustomFact = FactUnionFromTable<{
  handlerRan: CompletedCustomHandlerCall
  /** The user's handler called `ctx.say(text)`. */
  textSaid: { text: string }
  startedWithoutEffect: FactWithoutFields
  crashed: { before: CustomNodeState; after: CustomNodeState }
}>
