import type { Fact } from '../kernel/fact.ts'
import type { Address, HandlerContext, ProtocolBehavior, Role } from '../kernel/role.ts'
import type { PseudocodeProcedure } from '../run/protocol.ts'
import { kindOfHandlerInput } from '../run/stableNamesOfSteps.ts'
import type { Subprotocol, SubprotocolContext, SubprotocolEnvelope, SubprotocolFact } from './protocolPart.ts'

type AnyBehavior = ProtocolBehavior<unknown, unknown, unknown, unknown>

/**
 * Combines several protocols, such as HDFS and Mesos, so that they run in one simulation. The code of each protocol is
 * unchanged. It receives a `SubprotocolContext`, which translates its addresses and messages.
 */
export function composeBehaviors(
  behaviors: ReadonlyMap<Subprotocol, AnyBehavior>,
  isBackgroundHandover: (command: unknown) => boolean,
): ProtocolBehavior<unknown, SubprotocolEnvelope, unknown, unknown> {
  const members = [...behaviors].map(([part, behavior]) => ({
    part,
    behaviour: behavior,
    role: roleOf(part, behavior),
  }))
  type Member = (typeof members)[number]
  const memberByName = (name: string) => members.find(({ part }) => part.name === name) as Member
  return {
    role: (address) => (members.find(({ part }) => part.toLocal(address) !== undefined) as Member).role,
    spawn: () => undefined,
    transit({ part: name, body, isHandover }, network, from, to) {
      const { part, behaviour } = memberByName(name)
      if (isHandover || behaviour.transit === undefined) return network.delay()
      return behaviour.transit(body, network, part.toLocal(from) as Address, part.toLocal(to) as Address)
    },
    isBackground: ({ part, body, isHandover }) =>
      isHandover ? isBackgroundHandover(body) : memberByName(part).behaviour.isBackground?.(body) === true,
  }
}

function roleOf(part: Subprotocol, behavior: AnyBehavior): Role<unknown, SubprotocolEnvelope, unknown, unknown> {
  const localRole = ({ self }: HandlerContext<SubprotocolEnvelope, unknown>) =>
    behavior.role(part.toLocal(self) as Address)
  return {
    onMessage(state, { body, isHandover }, from, ctx) {
      if (isHandover) localRole(ctx).onCommand(state, body, contextOf(part, ctx))
      else localRole(ctx).onMessage(state, body, part.toLocal(from) as Address, contextOf(part, ctx))
    },
    onTimer: (state, timer, ctx) => localRole(ctx).onTimer(state, timer, contextOf(part, ctx)),
    onCommand: (state, command, ctx) => localRole(ctx).onCommand(state, command, contextOf(part, ctx)),
    onRecover: (state, ctx) => localRole(ctx).onRecover?.(state, contextOf(part, ctx)),
  }
}

function contextOf(
  part: Subprotocol,
  ctx: HandlerContext<SubprotocolEnvelope, unknown>,
): SubprotocolContext<unknown, unknown> {
  const { note, noteDetail } = ctx
  const wrap = (fact: Fact): SubprotocolFact => ({ kind: 'inSubprotocol', part: part.name, fact })
  return {
    self: part.toLocal(ctx.self) as Address,
    send: (to, body) => ctx.send(part.toGlobal(to), { kind: kindOfHandlerInput(body), part: part.name, body }),
    handOver: (other, to, body) =>
      ctx.send(other.toGlobal(to), { kind: body.do, part: other.name, body, isHandover: true }),
    setTimer: (timer, delay_us, kind) => ctx.setTimer(timer, delay_us, kind),
    replaceTimer: (timer, delay_us) => ctx.replaceTimer(timer, delay_us),
    cancelTimer: (id) => ctx.cancelTimer(id),
    choose: (count) => ctx.choose(count),
    begin: (description) => ctx.begin(description),
    reply: (operation, result) => ctx.reply(operation, result),
    stop: () => ctx.stop(),
    ...(note && { note: (fact) => note(wrap(fact)) }),
    ...(noteDetail && { noteDetail: (fact) => noteDetail(wrap(fact)) }),
  }
}

/**
 * Prefixes the procedure names and line ids of a subprotocol's pseudocode with the subprotocol's name, as in
 * `name/line`. This keeps them unique when several protocols run together.
 */
export function namespaceSubprotocolPseudocode(
  { name }: Subprotocol,
  listing: readonly PseudocodeProcedure[],
): PseudocodeProcedure[] {
  return listing.map((item) => ({
    ...item,
    name: `${name}/${item.name}`,
    lines: item.lines.map((line) => ({ ...line, id: `${name}/${line.id}` })),
  }))
}
