import { errorInSentence, messageInSentence, nodeInSentence, say } from '../../engine/kernel/role.ts'
import {
  formatTiersMessage,
  type LoadBalancerState,
  NO_OP_TIERS_HANDLERS,
  type TiersRole,
  type TiersUserState,
} from './messages.ts'
import { tiersMilestones } from './milestones.ts'
import { LOAD_BALANCER_NODE, WEB_SERVER_NODES } from './names.ts'

export const tiersUserRole: TiersRole<TiersUserState> = {
  ...NO_OP_TIERS_HANDLERS,
  onCommand(_, command, ctx) {
    if (!('key' in command)) return
    const message = { kind: command.do, key: command.key, op: ctx.begin(command), user: ctx.self, turn: 0 }
    ctx.send(LOAD_BALANCER_NODE, message)
    ctx.explain?.({
      line: 'user.send',
      says: say`User ${nodeInSentence(ctx.self)} sends ${messageInSentence(formatTiersMessage(message))} to the load balancer, to ${command.do === 'update' ? 'write a new version of' : 'read'} page ${command.key}`,
    })
  },
  onMessage(_, message, __, ctx) {
    if (message.kind !== 'page' && message.kind !== 'ok') return
    const { op, kind, version, missing } = message
    ctx.reply(op, { version, missing })
    const noun = kind === 'page' ? 'part' : 'acknowledgment'
    const gaps = missing > 0 ? say` (${errorInSentence(`${missing} ${noun}${missing === 1 ? '' : 's'} missing`)})` : ''
    ctx.announce?.({
      line: 'user.wait',
      says: say`User ${nodeInSentence(ctx.self)} receives ${messageInSentence(formatTiersMessage(message))}${gaps}`,
      milestone:
        kind === 'page'
          ? tiersMilestones.receivePage(ctx.self, message.key)
          : missing > 0
            ? tiersMilestones.failUpdate(ctx.self)
            : tiersMilestones.confirmUpdate(ctx.self),
    })
  },
}

export const loadBalancerRole: TiersRole<LoadBalancerState> = {
  ...NO_OP_TIERS_HANDLERS,
  onMessage(state, message, _, ctx) {
    if ('turn' in message) {
      const turn = state.turn++
      const web = WEB_SERVER_NODES[(turn + 1) % WEB_SERVER_NODES.length] as string
      ctx.send(web, { ...message, turn })
      ctx.explain?.({
        line: 'balance.pass',
        value: web,
        says: say`Load balancer ${nodeInSentence(ctx.self)} uses the web servers in turn, so it forwards ${messageInSentence(formatTiersMessage(message))} to web server ${nodeInSentence(web)}`,
      })
    } else if ('user' in message) {
      ctx.send(message.user, message)
      ctx.explain?.({
        line: 'balance.back',
        says: say`Load balancer ${nodeInSentence(ctx.self)} forwards the reply ${messageInSentence(formatTiersMessage(message))} to user ${nodeInSentence(message.user)}`,
      })
    }
  },
}
