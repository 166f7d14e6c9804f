import type { HandlerContext, Role } from '../../engine/kernel/role.ts'
import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import { areEqualAsJson } from '../../engine/record/difference.ts'
import { unwrapDraftForReading } from '../../engine/record/draft.ts'
import { isObjectOrArray } from '../../engine/text/collections.ts'
import { mapRecordValues } from '../collections.ts'
import type { CustomFact } from './facts.ts'
import { createCustomMessage } from './messages.ts'
import { findHandlerSourceRange, runProtocolHandler } from './runtime/protocolSandbox.ts'
import type { ProtocolEffect, ProtocolHandlerInput, ProtocolModule } from './runtime/types.ts'
import type { CustomCommand, CustomMessage, CustomNodeState, CustomTimer } from './state.ts'

type Context = HandlerContext<CustomMessage, CustomTimer, CustomFact>

/**
 * Returns the role of every node. It runs the user's handlers in the sandbox and applies their effects.
 *
 * @param onWork receives the units of work of each handler call.
 */
export function createCustomRole(
  module: ProtocolModule,
  onWork: (work: number) => void,
): Role<CustomNodeState, CustomMessage, CustomTimer, CustomCommand, CustomFact> {
  function handle(state: CustomNodeState, input: ProtocolHandlerInput, ctx: Context): void {
    const before = snapshotOf(state)
    const {
      state: after,
      effects,
      work,
    } = runProtocolHandler(module, {
      node: String(ctx.self),
      state: before,
      input,
      choose: (options) => ctx.choose(options.length),
    })
    onWork(work)
    const isChanged = overwriteState(state, after)
    ctx.noteDetail?.({
      kind: 'handlerRan',
      input,
      sourceLine: findHandlerSourceRange(module, input)?.from,
      before,
      after,
      effects,
    })
    for (const effect of effects) applyEffect(effect, ctx)
    if (input.handler === 'onStart' && !isChanged && effects.every(({ kind }) => kind === 'log'))
      ctx.note?.({ kind: 'startedWithoutEffect' })
  }

  return {
    onMessage: (state, { body }, from, ctx) =>
      handle(state, { handler: 'onMessage', message: body, from: String(from) }, ctx),
    onTimer: (state, { kind }, ctx) => handle(state, { handler: 'onTimer', name: kind }, ctx),
    onCommand: (state, { do: name, handler }, ctx) =>
      handle(state, handler === 'onStart' ? { handler } : { handler, name }, ctx),
    onRecover: (state, ctx) => handle(state, { handler: 'onRecover' }, ctx),
    onCrash(state, ctx) {
      const before = snapshotOf(state)
      const after = stateAfterCrash(module, String(ctx.self), before)
      overwriteState(state, after)
      ctx.note?.({ kind: 'crashed', before, after })
    },
  }
}

/**
 * Returns a shallow copy of a state. A deep copy is unnecessary, because nested values are replaced and never modified.
 */
const snapshotOf = (state: CustomNodeState): CustomNodeState =>
  mapRecordValues(state, (value) => (isObjectOrArray(value) ? unwrapDraftForReading(value) : value))

function applyEffect(effect: ProtocolEffect, ctx: Context): void {
  if (effect.kind === 'send') ctx.send(effect.to, createCustomMessage(effect.message))
  else if (effect.kind === 'setTimer') ctx.replaceTimer({ kind: effect.name }, millisecondsToMicroseconds(effect.ms))
  else if (effect.kind === 'clearTimer') ctx.replaceTimer({ kind: effect.name }, undefined)
  else if (effect.kind === 'say') ctx.note?.({ kind: 'textSaid', text: effect.text })
}

/** The durable fields keep their values. All other fields return to the result of `init`. */
function stateAfterCrash(module: ProtocolModule, node: string, state: CustomNodeState): CustomNodeState {
  const initial = module.initialStates[module.nodes.indexOf(node)] as CustomNodeState
  return Object.fromEntries([
    ...Object.entries(initial).filter(([field]) => !module.durable.includes(field)),
    ...Object.entries(state).filter(([field]) => module.durable.includes(field)),
  ])
}

/**
 * Makes the engine's state object equal to `after`, and returns whether it changed. Only changed fields are replaced,
 * so that the recorded steps can share the values of unchanged fields. Sharing is safe, because nested values are never
 * modified.
 */
function overwriteState(state: Record<string, unknown>, after: CustomNodeState): boolean {
  const removed = Object.keys(state).filter((field) => !Object.hasOwn(after, field))
  const changed = Object.keys(after).filter((field) => !areEqualAsJson(state[field], after[field]))
  for (const field of removed) delete state[field]
  for (const field of changed) state[field] = after[field]
  return removed.length + changed.length > 0
}
