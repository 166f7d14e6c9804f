import type { Address, Role, StepNote } from '../../engine/kernel/role.ts'
import type { PartContext, ProtocolPart } from '../../engine/parts/part.ts'
import type { Id } from '../dht/identifiers.ts'
import { shortList } from '../mesos/messages.ts'
import type { TaskSpec } from '../mesos/specs.ts'
import type { Copy } from '../quorum/versions.ts'

/** The predecessor and the successor list of a Chord node. */
export interface Neighbours {
  readonly predecessor: Id | null
  readonly successors: readonly Id[]
}

/**
 * A request from one layer of the stack to another. `submit`, `finish` and `lookup` are existing commands of the
 * receiving labs.
 */
export type Handover =
  // `submit`: from the jobtracker to Hadoop's scheduler. `finish`: from the jobtracker to a Mesos agent.
  | { readonly do: 'submit'; readonly tasks: readonly TaskSpec[] }
  | { readonly do: 'finish'; readonly framework: string; readonly task: string }
  // To the jobtracker, from a Mesos agent (`launched`) or from Hadoop's scheduler (`lost`).
  | { readonly do: 'launched' | 'lost'; readonly slot: string; readonly machine: string }
  // A reducer sends `results` to the store client, which sends `lookup` to the ring. The ring sends `introduce` to the
  // key's owner, which answers the client with `placed`.
  | {
      readonly do: 'results'
      readonly reduce: number
      readonly pairs: readonly (readonly [string, string])[]
    }
  | { readonly do: 'lookup' | 'introduce'; readonly key: Id }
  | { readonly do: 'placed'; readonly key: Id; readonly nodes: readonly Id[] }
  // From a restarted machine to the store client.
  | { readonly do: 'back' }
  // `neighbours`: from a Chord node to the replica on the same machine. `share`: from one replica to another.
  | ({ readonly do: 'neighbours' } & Neighbours)
  | {
      readonly do: 'share'
      readonly from: string
      readonly after: Id | null
      readonly copies: readonly (readonly [string, Copy])[]
    }

export function handoverLabel(handover: Handover): string {
  switch (handover.do) {
    case 'submit':
      return `request resources for ${shortList(handover.tasks.map(({ name }) => name))}`
    case 'finish':
      return `release ${handover.task}`
    case 'launched':
    case 'lost':
      return `${handover.slot} ${handover.do}`
    case 'results':
      return `output of reducer ${handover.reduce}`
    case 'lookup':
      return `lookup(${handover.key})`
    case 'introduce':
      return `replicas of key ${handover.key}?`
    case 'placed':
      return `${handover.key}: ${handover.nodes.join(', ')}`
    case 'neighbours':
      return 'new neighbors'
    case 'back':
      return 'replica recovered'
    case 'share':
      return 'sync keys'
  }
}

export type AnyRole<S = unknown> = Role<S, unknown, unknown, unknown>

export interface StackContext extends PartContext<unknown, unknown> {
  handOver(part: ProtocolPart, to: Address, handover: Handover): void
}

/** An input to a node, together with a function that runs the original lab's handler for that input. */
export interface Happening {
  readonly kind: 'message' | 'timer' | 'command' | 'recover'
  readonly input: unknown
  /** Undefined if the input is not a command. */
  readonly request: Handover | undefined
  runOriginal(ctx: StackContext): void
}

/**
 * Wraps a lab's role so that every input goes to `step`, which decides whether and when to run the original handler.
 */
export function around<S>(lab: unknown, step: (state: S, happening: Happening, ctx: StackContext) => void): AnyRole {
  const role = lab as AnyRole
  const run = (
    state: unknown,
    kind: Happening['kind'],
    input: unknown,
    ctx: unknown,
    asAlone: Happening['runOriginal'],
  ) =>
    step(
      state as S,
      { kind, input, request: kind === 'command' ? (input as Handover) : undefined, runOriginal: asAlone },
      ctx as StackContext,
    )
  return {
    onMessage: (state, message, from, ctx) =>
      run(state, 'message', message, ctx, (own) => role.onMessage(state, message, from, own)),
    onTimer: (state, timer, ctx) => run(state, 'timer', timer, ctx, (own) => role.onTimer(state, timer, own)),
    onCommand: (state, command, ctx) =>
      run(state, 'command', command, ctx, (own) => role.onCommand(state, command, own)),
    onRecover: (state, ctx) => run(state, 'recover', null, ctx, (own) => role.onRecover?.(state, own)),
  }
}

/**
 * Drops a layer's milestones, except the kinds in `kept`, because showing all of them would crowd the stack's timeline.
 */
export function withoutMilestones(ctx: StackContext, kept: readonly string[] = []): StackContext {
  const { announce } = ctx
  if (announce === undefined) return ctx
  return {
    ...ctx,
    announce: ({ milestone, ...note }: StepNote) =>
      announce(milestone !== undefined && kept.includes(milestone.kind) ? { ...note, milestone } : note),
  }
}
