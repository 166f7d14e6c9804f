import type { Address, Context, OperationId, Role, TimerId } from '../../engine/kernel/role.ts'

export interface Asked {
  readonly do: 'request' | 'update'
  readonly key: number
}

export interface Answer {
  /** Of a page: that of its oldest part. Null where nothing came. */
  readonly version: number | null
  /** Parts or acks that never came. */
  readonly missing: number
}

export interface About {
  readonly op: OperationId
  readonly key: number
}

/** A miss on its way through the second tier and back. */
export interface Miss extends About {
  readonly shard: number
  readonly web: Address
  /** A copy, or the web server itself. */
  readonly asker: Address
}

/** By key; a key that was never updated has version 0. */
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

/** What a web server has begun and not answered. */
export interface Open extends Asked, About {
  readonly user: Address
  /** Its number at the balancer: it says which copy is asked first. */
  readonly turn: number
  tries: number
  /** Shards of a request; the database and then the copies of an update. */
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
  /** The least recently used first. */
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

export type TiersContext = Context<TiersMessage, TiersTimer>
export type TiersRole<S> = Role<S, TiersMessage, TiersTimer, TiersCommand>

/** For roles that have no timers or take no commands. */
export const PASSIVE = { onTimer(): void {}, onCommand(): void {} }

export function label(message: TiersMessage): string {
  if (!('key' in message)) return message.kind
  if (message.kind === 'ok' && message.missing > 0) return `failed(${message.key})`
  const version = 'version' in message && message.version ? `, v${message.version}` : ''
  return `${message.kind === 'ask' ? 'get' : message.kind}(${message.key}${version})`
}
