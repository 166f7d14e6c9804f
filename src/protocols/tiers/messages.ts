import type { Address, HandlerContext, OperationId, Role, TimerId } from '../../engine/kernel/role.ts'

export interface Asked {
  readonly do: 'request' | 'update'
  readonly key: number
}

export interface Answer {
  /** For a page, the version of its oldest part. Null if no reply arrived. */
  readonly version: number | null
  /** The number of parts or acks that never arrived. */
  readonly missing: number
}

export interface About {
  readonly op: OperationId
  readonly key: number
}

/** A cache miss that travels through the second tier and back. */
export interface Miss extends About {
  readonly shard: number
  readonly web: Address
  /** The node that gets the row: a replica or the web server itself. */
  readonly asker: Address
}

/** The version of each key. A key that was never updated has version 0. */
export type Versions = Record<number, number>

export type TiersMessage = Readonly<
  | (About & { kind: 'request' | 'update'; user: Address; turn: number })
  | (About & Answer & { kind: 'page' | 'ok'; user: Address })
  | (About & { kind: 'ask' | 'write' })
  | (About & { kind: 'put' | 'written'; version: number })
  | (About & { kind: 'part' | 'ack'; shard: number; version: number; isStalled: boolean })
  | (Miss & { kind: 'find' })
  | (Miss & { kind: 'read'; indexed: number })
  | (Miss & { kind: 'row'; version: number; seeks: number })
  | { kind: 'scan' }
  | { kind: 'table' | 'publish'; versions: Versions }
>

export type TiersTimer = Readonly<{ do: 'hedge' | 'timeout'; op: OperationId } | { do: 'work' }>
export type TiersCommand = Asked | { readonly do: 'stall' | 'clear' | 'rebuild' }

/** A request that a web server has received and not answered yet. */
export interface Open extends Asked, About {
  readonly user: Address
  /** The request's sequence number at the load balancer. It determines which replica is asked first. */
  readonly turn: number
  tries: number
  /** The pending replies. For a read, these are shards. For an update, first the database and then the replicas. */
  missing: Address[]
  version: number | null
  timers: TimerId[]
}

export type UserState = { readonly role: 'user' }
export type BalancerState = { readonly role: 'balancer'; turn: number }
export type WebState = { readonly role: 'web'; open: Open[] }
export interface CopyState {
  readonly role: 'copy'
  readonly shard: number
  /** The cached keys, least recently used first. */
  cache: number[]
  versions: Versions
  hits: number
  misses: number
  isStalled: boolean
}
export type IndexState = { readonly role: 'index'; line: Miss[]; versions: Versions; refused: number }
export type DatabaseState = { readonly role: 'database'; versions: Versions; reads: number }
export type JobsState = { readonly role: 'jobs'; input: Versions | null }
export type TiersState = UserState | BalancerState | WebState | CopyState | IndexState | DatabaseState | JobsState

export type TiersContext = HandlerContext<TiersMessage, TiersTimer>
export type TiersRole<S> = Role<S, TiersMessage, TiersTimer, TiersCommand>

/** Default handlers for roles that have no timers or take no commands. */
export const PASSIVE = { onTimer(): void {}, onCommand(): void {} }

export function label(message: TiersMessage): string {
  if (!('key' in message)) return message.kind
  if (message.kind === 'ok' && message.missing > 0) return `failed(${message.key})`
  const version = 'version' in message && message.version ? `, v${message.version}` : ''
  return `${message.kind === 'ask' ? 'get' : message.kind}(${message.key}${version})`
}
