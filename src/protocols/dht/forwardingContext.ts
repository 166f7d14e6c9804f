import type { HandlerContext } from '../../engine/kernel/role.ts'
import type { DhtId } from './identifiers.ts'

/** The handler context of a node in a distributed hash table, whose address is its identifier. */
export interface DhtContext<M, T, F> extends HandlerContext<M, T, F> {
  readonly self: DhtId
}

/**
 * Returns a plain object that forwards every call to `ctx`. A caller can copy it with `...` and replace some methods.
 */
export function createDelegatingContext<M, T, F>(ctx: DhtContext<M, T, F>): DhtContext<M, T, F> {
  return {
    self: ctx.self,
    send: (to, message) => ctx.send(to, message),
    setTimer: (timer, delay_us, kind) => ctx.setTimer(timer, delay_us, kind),
    replaceTimer: (timer, delay_us) => ctx.replaceTimer(timer, delay_us),
    cancelTimer: (id) => ctx.cancelTimer(id),
    choose: (count) => ctx.choose(count),
    begin: (description) => ctx.begin(description),
    reply: (operation, result) => ctx.reply(operation, result),
    stop: () => ctx.stop(),
    note: ctx.note,
    noteDetail: ctx.noteDetail,
  }
}

/**
 * Returns a context that discards the facts that a handler reports for the narration. Use it for a batch of work that
 * the caller describes with a single fact.
 */
export const createContextWithoutNarration = <M, T, F>(ctx: DhtContext<M, T, F>): DhtContext<M, T, F> => ({
  ...createDelegatingContext(ctx),
  note: undefined,
  noteDetail: undefined,
})
