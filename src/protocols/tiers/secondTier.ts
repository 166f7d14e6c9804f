import { millisecondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { WebTiersHandlerContext, WebTiersRole } from './facts.ts'
import { INDEX_LOOKUP_ms, INDEX_REBUILD_ms } from './latencies.ts'
import {
  type BackgroundJobsState,
  type IndexServerState,
  NO_OP_WEB_TIERS_HANDLERS,
  type WebTiersDatabaseState,
} from './messages.ts'
import { DATABASE_NODE, INDEX_NODE } from './names.ts'

/**
 * The maximum number of requests in the index server's queue. Further requests are dropped, because they would most
 * likely time out before their turn.
 */
const MAX_QUEUE_LENGTH = 50

const startWorkTimer = (ms: number, ctx: WebTiersHandlerContext) =>
  ctx.setTimer({ do: 'work' }, millisecondsToMicroseconds(ms), 'foreground')

/**
 * The index knows where each row is stored. It handles one lookup at a time, so it is the bottleneck that the caches
 * protect.
 */
export const indexServerRole: WebTiersRole<IndexServerState> = {
  ...NO_OP_WEB_TIERS_HANDLERS,
  onMessage(state, message, _, ctx) {
    if (message.kind === 'publish') {
      state.versions = { ...message.versions }
      ctx.note?.({ kind: 'indexSwitched' })
    } else if (message.kind === 'row') {
      ctx.send(message.asker, { ...message, seeks: 0 })
      ctx.note?.({ kind: 'rowForwarded', message, to: message.asker, isForWebServer: message.asker === message.web })
    } else if (state.line.length >= MAX_QUEUE_LENGTH) {
      state.refused++
      ctx.note?.({ kind: 'lookupDropped', message })
    } else if (message.kind === 'find') {
      if (state.line.push({ ...message }) === 1) startWorkTimer(INDEX_LOOKUP_ms, ctx)
      ctx.note?.({ kind: 'lookupQueued', message, position: state.line.length })
    }
  },
  onTimer(state, _, ctx) {
    const miss = state.line.shift()
    if (miss === undefined) return
    ctx.send(DATABASE_NODE, { ...miss, kind: 'read', indexed: state.versions[miss.key] ?? 0 })
    if (state.line.length > 0) startWorkTimer(INDEX_LOOKUP_ms, ctx)
    ctx.note?.({ kind: 'rowLocated', key: miss.key })
  },
  onRecover(state, ctx) {
    state.line = []
    ctx.note?.({ kind: 'indexRecovered' })
  },
}

export const webTiersDatabaseRole: WebTiersRole<WebTiersDatabaseState> = {
  ...NO_OP_WEB_TIERS_HANDLERS,
  onMessage(state, message, from, ctx) {
    if (message.kind === 'read') {
      const { indexed, ...miss } = message
      const version = state.versions[miss.key] ?? 0
      const row = { ...miss, kind: 'row', version, seeks: version === indexed ? 1 : 2 } as const
      state.reads++
      ctx.send(from, row)
      ctx.note?.({ kind: 'rowRead', row, key: row.key, seeks: row.seeks })
    } else if (message.kind === 'write') {
      const version = (state.versions[message.key] ?? 0) + 1
      state.versions[message.key] = version
      ctx.send(from, { ...message, kind: 'written', version })
      ctx.note?.({ kind: 'rowWritten', key: message.key, version, web: from })
    } else {
      ctx.send(from, { kind: 'table', versions: { ...state.versions } })
      ctx.note?.({ kind: 'tableSent', to: from })
    }
  },
}

export const backgroundJobsRole: WebTiersRole<BackgroundJobsState> = {
  onCommand(_, __, ctx) {
    ctx.send(DATABASE_NODE, { kind: 'scan' })
    ctx.note?.({ kind: 'scanRequested' })
  },
  onMessage(state, message, _, ctx) {
    if (message.kind !== 'table') return
    if (state.input === null) startWorkTimer(INDEX_REBUILD_ms, ctx)
    state.input = { ...message.versions }
    ctx.note?.({ kind: 'rebuildStarted' })
  },
  onTimer(state, _, ctx) {
    ctx.send(INDEX_NODE, { kind: 'publish', versions: { ...state.input } })
    state.input = null
    ctx.note?.({ kind: 'rebuildFinished' })
  },
  onRecover(state, ctx) {
    state.input = null
    ctx.note?.({ kind: 'backgroundJobsRecovered' })
  },
}
