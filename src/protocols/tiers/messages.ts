import type { Address, OperationId, TimerId } from '../../engine/kernel/role.ts'

export interface WebTiersRequest {
  readonly do: 'request' | 'update'
  readonly key: number
}

export interface WebTiersResponse {
  /**
   * For an update, the version that was written. For a read, the oldest version among the parts of the page. Null if no
   * reply arrived.
   */
  readonly version: number | null
  /** The number of parts or acks that never arrived. */
  readonly missing: number
}

export interface WebTiersRequestIdAndKey {
  readonly op: OperationId
  readonly key: number
}

/**
 * A request for data that was not in a cache. These fields are passed to the index server, on to the database, and
 * back.
 */
interface CacheMiss extends WebTiersRequestIdAndKey {
  readonly shard: number
  readonly web: Address
  /** The node that gets the row: a replica or the web server itself. */
  readonly asker: Address
}

/** The version of each key. A key that was never updated has version 0. */
export type VersionsByPageKey = Record<number, number>

export type WebTiersMessage = Readonly<
  | (WebTiersRequestIdAndKey & { kind: 'request' | 'update'; user: Address; turn: number })
  | (WebTiersRequestIdAndKey & WebTiersResponse & { kind: 'page' | 'ok'; user: Address })
  | (WebTiersRequestIdAndKey & { kind: 'ask' | 'write' })
  | (WebTiersRequestIdAndKey & { kind: 'put' | 'written'; version: number })
  | (WebTiersRequestIdAndKey & { kind: 'part' | 'ack'; shard: number; version: number; isStalled: boolean })
  | (CacheMiss & { kind: 'find' })
  | (CacheMiss & { kind: 'read'; indexed: number })
  | (CacheMiss & { kind: 'row'; version: number; seeks: number })
  | { kind: 'scan' }
  | { kind: 'table' | 'publish'; versions: VersionsByPageKey }
>

export type WebTiersTimer = Readonly<{ do: 'hedge' | 'timeout'; op: OperationId } | { do: 'work' }>
export type WebTiersCommand = WebTiersRequest | { readonly do: 'stall' | 'clear' | 'rebuild' }

/** A request that a web server has received and not answered yet. */
export interface PendingWebRequest extends WebTiersRequest, WebTiersRequestIdAndKey {
  readonly user: Address
  /** The request's sequence number at the load balancer. It determines which replica is asked first. */
  readonly turn: number
  tries: number
  /**
   * The senders whose replies are still missing. A read waits for shards, listed by number. An update waits first for
   * the database and then for the cache replicas.
   */
  missing: Address[]
  version: number | null
  timers: TimerId[]
}

export type WebTiersUserState = { readonly role: 'user' }
export type LoadBalancerState = { readonly role: 'balancer'; turn: number }
export type WebServerState = { readonly role: 'web'; open: PendingWebRequest[] }
export interface CacheReplicaState {
  readonly role: 'copy'
  readonly shard: number
  /** The cached keys, least recently used first. */
  cache: number[]
  versions: VersionsByPageKey
  hits: number
  misses: number
  isStalled: boolean
}
export type IndexServerState = {
  readonly role: 'index'
  line: CacheMiss[]
  versions: VersionsByPageKey
  refused: number
}
export type WebTiersDatabaseState = { readonly role: 'database'; versions: VersionsByPageKey; reads: number }
export type BackgroundJobsState = { readonly role: 'jobs'; input: VersionsByPageKey | null }
export type WebTiersNodeState =
  | WebTiersUserState
  | LoadBalancerState
  | WebServerState
  | CacheReplicaState
  | IndexServerState
  | WebTiersDatabaseState
  | BackgroundJobsState

/** Default handlers for roles that have no timers or take no commands. */
export const NO_OP_WEB_TIERS_HANDLERS = { onTimer(): void {}, onCommand(): void {} }

export function formatWebTiersMessage(message: WebTiersMessage): string {
  if (!('key' in message)) return message.kind
  if (message.kind === 'ok' && message.missing > 0) return `failed(${message.key})`
  const version = 'version' in message && message.version ? `, v${message.version}` : ''
  return `${message.kind === 'ask' ? 'get' : message.kind}(${message.key}${version})`
}
