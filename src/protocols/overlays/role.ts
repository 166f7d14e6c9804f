import { type Behavior, callSegment, type Role, say } from '../../engine/kernel/role.ts'
import { NO_ANSWER, type Question } from '../dht/answers.ts'
import type { Id } from '../dht/identifiers.ts'
import { endWait, idOf, type Timeout } from '../dht/requests.ts'
import { OVERLAYS } from './byName.ts'
import { errandLabel, label, type OverlayCommand, type OverlayMessage, type PeerContext } from './messages.ts'
import type { Overlay } from './overlay.ts'
import { type Errand, forgetWork, NONE, type Peer } from './peer.ts'
import type { Rules } from './rules.ts'
import { me } from './words.ts'

/** A node that has not joined ignores these messages, so their sender times out. */
const FOR_MEMBERS: ReadonlySet<OverlayMessage['kind']> = new Set([
  'route',
  'update',
  'survey',
  'takeover',
  'probe',
  'multicast',
])

/** Returns the event handlers that the kernel runs for the nodes of an overlay. */
export function behaviourOf(rules: Rules): Behavior<Peer, OverlayMessage, Timeout, OverlayCommand> {
  const overlay = OVERLAYS[rules.overlay]
  const role: Role<Peer, OverlayMessage, Timeout, OverlayCommand> = {
    onCommand(n, command, ctx) {
      if (command.do === 'join') join(overlay, n, command.via, ctx)
      else if (command.do === 'repair') repair(overlay, n, command.via, ctx)
      else ask(overlay, n, command, ctx)
    },
    onMessage(n, message, from, ctx) {
      if (n.isMember || !FOR_MEMBERS.has(message.kind)) overlay.receive(n, message, from as Id, ctx)
      else tellOutside(label(message), ctx)
    },
    onTimer(n, { request }, ctx) {
      const waiting = endWait(n, request, ctx)
      if (waiting !== undefined) overlay.onTimeout(n, waiting, ctx)
    },
    onRecover: forgetWork,
  }
  return {
    role: () => role,
    spawn: (_, command) => (command.do === 'join' ? overlay.initialState(rules) : undefined),
  }
}

/** A node that rejoins discards its routing tables but keeps its keys. */
function join(overlay: Overlay<Peer>, n: Peer, via: Id, ctx: PeerContext): void {
  for (const { timer } of n.waiting ?? NONE) ctx.cancelTimer(timer)
  forgetWork(n)
  Object.assign(n, overlay.initialState(n.rules), { keys: n.keys })
  overlay.join(n, via, ctx)
}

function repair(overlay: Overlay<Peer>, n: Peer, via: Id | undefined, ctx: PeerContext): void {
  if (!n.isMember) tellOutside('repair', ctx)
  else if (n.upkeep === undefined) overlay.repair(n, via === undefined || via === ctx.self ? NONE : [via], ctx)
  else
    ctx.announce?.({
      line: 'repair.probe',
      says: say`${me(ctx)} is already running repair()`,
      routine: true,
    })
}

function ask(overlay: Overlay<Peer>, n: Peer, command: Extract<OverlayCommand, { key: Id }>, ctx: PeerContext): void {
  const question: Question = { do: command.do, key: command.key, from: idOf(ctx) }
  const operation = ctx.begin(question)
  const item = command.do === 'put' ? { value: command.value, version: command.version ?? operation } : undefined
  const errand: Errand = { do: command.do, key: command.key, item, operation }
  if (n.isMember) return overlay.startTask(n, errand, ctx)
  ctx.reply(operation, NO_ANSWER)
  tellOutside(errandLabel(errand), ctx)
}

function tellOutside(what: string, ctx: PeerContext): void {
  ctx.explain?.({
    line: 'join.ask',
    says: say`${me(ctx)} cannot run ${callSegment(what)}, because it has not joined yet`,
  })
}
