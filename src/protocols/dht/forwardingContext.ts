import type { HandlerContext } from '../../engine/kernel/role.ts'

/** A context that forwards every call to `ctx`. Spread it to override single methods. */
export function createDelegatingContext<M, T, F>(ctx: HandlerContext<M, T, F>): HandlerContext<M, T, F> {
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

/** Returns a context that discards facts. Use it for a batch of work that the caller reports as a single fact. */
export const createSilentDhtContext = <M, T, F>(ctx: HandlerContext<M, T, F>): HandlerContext<M, T, F> => ({
  ...createDelegatingContext(ctx),
  note: undefined,
  noteDetail: undefined,
})
