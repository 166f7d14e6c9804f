import type { Subprotocol, SubprotocolContext } from '../../engine/compose/protocolPart.ts'
import type { Address, Role } from '../../engine/kernel/role.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { formatTruncatedNameList } from '../mesos/messages.ts'
import type { MesosTaskSpec } from '../mesos/scenario/specs.ts'
import type { ReplicaValue } from '../quorum/versions.ts'
import type { FactOfAnyLayer } from './facts.ts'

/** The predecessor and the successor list of a Chord node. */
export interface RingNeighbors {
  readonly predecessor: DhtId | null
  readonly successors: readonly DhtId[]
}

/**
 * A request from one system to another, such as from MapReduce to Mesos. `submit`, `finish` and `lookup` are commands
 * that the receiving system also has in its own lab.
 */
export type RequestBetweenLayers =
  // `submit`: from the jobtracker to Hadoop's scheduler. `finish`: from the jobtracker to a Mesos agent.
  | { readonly do: 'submit'; readonly tasks: readonly MesosTaskSpec[] }
  | { readonly do: 'finish'; readonly framework: string; readonly task: string }
  // To the jobtracker, from a Mesos agent (`launched`) or from Hadoop's scheduler (`lost`).
  | { readonly do: 'launched' | 'lost'; readonly slot: string; readonly machine: string }
  // The requests that store a job's output, in order. A reducer sends `results` to the store client. For each word, the
  // client sends `lookup` to a Chord node, which finds the key's owner and sends it `introduce`. The owner sends the
  // client `placed`, which lists the replica nodes.
  | { readonly do: 'results'; readonly reduce: number; readonly pairs: readonly (readonly [string, string])[] }
  | { readonly do: 'lookup' | 'introduce'; readonly key: DhtId }
  | { readonly do: 'placed'; readonly key: DhtId; readonly nodes: readonly DhtId[] }
  // From a restarted machine to the store client.
  | { readonly do: 'back' }
  // `neighbours`: from a Chord node to the replica on the same machine. `share`: from one replica to another.
  | ({ readonly do: 'neighbours' } & RingNeighbors)
  | {
      readonly do: 'share'
      readonly from: string
      readonly after: DhtId | null
      readonly copies: readonly (readonly [string, ReplicaValue])[]
    }

export function formatRequestBetweenLayers(request: RequestBetweenLayers): string {
  switch (request.do) {
    case 'submit':
      return `request resources for ${formatTruncatedNameList(namesOfItems(request.tasks))}`
    case 'finish':
      return `release ${request.task}`
    case 'launched':
    case 'lost':
      return `${request.slot} ${request.do}`
    case 'results':
      return `output of reducer ${request.reduce}`
    case 'lookup':
      return `lookup(${request.key})`
    case 'introduce':
      return `replicas of key ${request.key}?`
    case 'placed':
      return `${request.key}: ${request.nodes.join(', ')}`
    case 'neighbours':
      return 'new neighbors'
    case 'back':
      return 'replica recovered'
    case 'share':
      return 'sync keys'
  }
}

export type UntypedNodeRole<S = unknown> = Role<S, unknown, unknown, unknown>

export interface LayerHandlerContext extends SubprotocolContext<unknown, unknown, FactOfAnyLayer> {
  handOver(part: Subprotocol, to: Address, request: RequestBetweenLayers): void
}

/** An event that a node must handle. `runOriginal` runs the handler that the node has in its own lab. */
export interface LayerHandlerInput {
  readonly kind: 'message' | 'timer' | 'command' | 'recover'
  readonly input: unknown
  /** Undefined if the input is not a command. */
  readonly request: RequestBetweenLayers | undefined
  runOriginal(ctx: LayerHandlerContext): void
}

/**
 * Wraps a node's handlers from its own lab, so that they can interact with the other systems. Every event goes to
 * `step`, which decides whether and when to run the original handler.
 */
export function wrapRoleAsLayer<S>(
  lab: unknown,
  step: (state: S, event: LayerHandlerInput, ctx: LayerHandlerContext) => void,
): UntypedNodeRole {
  const role = lab as UntypedNodeRole
  const run = (
    state: unknown,
    kind: LayerHandlerInput['kind'],
    input: unknown,
    ctx: unknown,
    runOriginal: LayerHandlerInput['runOriginal'],
  ) =>
    step(
      state as S,
      { kind, input, request: kind === 'command' ? (input as RequestBetweenLayers) : undefined, runOriginal },
      ctx as LayerHandlerContext,
    )
  return {
    onMessage: (state, message, from, ctx) =>
      run(state, 'message', message, ctx, (innerContext) => role.onMessage(state, message, from, innerContext)),
    onTimer: (state, timer, ctx) =>
      run(state, 'timer', timer, ctx, (innerContext) => role.onTimer(state, timer, innerContext)),
    onCommand: (state, command, ctx) =>
      run(state, 'command', command, ctx, (innerContext) => role.onCommand(state, command, innerContext)),
    onRecover: (state, ctx) =>
      run(state, 'recover', null, ctx, (innerContext) => role.onRecover?.(state, innerContext)),
  }
}
