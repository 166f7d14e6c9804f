import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { Address, HandlerContext, Role } from '../../engine/kernel/role.ts'
import type { WebTiersCommand, WebTiersMessage, WebTiersRequest, WebTiersResponse, WebTiersTimer } from './messages.ts'

/** The replies that a web server still needs for a request. `next` is the first shard or node that has not replied. */
export interface AwaitedRepliesOfWebRequest {
  readonly verb: WebTiersRequest['do']
  readonly count: number
  readonly next: Address | undefined
}

export type WebTiersFact = FactUnionFromTable<{
  requestSent: { message: WebTiersMessage; key: number }
  responseReceived: { message: WebTiersMessage; key: number; missing: WebTiersResponse['missing'] }
  requestBalanced: { message: WebTiersMessage; web: Address }
  responseForwarded: { message: WebTiersMessage; user: Address }

  pageLocated: { key: number; shards: readonly Address[] }
  replicasQueried: {
    message: WebTiersMessage
    replicas: readonly Address[]
    cause: 'ask' | 'hedge' | 'retry'
    tries: number
  }
  indexQueried: { key: number }
  writeSent: { key: number }
  updatePropagated: { message: WebTiersMessage; version: number; replicaCount: number }
  replyCounted: { from: Address; missing: AwaitedRepliesOfWebRequest }
  replyIgnored: { message: WebTiersMessage; from: Address }
  hedgeDue: { after_ms: number; missing: AwaitedRepliesOfWebRequest }
  timedOut: { missing: AwaitedRepliesOfWebRequest }
  responseSent: { message: WebTiersMessage }
  webServerRecovered: FactWithoutFields

  cacheHit: { key: number }
  cacheMiss: { key: number }
  versionCached: { key: number; version: number; evicted: number | undefined }
  olderVersionIgnored: { version: number }
  cacheEmptied: { cause: 'command' | 'crash' }
  stalled: FactWithoutFields
  replicaReplied: { message: WebTiersMessage; web: Address; isStalled: boolean }

  lookupQueued: { message: WebTiersMessage; position: number }
  lookupDropped: { message: WebTiersMessage }
  rowLocated: { key: number }
  rowForwarded: { message: WebTiersMessage; to: Address; isForWebServer: boolean }
  indexSwitched: FactWithoutFields
  indexRecovered: FactWithoutFields
  rowRead: { row: WebTiersMessage; key: number; seeks: number }
  rowWritten: { key: number; version: number; web: Address }
  tableSent: { to: Address }
  scanRequested: FactWithoutFields
  rebuildStarted: FactWithoutFields
  rebuildFinished: FactWithoutFields
  backgroundJobsRecovered: FactWithoutFields
}>

export type WebTiersHandlerContext = HandlerContext<WebTiersMessage, WebTiersTimer, WebTiersFact>
export type WebTiersRole<S> = Role<S, WebTiersMessage, WebTiersTimer, WebTiersCommand, WebTiersFact>
