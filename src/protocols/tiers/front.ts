import { callSegment, errorSegment, nodeSegment, say } from '../../engine/kernel/role.ts'
import { type BalancerState, label, PASSIVE, type TiersRole, type UserState } from './messages.ts'
import { milestones } from './milestones.ts'
import { BALANCER, WEBS } from './names.ts'

export const user: TiersRole<UserState> = {
  ...PASSIVE,
  onCommand(_, command, ctx) {
    if (!('key' in command)) return
    const message = { kind: command.do, key: command.key, op: ctx.begin(command), user: ctx.self, turn: 0 }
    ctx.send(BALANCER, message)
    ctx.explain?.({
      line: 'user.send',
      says: say`User ${nodeSegment(ctx.self)} sends ${callSegment(label(message))} to the load balancer, to ${command.do === 'update' ? 'write a new version of' : 'read'} page ${command.key}`,
    })
  },
  onMessage(_, message, __, ctx) {
    if (message.kind !== 'page' && message.kind !== 'ok') return
    const { op, kind, version, missing } = message
    ctx.reply(op, { version, missing })
    const noun = kind === 'page' ? 'part' : 'acknowledgment'
    const gaps = missing > 0 ? say` (${errorSegment(`${missing} ${noun}${missing === 1 ? '' : 's'} missing`)})` : ''
    ctx.announce?.({
      line: 'user.wait',
      says: say`User ${nodeSegment(ctx.self)} receives ${callSegment(label(message))}${gaps}`,
      milestone:
        kind === 'page'
          ? milestones.receivePage(ctx.self, message.key)
          : missing > 0
            ? milestones.failUpdate(ctx.self)
            : milestones.confirmUpdate(ctx.self),
    })
  },
}

export const balancer: TiersRole<BalancerState> = {
  ...PASSIVE,
  onMessage(state, message, _, ctx) {
    if ('turn' in message) {
      const turn = state.turn++
      const web = WEBS[(turn + 1) % WEBS.length] as string
      ctx.send(web, { ...message, turn })
      ctx.explain?.({
        line: 'balance.pass',
        value: web,
        says: say`Load balancer ${nodeSegment(ctx.self)} uses the web servers in turn, so it forwards ${callSegment(label(message))} to web server ${nodeSegment(web)}`,
      })
    } else if ('user' in message) {
      ctx.send(message.user, message)
      ctx.explain?.({
        line: 'balance.back',
        says: say`Load balancer ${nodeSegment(ctx.self)} forwards the reply ${callSegment(label(message))} to user ${nodeSegment(message.user)}`,
      })
    }
  },
}
