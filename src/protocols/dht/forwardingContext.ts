import type { HandlerContext } from '../../engine/kernel/role.ts'

/** A context that forwards every call to `ctx`. Spread it to override single methods. */
export function createDelegatingContext<M, T>(ctx: HandlerContext<M, T>): HandlerContext<M, T> {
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
    ...(ctx.explain && { explain: (words) => ctx.explain?.(words) }),
    ...(ctx.announce && { announce: (note) => ctx.announce?.(note) }),
  }
}
