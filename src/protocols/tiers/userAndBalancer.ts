import type { WebTiersRole } from './facts.ts'
import { type LoadBalancerState, NO_OP_WEB_TIERS_HANDLERS, type WebTiersUserState } from './messages.ts'
import { LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'

export const webTiersUserRole: WebTiersRole<WebTiersUserState> = {
  ...NO_OP_WEB_TIERS_HANDLERS,
  onCommand(_, command, ctx) {
    if (!('key' in command)) return
    const message = { kind: command.do, key: command.key, op: ctx.begin(command), user: ctx.self, turn: 0 }
    ctx.send(LOAD_BALANCER_NODE, message)
    ctx.note?.({ kind: 'requestSent', message, key: command.key })
  },
  onMessage(_, message, __, ctx) {
    if (message.kind !== 'page' && message.kind !== 'ok') return
    const { op, version, missing } = message
    ctx.reply(op, { version, missing })
    ctx.note?.({ kind: 'responseReceived', message, key: message.key, missing })
  },
}

export const loadBalancerRole: WebTiersRole<LoadBalancerState> = {
  ...NO_OP_WEB_TIERS_HANDLERS,
  onMessage(state, message, _, ctx) {
    if ('turn' in message) {
      const turn = state.turn++
      const web = WEB_SERVER_NODES[(turn + 1) % WEB_SERVER_NODES.length] as string
      ctx.send(web, { ...message, turn })
      ctx.note?.({ kind: 'requestBalanced', message, web })
    } else if ('user' in message) {
      ctx.send(message.user, message)
      ctx.note?.({ kind: 'responseForwarded', message, user: message.user })
    }
  },
}
