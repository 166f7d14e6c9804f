import type { Address, Behaviour, Context, Note, Role, Sentence } from '../kernel/role.ts'
import { wordOf } from '../run/eventNames.ts'
import type { Procedure } from '../run/protocol.ts'
import type { Envelope, Part, PartContext } from './part.ts'

type AnyBehaviour = Behaviour<unknown, unknown, unknown, unknown>

/** Combines several protocols into one behavior. Each role runs unchanged and receives a `PartContext`. */
export function together(
  behaviours: ReadonlyMap<Part, AnyBehaviour>,
  isBackgroundHandover: (command: unknown) => boolean,
): Behaviour<unknown, Envelope, unknown, unknown> {
  const members = [...behaviours].map(([part, behaviour]) => ({
    part,
    behaviour,
    role: roleOf(part, behaviour),
  }))
  type Member = (typeof members)[number]
  const named = (name: string) => members.find(({ part }) => part.name === name) as Member
  return {
    role: (address) => (members.find(({ part }) => part.toLocal(address) !== undefined) as Member).role,
    spawn: () => undefined,
    transit({ part: name, body, isHandover }, network, from, to) {
      const { part, behaviour } = named(name)
      if (isHandover || behaviour.transit === undefined) return network.delay()
      return behaviour.transit(body, network, part.toLocal(from) as Address, part.toLocal(to) as Address)
    },
    isBackground: ({ part, body, isHandover }) =>
      isHandover ? isBackgroundHandover(body) : named(part).behaviour.isBackground?.(body) === true,
  }
}

function roleOf(part: Part, behaviour: AnyBehaviour): Role<unknown, Envelope, unknown, unknown> {
  const own = ({ self }: Context<Envelope, unknown>) => behaviour.role(part.toLocal(self) as Address)
  return {
    onMessage(state, { body, isHandover }, from, ctx) {
      if (isHandover) own(ctx).onCommand(state, body, contextOf(part, ctx))
      else own(ctx).onMessage(state, body, part.toLocal(from) as Address, contextOf(part, ctx))
    },
    onTimer: (state, timer, ctx) => own(ctx).onTimer(state, timer, contextOf(part, ctx)),
    onCommand: (state, command, ctx) => own(ctx).onCommand(state, command, contextOf(part, ctx)),
    onRecover: (state, ctx) => own(ctx).onRecover?.(state, contextOf(part, ctx)),
  }
}

function contextOf(part: Part, ctx: Context<Envelope, unknown>): PartContext<unknown, unknown> {
  const { explain, announce } = ctx
  return {
    self: part.toLocal(ctx.self) as Address,
    send: (to, body) => ctx.send(part.toGlobal(to), { kind: wordOf(body), part: part.name, body }),
    handOver: (other, to, body) =>
      ctx.send(other.toGlobal(to), { kind: body.do, part: other.name, body, isHandover: true }),
    setTimer: (timer, delay_us, kind) => ctx.setTimer(timer, delay_us, kind),
    cancelTimer: (id) => ctx.cancelTimer(id),
    choose: (count) => ctx.choose(count),
    begin: (description) => ctx.begin(description),
    reply: (operation, result) => ctx.reply(operation, result),
    stop: () => ctx.stop(),
    ...(explain && { explain: (note) => explain(outerNote(part, note)) }),
    ...(announce && { announce: (note) => announce(outerNote(part, note)) }),
  }
}

function outerNote<N extends Note>(part: Part, note: N): N {
  const { line, says, sends } = note
  const outerNode = (local: Address) => ({
    node: part.toGlobal(local),
    ...(part.labelOf && { label: part.labelOf(local) }),
  })
  const renamed = (sentence: Sentence) =>
    sentence.map((one) => (typeof one === 'object' && 'node' in one ? outerNode(one.node) : one))
  return {
    ...note,
    ...(line && { line: `${part.name}/${line}` }),
    ...(says && { says: renamed(says) }),
    ...(sends && { sends: renamed(sends) }),
  }
}

/** Prefixes the procedure names and line ids of a listing with the part's name, to make them unique among all parts. */
export function outerListing({ name }: Part, listing: readonly Procedure[]): Procedure[] {
  return listing.map((one) => ({
    ...one,
    name: `${name}/${one.name}`,
    lines: one.lines.map((line) => ({ ...line, id: `${name}/${line.id}` })),
  }))
}
