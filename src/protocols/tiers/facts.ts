import type { FactOf, NoFields } from '../../engine/kernel/fact.ts'
import type { Address, HandlerContext, Role } from '../../engine/kernel/role.ts'
import type { TiersCommand, TiersMessage, TiersRequest, TiersResponse, TiersTimer } from './messages.ts'

/** The replies that a web server still needs for a request. `next` is the first shard or node that has not replied. */
export interface MissingReplies {
  readonly verb: TiersRequest['do']
  readonly count: number
  readonly next: Address | undefined
}

export type TiersFact = FactOf<{
  requestSent: { message: TiersMessage; key: number }
  responseReceived: { message: TiersMessage; key: number; missing: TiersResponse['missing'] }
  requestBalanced: { message: TiersMessage; web: Address }
  responseForwarded: { message: TiersMessage; user: Address }

  pageLocated: { key: number; shards: readonly Address[] }
  replicasQueried: {
    message: TiersMessage
    replicas: readonly Address[]
    cause: 'ask' | 'hedge' | 'retry'
    tries: number
  }
  indexQueried: { key: number }
  writeSent: { key: number }
  updatePropagated: { message: TiersMessage; version: number; replicaCount: number }
  replyCounted: { from: Address; missing: MissingReplies }
  replyIgnored: { message: TiersMessage; from: Address }
  hedgeDue: { after_ms: number; missing: MissingReplies }
  timedOut: { missing: MissingReplies }
  responseSent: { message: TiersMessage }
  webServerRecovered: NoFields

  cacheHit: { key: number }
  cacheMiss: { key: number }
  versionCached: { key: number; version: number; evicted: number | undefined }
  olderVersionIgnored: { version: number }
  cacheEmptied: { cause: 'command' | 'crash' }
  stalled: NoFields
  replicaReplied: { message: TiersMessage; web: Address; isStalled: boolean }

  lookupQueued: { message: TiersMessage; position: number }
  lookupDropped: { message: TiersMessage }
  rowLocated: { key: number }
  rowForwarded: { message: TiersMessage; to: Address; isForWebServer: boolean }
  indexSwitched: NoFields
  indexRecovered: NoFields
  rowRead: { row: TiersMessage; key: number; seeks: number }
  rowWritten: { key: number; version: number; web: Address }
  tableSent: { to: Address }
  scanRequested: NoFields
  rebuildStarted: NoFields
  rebuildFinished: NoFields
  backgroundJobsRecovered: NoFields
}>

export type TiersContext = HandlerContext<TiersMessage, TiersTimer, TiersFact>
export type TiersRole<S> = Role<S, TiersMessage, TiersTimer, TiersCommand, TiersFact>
